/** Which templates hold the image that the VMID of an original means. */
import { isSameCluster } from '../../../inventory/lineage/relatives.ts';
import type { ClusterEvaluation } from '../../placements/index.ts';
import type { CheckedTemplate, ServableTemplate } from './types.ts';

/** The locations of an original and its replicas. */
export interface Distribution {
  /** Not among the instances if it has lost a disk, or if it `hasStaleBase` and its node has a replica. */
  readonly original: ServableTemplate;
  /** The original, its replicas sorted by ID, and then any stand-ins. Excludes class templates. */
  readonly instances: readonly ServableTemplate[];
  /** Other clusters that have an original with the same VMID, by ID or, without one, by address. */
  readonly otherClusters: readonly string[];
}

/**
 * Lists the templates that may be cloned, and the originals that have lost a disk but still lead to an intact replica.
 *
 * @param rows - The originals with one VMID, which can exist in several clusters, and their replicas.
 */
export function listDistributionMembers(rows: readonly CheckedTemplate[]): ServableTemplate[] {
  const servable = rows.filter(({ unusableReason }) => !unusableReason);
  const damagedOriginals = rows.filter(
    (row) =>
      !row.isReplica &&
      row.unusableReason === 'DISK_MISSING' &&
      servable.some((replica) => isSameCluster(replica, row)),
  );
  return [...servable, ...damagedOriginals];
}

/** Groups the first original in a preferred cluster with its replicas. Returns null if there is no such original. */
export function toDistribution(
  rows: readonly ServableTemplate[],
  isPreferredCluster: (template: ServableTemplate) => boolean,
): Distribution | null {
  const originals = rows.filter(({ isReplica }) => !isReplica);
  const original = originals.find(isPreferredCluster);
  if (!original) return null;
  const replicas = rows.filter((row) => row.isReplica && isSameCluster(row, original));
  const others = originals.filter((row) => !isSameCluster(row, original));
  const hasBetterReplica = original.hasStaleBase && replicas.some(({ node }) => node === original.node);
  return {
    original,
    instances: original.integrity === 'DISK_MISSING' || hasBetterReplica ? replicas : [original, ...replicas],
    otherClusters: [
      ...new Set(others.map(({ clusterId, clusterIp }) => clusterId ?? clusterIp ?? 'unknown')),
    ],
  };
}

/**
 * Lists the IDs of the templates that replace an original under `sameName: merge`, on the nodes that have neither
 * the original nor one of its replicas.
 */
export function listSubstituteIds(
  { originals }: ClusterEvaluation,
  { original, instances }: Distribution,
): number[] {
  const { placements = [] } = originals.find(({ id }) => id === original.id) ?? {};
  return placements.flatMap(({ node, servedBy }) => {
    if (servedBy === undefined || instances.some((instance) => instance.node === node)) return [];
    const namesake = originals.find(({ vmid }) => vmid === servedBy);
    return namesake?.placements.find((placement) => placement.node === node)?.templateId ?? [];
  });
}
