import type { FastifyInstance } from 'fastify';
import { canAccessCluster, type Caller } from '../../access/caller.ts';
import { computeOverallState, type Problem } from '../../domain/problem.ts';
import { readHubProblems } from '../../features/status/index.ts';
import type { Services } from '../../graphql/services.ts';
import type { Clock } from '../../lib/clock.ts';
import type { MigrationMismatch } from '../../store/migrations.ts';
import type { Store } from '../../store/store.ts';
import { readClusterScanStates, type ClusterScanState } from '../metrics/store-statistics.ts';
import { livePath, readyPath } from '../paths.ts';
import { noStore, replyJson, type Reply } from '../response/reply.ts';
import { addReadOnlyRoute } from './methods.ts';

/** Reports overall health and the status of each cluster that the caller may access. */
async function replyDetails(caller: Caller, options: HealthOptions): Promise<Reply> {
  const mode = options.services.replicator ? 'online' : 'offline';
  const { status, clusters, reason, problems = [] } = await checkHealth(options);
  if (status === 'unavailable') return replyHealth(status, { mode, reason });
  const visible = clusters
    .filter(({ id }) => canAccessCluster(caller, id))
    .map(({ id, status: state, statusSince, lastScanAt, lastErrorCode }) => ({
      id,
      status: state,
      statusSince,
      lastScanAt,
      lastErrorCode,
    }));
  const titles = problems
    .filter(({ clusterId }) => clusterId === null || canAccessCluster(caller, clusterId))
    .map(({ title }) => title);
  const summary = [...new Set(titles)].join('; ') || undefined;
  return replyHealth(status, { mode, reason: reason ?? summary, clusters: visible });
}

export interface HealthOptions {
  readonly store: Store;
  readonly services: Services;
  readonly clock: Clock;
  /** Checks that the database's applied migrations match the migrations in this release. */
  checkMigrations(): Promise<MigrationMismatch | undefined>;
}

export interface HealthReport {
  readonly status: 'ok' | 'degraded' | 'unavailable';
  readonly clusters: readonly ClusterScanState[];
  readonly problems?: readonly Problem[];
  /** Description of the database problem, if any. */
  readonly reason?: string;
}

/**
 * Registers /livez, /readyz and the /health routes, which add details. The server is ready if the database is
 * reachable and migrated. If a scan has failed or Template Hub has a problem, it is ready but degraded.
 */
export async function healthRoutes(app: FastifyInstance, options: HealthOptions): Promise<void> {
  for (const path of ['/health', '/health/ready'])
    addReadOnlyRoute(app, path, (request) => replyDetails(request.caller, options));
  for (const path of [livePath, '/health/live'])
    addReadOnlyRoute(app, path, () => replyJson(200, { status: 'ok' }, noStore));
  // The route has no authentication or rate limit, so concurrent requests share one database check.
  let pending: Promise<HealthReport> | undefined;
  addReadOnlyRoute(app, readyPath, async () => {
    pending ??= checkHealth(options).finally(() => {
      pending = undefined;
    });
    const { status } = await pending;
    return replyHealth(status, {});
  });
}

/** Checks the database and the clusters. Cluster status is ignored in offline mode. */
async function checkHealth(options: HealthOptions): Promise<HealthReport> {
  const { store, services, clock } = options;
  try {
    const mismatch = await options.checkMigrations();
    if (mismatch?.kind === 'wrong') return { status: 'unavailable', clusters: [], reason: mismatch.reason };
    const clusters = await readClusterScanStates(store.prisma);
    const monitored = services.replicator ? clusters : [];
    const problems = await readHubProblems(
      store,
      monitored.map(({ id }) => id),
      clock,
    );
    const isOk =
      !mismatch &&
      computeOverallState(problems) === 'OK' &&
      monitored.every(({ status }) => status === 'ONLINE');
    return { status: isOk ? 'ok' : 'degraded', clusters, problems, reason: mismatch?.reason };
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    return { status: 'unavailable', clusters: [], reason: 'The database is unavailable.' };
  }
}

function replyHealth(status: HealthReport['status'], details: object): Reply {
  return replyJson(status === 'unavailable' ? 503 : 200, { status, ...details }, noStore);
}
