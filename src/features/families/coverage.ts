import { z } from 'zod';
import { compareStrings } from '../../lib/compare.ts';
import { splitNames } from '../../proxmox/lenient-schemas.ts';
import type { Database } from '../../store/database.ts';
import type { Store } from '../../store/store.ts';
import {
  computePlacement,
  matchesSelector,
  readPlacementRecords,
  replicationPolicySchema,
  type OriginalPlacements,
} from '../replication/index.ts';
import { originalColumns } from './repository.ts';

/** Template IDs of the originals that are not known to be fully replicated. */
export interface Coverage {
  /** IDs of the original templates that cannot be cloned on at least one target node or link target. */
  readonly lacking: ReadonlySet<number>;
  /** IDs of the original templates whose replication status is unknown on at least one node. */
  readonly unknown: ReadonlySet<number>;
  /**
   * IDs of the link copies whose version no longer exists in the link's source cluster. These IDs are also in
   * `lacking`.
   */
  readonly orphaned: ReadonlySet<number>;
}

/** A node or cluster where a version is required but cannot be cloned. */
export interface VersionBlocker {
  readonly clusterId: string;
  /** The affected node, or null if the version has not reached the cluster. */
  readonly node: string | null;
  readonly reason: string;
}

interface Gap extends VersionBlocker {
  /** Template IDs of the affected originals. */
  readonly ids: readonly number[];
  /**
   * Why the version cannot be cloned. UNAVAILABLE (node offline or in maintenance) does not affect readiness.
   */
  readonly kind: 'LACKING' | 'UNKNOWN' | 'UNAVAILABLE';
  readonly isOrphaned?: boolean;
}

type CoverageStore = Pick<Store, 'scope'> & { readonly prisma: Database };

/** Determines which originals cannot be cloned in every location that the policies and links require. */
export async function readCoverage(store: CoverageStore): Promise<Coverage> {
  const gaps = await readGaps(store);
  return {
    lacking: new Set(gaps.flatMap(({ ids, kind }) => (kind === 'LACKING' ? ids : []))),
    unknown: new Set(gaps.flatMap(({ ids, kind }) => (kind === 'UNKNOWN' ? ids : []))),
    orphaned: new Set(gaps.flatMap(({ ids, isOrphaned }) => (isOrphaned ? ids : []))),
  };
}

/** Lists the locations that keep a version from being READY, within the caller's access scope. */
export async function readVersionBlockers(
  store: CoverageStore,
  versionId: number,
): Promise<VersionBlocker[]> {
  return (await readGaps(store, versionId)).filter(({ kind }) => kind !== 'UNAVAILABLE');
}

const maxDescribedBlockers = 3;

/** Formats the first few blockers as one sentence per cluster and reason, and counts the others. */
export function describeBlockers(blockers: readonly VersionBlocker[]): string[] {
  const described = blockers.slice(0, maxDescribedBlockers);
  const groups = Map.groupBy(
    described,
    ({ clusterId, reason }) => `${clusterId}: ${reason.replace(/\.$/, '')}.`,
  );
  const sentences = [...groups].map(([text, group]) => {
    const nodes = group.flatMap(({ node }) => node ?? []);
    if (nodes.length === 0) return `Cluster ${text}`;
    return `${nodes.length === 1 ? 'Node' : 'Nodes'} ${nodes.join(', ')} in cluster ${text}`;
  });
  const omitted = blockers.length - described.length;
  return omitted > 0 ? [...sentences, `Other affected locations: ${omitted}.`] : sentences;
}

/** Lists the required locations in which one version, or any original, cannot be cloned. */
export async function readGaps(store: CoverageStore, versionId?: number): Promise<Gap[]> {
  return [...(await readNodeGaps(store, versionId)), ...(await readLinkGaps(store, versionId))];
}

/** Lists the gaps on nodes, sorted by cluster and node. Originals with the same reason on a node share a gap. */
async function readNodeGaps({ prisma }: CoverageStore, versionId: number | undefined): Promise<Gap[]> {
  const retired = await prisma.familyVersion.findMany({
    where: { id: versionId, retiredAt: { not: null }, revokedFrom: null },
    select: { id: true },
  });
  const retiredIds = new Set<number | null>(retired.map(({ id }) => id));
  const where = versionId === undefined ? { isClassTemplate: false } : { versionId };
  const gaps = new Map<string, Gap & { ids: number[] }>();
  for (const { original, nodes } of await readPlacementRecords(prisma, where, { skipHealthy: true }))
    for (const records of nodes) {
      const found = findNodeGap(records, retiredIds.has(original.versionId));
      if (!found) continue;
      const [clusterId, node] = [original.clusterId, records.node.name];
      const key = `${clusterId} ${node} ${found.reason}`;
      const gap = gaps.get(key) ?? { ...found, clusterId, node, ids: [] };
      gap.ids.push(original.id);
      gaps.set(key, gap);
    }
  return [...gaps].sort(([a], [b]) => compareStrings(a, b)).map(([, gap]) => gap);
}

const notCopied = {
  kind: 'LACKING',
  reason: 'The node does not have an up-to-date replica of this version yet',
} as const;

