import type { FastifyInstance } from 'fastify';
import { canAccessCluster, type Caller } from '../../access/caller.ts';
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
  const { status, clusters, reason } = await checkHealth(options);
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
  return replyHealth(status, { mode, reason, clusters: visible });
}

export interface HealthOptions {
  readonly store: Store;
  readonly services: Services;
  readonly clock: Clock;
  /** Scan interval in milliseconds, or 0 if periodic scans are disabled. */
  readonly scanInterval: number;
  /** Checks that the database's applied migrations match the migrations in this release. */
  checkMigrations(): Promise<MigrationMismatch | undefined>;
}

export interface HealthReport {
  readonly status: ClusterHealth | 'unavailable';
  readonly clusters: readonly ClusterScanState[];
  /** Description of the database problem, if any. */
  readonly reason?: string;
}

const unwritableMessage = 'The database is not writable. See the server log for details.';

/**
 * Registers /livez, /readyz and the /health routes, which add details. The server is ready if the database is
 * reachable and migrated. If scans have failed or are overdue, the server stays ready but is reported as degraded.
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
  const { store, services, clock, scanInterval } = options;
  try {
    const mismatch = await options.checkMigrations();
    if (mismatch?.kind === 'wrong') return { status: 'unavailable', clusters: [], reason: mismatch.reason };
    const clusters = await readClusterScanStates(store.prisma);
    const reason = mismatch?.reason ?? ((await store.canWrite()) ? undefined : unwritableMessage);
    const monitored = services.replicator ? clusters : [];
    const status = computeClusterHealth(monitored, { now: clock.now(), scanInterval });
    return { status: reason === undefined ? status : 'degraded', clusters, reason };
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    return { status: 'unavailable', clusters: [], reason: 'The database is unavailable.' };
  }
}

function replyHealth(status: HealthReport['status'], details: object): Reply {
  return replyJson(status === 'unavailable' ? 503 : 200, { status, ...details }, noStore);
}

/** Overall health of the clusters. `degraded` means that some cluster data may be stale. */
export type ClusterHealth = 'ok' | 'degraded';

/** Number of scan intervals after which cluster data is considered stale. */
const maxMissedScans = 3;

/** Computes health from the result and age of each cluster's last scan. Times are in milliseconds. */
export function computeClusterHealth(
  clusters: readonly ClusterScanState[],
  { now, scanInterval }: { now: number; scanInterval: number },
): ClusterHealth {
  const isStale = ({ lastScanAt }: ClusterScanState) =>
    scanInterval > 0 && lastScanAt !== null && now - lastScanAt.getTime() > maxMissedScans * scanInterval;
  return clusters.every((cluster) => cluster.status === 'ONLINE' && !isStale(cluster)) ? 'ok' : 'degraded';
}
