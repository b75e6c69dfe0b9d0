/** Brings the next timed run forward when a copy or transfer that was blocked has become possible. */
import type { Clock } from '../../lib/clock.ts';
import type { Store } from '../../store/store.ts';
import {
  listLinkGaps,
  readEvaluation,
  type ClusterEvaluation,
  type Evaluation,
} from '../placements/index.ts';
import { requestUnlessScheduled } from './requests.ts';
import type { Replicator } from './types.ts';

/** A copy or transfer that a cluster has yet to make. */
export interface Outstanding {
  readonly key: string;
  /** The code of its blocker or of its last failure. */
  readonly obstacle?: string;
  /** Whether a run would leave it out. */
  readonly isBlocked: boolean;
}

/** For each key, the last obstacle, and those whose end has already started a run. */
export type ObstacleHistory = ReadonlyMap<string, { last?: string; retried: readonly string[] }>;

/**
 * Decides whether a run is due. Each obstacle of a copy or transfer starts at most one, because the attempt itself may
 * bring the obstacle back. Further attempts are left to the timer.
 *
 * @param canStart - If false, a cleared obstacle is remembered for a later call.
 */
export function decideEarlyRun(
  before: ObstacleHistory,
  outstanding: readonly Outstanding[],
  canStart: boolean,
): { isDue: boolean; history: ObstacleHistory } {
  const next = outstanding.map(({ key, obstacle, isBlocked }) => {
    const { last, retried = [] } = before.get(key) ?? {};
    const isCleared = !isBlocked && last !== undefined && last !== obstacle && !retried.includes(last);
    return isCleared && canStart
      ? { key, isDue: true, last: obstacle, retried: [...retried, last] }
      : { key, isDue: false, last: obstacle ?? last, retried };
  });
  return { isDue: next.some(({ isDue }) => isDue), history: new Map(next.map((item) => [item.key, item])) };
}

const outage = { obstacle: 'CLUSTER_UNAVAILABLE', isBlocked: true };

function listCopies({ originals, isAvailable }: ClusterEvaluation): Outstanding[] {
  return originals.flatMap(({ id, placements }) =>
    placements.flatMap(({ node, lack, exclusion }) => {
      if (!lack || exclusion) return [];
      const key = `copy ${id} ${node}`;
      if (!isAvailable) return { key, ...outage };
      const obstacle = lack.reasonCode ?? undefined;
      return { key, obstacle, isBlocked: obstacle !== undefined && lack.status !== 'FAILED' };
    }),
  );
}

function listTransfers(from: ClusterEvaluation, evaluation: Evaluation): Outstanding[] {
  const links = evaluation.links.filter(({ fromId }) => fromId === from.id);
  return links.flatMap((link) => {
    const to = evaluation.clusters.find(({ id }) => id === link.toId);
    const stored = from.blockers.filter(({ linkTo, kind }) => linkTo === link.toId && kind !== 'DEGRADED');
    const gaps = listLinkGaps({ ...evaluation, links: [link] }, () => true).filter(
      ({ kind }) => kind !== 'ORPHANED',
    );
    const ids = new Set([...gaps, ...stored].flatMap(({ templateId }) => templateId ?? []));
    return [...ids].map((id) => {
      const key = `transfer ${id} ${link.toId}`;
      if (!from.isAvailable || !to?.isAvailable) return { key, ...outage };
      // A blocker without a template concerns the whole link.
      const blocker = stored.find(({ templateId, kind }) => (templateId ?? id) === id && kind !== 'PENDING');
      const obstacle = link.paused ? 'PAUSED' : blocker?.code;
      return { key, obstacle, isBlocked: obstacle !== undefined };
    });
  });
}

/** Returns the IDs of the clusters that are not paused and have a queued or running replication run. */
export async function readReplicatingClusters({ prisma }: Store, clusterIds: string[]): Promise<Set<string>> {
  const runs = await prisma.replicationRun.findMany({
    where: {
      clusterId: { in: clusterIds },
      kind: 'REPLICATION',
      status: { in: ['QUEUED', 'RUNNING'] },
      cluster: { paused: false },
    },
    select: { clusterId: true },
  });
  return new Set(runs.map(({ clusterId }) => clusterId));
}

/**
 * Returns a function that queues a run in each cluster where a blocker has cleared since the previous call. It queues
 * none while the timer is off or replication is paused, and leaves a policy with a schedule to that schedule. Like any
 * run, it waits for the end of quiet hours.
 */
export function createBlockerFollower(
  { store, clock, clients }: { store: Store; clock: Clock; clients: ReadonlyMap<string, unknown> },
  replicator: Pick<Replicator, 'readPolicies' | 'readSchedule' | 'request'>,
): () => Promise<void> {
  const histories = new Map<string, ObstacleHistory>();
  const followed = new WeakSet<Evaluation>();
  const canStart = async (id: string) =>
    (await replicator.readSchedule([id])).nextRunAt !== undefined &&
    !(await readReplicatingClusters(store, [id])).has(id);
  return async () => {
    if (followed.has(await readEvaluation({ store, clock }))) return;
    // A cluster that has not been scanned yet looks unavailable, but its first scan clears no blocker.
    const unscanned = { id: { in: [...clients.keys()] }, status: 'NEVER_SCANNED' as const };
    if ((await store.prisma.cluster.count({ where: unscanned })) > 0) return;
    const evaluation = await readEvaluation({ store, clock });
    let isPostponed = false;
    for (const cluster of evaluation.clusters.filter(({ id }) => clients.has(id))) {
      const before = histories.get(cluster.id) ?? new Map();
      const outstanding = [...listCopies(cluster), ...listTransfers(cluster, evaluation)];
      const { isDue } = decideEarlyRun(before, outstanding, true);
      const starts = isDue && (await canStart(cluster.id));
      if (starts) await requestUnlessScheduled(replicator, cluster.id);
      histories.set(cluster.id, decideEarlyRun(before, outstanding, starts).history);
      isPostponed ||= isDue && !starts;
    }
    if (!isPostponed) followed.add(evaluation);
  };
}
