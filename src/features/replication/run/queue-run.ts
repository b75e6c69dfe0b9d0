import type { Database } from '../../../store/database.ts';
import { wake, type Engine } from '../engine.ts';
import type { ReplicationRequest } from '../replicator.ts';
import type { RunRow } from '../rows.ts';
import { joinScopes } from './join-scopes.ts';
import { storedRequestSchema } from './prepare-run.ts';

interface ClusterRequest {
  clusterId: string;
  request: ReplicationRequest;
}

/** Asks for a run of one cluster, and tells of it. */
export async function createRequest(engine: Engine, request: ClusterRequest): Promise<RunRow> {
  const run = await engine.store.transaction((database) => joinOrQueue(engine, database, request));
  announce(engine, [run]);
  return run;
}

/** Tells listeners and whoever works on the clusters about runs that were queued or joined. */
export function announce(engine: Engine, runs: readonly RunRow[]): void {
  for (const run of runs) {
    engine.events.emit('run', run);
    void wake(engine, run.clusterId);
  }
}

/**
 * A request that comes while a run of its kind (asked for by somebody, or by the clock) is queued becomes part of it; one
 * that runs already is not changed any more.
 */
export async function joinOrQueue(
  { clock }: Engine,
  database: Database,
  { clusterId, request }: ClusterRequest,
): Promise<RunRow> {
  const { vmids, nodes, places, trigger, retry = false } = request;
  const queued = await database.replicationRun.findFirst({
    // One that was begun and is held has its steps already.
    where: { clusterId, kind: 'REPLICATION', status: 'QUEUED', cancelRequestedAt: null, startedAt: null },
    orderBy: { id: 'desc' },
  });
  const asked = trigger === 'MUTATION' || trigger === 'COMMAND';
  const scope = { vmids, nodes, places, asked, retry };
  const planned = queued === null ? undefined : storedRequestSchema.parse(JSON.parse(queued.request));
  const both = planned?.asked === asked ? joinScopes(planned, scope) : undefined;
  if (queued !== null && both !== undefined) {
    const joined = JSON.stringify({ ...both, asked, retry: retry || planned?.retry });
    // Another server may have begun it meanwhile, or added to it.
    const asRead = { id: queued.id, startedAt: null, cancelRequestedAt: null, request: queued.request };
    const data = { request: joined };
    const { count } = await database.replicationRun.updateMany({ where: asRead, data });
    if (count === 1) return { ...queued, ...data };
  }
  const createdAt = new Date(clock.now());
  return database.replicationRun.create({
    data: { clusterId, trigger, createdAt, request: JSON.stringify(scope) },
  });
}
