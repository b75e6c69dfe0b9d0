import type { Engine } from '../engine.ts';

/**
 * Rings where somebody wants something of a cluster, until `signal` is aborted: it was told, but what is told may be lost, and
 * another process on a SQLite file tells nothing. One look for all clusters, however many there are.
 */
export async function watchRequests(engine: Engine, signal: AbortSignal): Promise<void> {
  const { clock, intervals, clusters } = engine;
  let known: Wishes | undefined;
  for (;;) {
    await clock.sleep(intervals.pollMs, signal).catch(() => undefined);
    if (signal.aborted) return;
    try {
      const [waiting, wishes] = [await findWaiting(engine), await readWishes(engine)];
      const changed = [...clusters.keys()].filter((id) => known && known.get(id) !== wishes.get(id));
      known = wishes;
      for (const id of new Set([...waiting, ...changed])) clusters.get(id)?.bell.ring();
    } catch {
      // Each cluster's worker then looks by itself, and says what is wrong.
      for (const { bell } of clusters.values()) bell.ring();
    }
  }
}

/** Clusters with runs that are not finished. */
async function findWaiting({ store, clusters }: Engine): Promise<string[]> {
  const runs = await store.prisma.replicationRun.findMany({
    // By their ids as well: the index begins with them, and there are far more finished runs.
    where: { clusterId: { in: [...clusters.keys()] }, status: { in: ['QUEUED', 'RUNNING'] } },
    distinct: ['clusterId'],
    select: { clusterId: true },
  });
  return runs.map(({ clusterId }) => clusterId);
}

/** What people have said of each cluster, as a text that changes with it: whether it is paused, and its policy. */
type Wishes = ReadonlyMap<string, string>;

async function readWishes({ store }: Engine): Promise<Wishes> {
  const [paused, policies] = await Promise.all([
    store.prisma.cluster.findMany({ where: { paused: true }, select: { id: true } }),
    store.prisma.replicationPolicy.findMany({ select: { clusterId: true, updatedAt: true } }),
  ]);
  const wishes = new Map(policies.map((row) => [row.clusterId, row.updatedAt.toISOString()]));
  for (const { id } of paused) wishes.set(id, `${wishes.get(id) ?? ''} paused`);
  return wishes;
}
