/**
 * An imported record is unmatched if it has no cluster, or one that is neither configured nor was ever scanned. No scan
 * keeps such a record true.
 */
import type { Cluster, Template } from '../../prisma/types.ts';
import { compareStrings } from '../lib/compare.ts';
import { quoteShell } from '../lib/shell.ts';

/** An address of imported templates that matches no configured cluster. */
export interface UnmatchedAddress {
  readonly address: string;
  /** The number of templates, including replicas. */
  readonly templates: number;
}

/** Stands for the address of the records that have none. */
export const unknownAddress = 'unknown';

export const connectionAdvice =
  'To connect them, add each address to "host" of its cluster in the clusters file, and repeat the import with that file.';

/** Returns whether a cluster is only a record: it is not configured, and no scan has ever reached it. */
export function isUnmatchedCluster({
  configured,
  lastScanAt,
}: Pick<Cluster, 'configured' | 'lastScanAt'>): boolean {
  return !configured && lastScanAt === null;
}

/** Counts templates by address, sorted by address. */
export function countByAddress(templates: readonly Pick<Template, 'clusterIp'>[]): UnmatchedAddress[] {
  return [...Map.groupBy(templates, ({ clusterIp }) => clusterIp || unknownAddress)]
    .map(([address, rows]) => ({ address, templates: rows.length }))
    .sort((a, b) => compareStrings(a.address, b.address));
}

/** Formats an address as `10.0.0.1 (28 templates)`. */
export function formatUnmatched({ address, templates }: UnmatchedAddress): string {
  return `${address} (${templates} ${templates === 1 ? 'template' : 'templates'})`;
}

/** Returns the command that deletes the records of an address. */
export function formatForgetCommand({ address }: UnmatchedAddress): string {
  return `template-hub cluster forget ${quoteShell(address)}`;
}
