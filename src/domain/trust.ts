import { z } from 'zod';
import { matchesAnyGlob } from '../lib/glob.ts';
import { vmidRangeSchema } from './vmid.ts';

/**
 * The locations in a cluster where only template maintainers can create guests. Names, notes and tags cannot
 * serve this purpose, because the owner of a guest can change them. A rule replaces the default, in which Proxmox's
 * permissions decide (`inventory/trust/rules.ts`).
 */
export const trustRuleSchema = z
  .strictObject({
    pools: z.array(z.string().trim().min(1, 'must not be empty')).default([]),
    vmidRanges: z.array(vmidRangeSchema).default([]),
  })
  .refine(
    ({ pools, vmidRanges }) => pools.length + vmidRanges.length > 0,
    'must list at least one entry in "pools" or "vmidRanges"',
  );

export type TrustRule = z.output<typeof trustRuleSchema>;

/** Returns whether a guest is in a trusted pool or VMID range. Without a rule, no location is excluded. */
export function isTrusted(
  rule: TrustRule | undefined,
  { vmid, pool }: { vmid: number; pool?: string | null },
): boolean {
  return (
    rule === undefined ||
    rule.vmidRanges.some(({ first, last }) => first <= vmid && vmid <= last) ||
    (typeof pool === 'string' && matchesAnyGlob(rule.pools, pool))
  );
}

/** Returns whether a requested pool, or any VMID of a requested range, is trusted. */
export function includesTrustedLocation(
  rule: TrustRule,
  { pool, vmids }: { pool?: string; vmids?: { first: number; last: number } },
): boolean {
  return (
    (pool !== undefined && matchesAnyGlob(rule.pools, pool)) ||
    (vmids !== undefined &&
      rule.vmidRanges.some(({ first, last }) => first <= vmids.last && vmids.first <= last))
  );
}

/**
 * Returns the reason why a family cannot use `removeOriginals`, or undefined if every cluster that the family
 * covers has a trust rule. Deleting originals needs an explicit statement of who may add the versions that displace them.
 * A family with a source needs no rule, because only its own builds can join it.
 */
export function findMissingTrust(
  family: { removeOriginals?: boolean; source?: unknown; originals: { clusters?: readonly string[] } },
  clusters: readonly { id: string; trust?: unknown }[],
): string | undefined {
  const ids = clusters
    .filter(({ id, trust }) => !trust && (family.originals.clusters?.includes(id) ?? true))
    .map(({ id }) => id);
  if (!family.removeOriginals || family.source || ids.length === 0) return undefined;
  return `requires a "trust" rule in each of the family's clusters, so that other users' templates cannot displace yours; a rule replaces the default, so list the "pools" or "vmidRanges" of every original that you use in: ${ids.join(', ')}`;
}
