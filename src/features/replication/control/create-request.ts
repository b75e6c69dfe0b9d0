import { getCluster, type Engine } from '../engine.ts';
import type { ReplicationRequest } from '../replicator.ts';
import type { RunRow } from '../rows.ts';
import { announce, joinOrQueue } from '../run/queue-run.ts';
import { checkRequest } from './check-request.ts';
import { once } from './once.ts';

/** Asks for runs of every cluster that a request means. @throws ReplicationError */
export async function createRequests(engine: Engine, request: ReplicationRequest): Promise<RunRow[]> {
  const ids = request.clusterId === undefined ? [...engine.clusters.keys()] : [request.clusterId];
  const clusters = ids.map((id) => getCluster(engine, id));
  const { idempotencyKey, ...input } = request;
  await checkRequest(engine, { ...request, clusters });
  const runIds = await once(
    engine,
    { key: idempotencyKey, mutation: 'replicate', input },
    async (database) => {
      const runs: RunRow[] = [];
      for (const { id } of clusters)
        runs.push(await joinOrQueue(engine, database, { clusterId: id, request }));
      return runs.map(({ id }) => id);
    },
  );
  const runs = await engine.store.prisma.replicationRun.findMany({
    where: { id: { in: runIds } },
    orderBy: { id: 'asc' },
  });
  announce(engine, runs);
  return runs;
}