function findNodeGap(
  records: OriginalPlacements['nodes'][number],
  isRetired: boolean,
): Pick<Gap, 'kind' | 'reason'> | undefined {
  const { node, guest, decision } = records;
  const decisionCode = decision?.reasonCode ?? null;
  // Revocation is a state of its own, and must not restart the time for which a version has been ready.
  const source = { ...records.source, isRevoked: false };
  const { status, cloneable } = computePlacement(node, { ...records, source, step: null });
  if (status === 'UNKNOWN')
    return { kind: 'UNKNOWN', reason: 'The last scan could not list the templates on the node' };
  if (node.state !== 'ONLINE') return { kind: 'UNAVAILABLE', reason: 'The node is not online' };
  if (decisionCode === 'NODE_IN_MAINTENANCE')
    return { kind: 'UNAVAILABLE', reason: 'The node is in HA maintenance mode' };
  // The original's own node accounts for an original on shared storage.
  if (cloneable || status === 'SHARED') return undefined;
  if (guest && guest.state !== 'OUTDATED') {
    const reason = `Lookups do not return the template because its integrity status is ${guest.integrity}`;
    return { kind: 'LACKING', reason };
  }
  if (status !== 'EXCLUDED') return decision ? { kind: 'LACKING', reason: decision.reason } : notCopied;
  // These exclusions are stored until the next plan, even if the version is back in use.
  const isStale = !isRetired && (decisionCode === 'VERSION_RETIRED' || decisionCode === 'VERSION_REVOKED');
  return isStale ? notCopied : undefined;
}

const { paused, templates } = replicationPolicySchema.shape;
const linkSelection = z.object({ paused, templates });

/**
 * Finds the originals that a link selects but has not transferred. After the transfer, the copy is an original
 * in the target cluster, and its placements cover the nodes there.
 */
export async function readLinkGaps({ prisma, scope }: CoverageStore, versionId?: number): Promise<Gap[]> {
  const visible = scope?.clusters ? { in: [...scope.clusters] } : undefined;
  const links = await prisma.linkState.findMany({
    where: { fileRules: { not: null }, fromId: visible, toId: visible },
    orderBy: [{ toId: 'asc' }, { fromId: 'asc' }],
  });
  if (links.length === 0) return [];
  const originals = await prisma.template.findMany({
    where: {
      clusterId: { in: links.flatMap(({ fromId, toId }) => [fromId, toId]) },
      isReplica: false,
      isClassTemplate: false,
      state: { not: 'MISSING' },
      integrity: { not: 'UNVERIFIED' },
    },
    select: { ...originalColumns, version: { select: { id: true, familyId: true, retiredAt: true } } },
  });
  const byCluster = Map.groupBy(originals, ({ clusterId }) => clusterId);
  return links.flatMap(({ fromId, toId, pausedAt, fileRules }): Gap[] => {
    const link = linkSelection.parse(JSON.parse(fileRules ?? '{}'));
    const { include, exclude } = link.templates;
    const transferred = new Set(byCluster.get(toId)?.map(({ buildId }) => buildId));
    const ids = (byCluster.get(fromId) ?? [])
      .filter(({ version }) => !version?.retiredAt && (versionId === undefined || version?.id === versionId))
      .filter(({ sourceClusterId, buildId }) => sourceClusterId === null && !transferred.has(buildId))
      .map((row) => ({ ...row, tags: splitNames(row.tags), pool: row.pool ?? undefined }))
      .filter((row) => !matchesSelector(exclude, row) && (!include || matchesSelector(include, row)))
      .map(({ id }) => id);
    const reason =
      link.paused || pausedAt !== null
        ? `The link from cluster ${fromId} is paused`
        : `The link from cluster ${fromId} has not transferred the version yet (see: template-hub link plan)`;
    const copies = (byCluster.get(toId) ?? []).filter(
      ({ sourceClusterId, version }) =>
        sourceClusterId === fromId && (versionId === undefined || version?.id === versionId),
    );
    const gaps: Gap[] = [
      { ids, clusterId: toId, node: null, reason, kind: 'LACKING' },
      findSourceGap(fromId, byCluster.get(fromId) ?? [], copies),
    ];
    return gaps.filter((gap) => gap.ids.length > 0);
  });
}

interface Member {
  readonly id: number;
  readonly version: { readonly id: number; readonly familyId: number } | null;
}

/** Finds the link copies whose version is missing from a source cluster that has other versions of the family. */
function findSourceGap(clusterId: string, sources: readonly Member[], copies: readonly Member[]): Gap {
  const families = new Set(sources.map(({ version }) => version?.familyId));
  const versions = new Set(sources.map(({ version }) => version?.id));
  const ids = copies
    .filter(({ version }) => version && families.has(version.familyId) && !versions.has(version.id))
    .map(({ id }) => id);
  const reason =
    'The original no longer exists. Rebuild the template, or make a replica the new original with: template-hub template adopt --as-original';
  return { ids, clusterId, node: null, reason, kind: 'LACKING', isOrphaned: true };
}
