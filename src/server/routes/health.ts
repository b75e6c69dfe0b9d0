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

/** /health and what it is made of: the process runs, the store answers, and how the clusters are. */
export async function healthRoutes(app: FastifyInstance, options: HealthOptions): Promise<void> {
  addReadOnlyRoute(app, '/health', (request) => replyDetails(request.caller, options));
  addReadOnlyRoute(app, '/health/ready', (request) => replyDetails(request.caller, options));
  addReadOnlyRoute(app, '/health/live', () => replyJson(200, { status: 'ok' }, noStore));
}

/** Clusters that do not answer are told: the hub is `degraded` then, and serves. */
async function replyDetails(caller: Caller, options: HealthOptions): Promise<Reply> {
  const mode = options.services.replicator ? 'online' : 'offline';
  const { status, clusters, reason } = await checkHealth(options);
  if (status === 'unavailable') return replyHealth(status, { mode, reason });
  const told = clusters
    .filter(({ id }) => canAccessCluster(caller, id))
    .map(({ id, status: state, statusSince, lastScanAt, lastErrorCode }) => ({
      id,
      status: state,
      statusSince,
      lastScanAt,
      lastErrorCode,
    }));
  return replyHealth(status, { mode, reason, clusters: told });
}

export interface HealthOptions {
  readonly store: Store;
  readonly services: Services;
  readonly clock: Clock;
  /** Between two scans of a cluster, milliseconds; 0 = none. */
  readonly scanInterval: number;
  /** How the database differs from what this version works with. */
  checkMigrations(): Promise<MigrationMismatch | undefined>;
}

/** How the hub is, and the clusters it was judged by. */
export interface HealthReport {
  readonly status: ClusterHealth | 'unavailable';
  readonly clusters: readonly ClusterScanState[];
  /** What is wrong with the store; the clusters tell the rest. */
  readonly reason?: string;
}

const unwritableMessage = 'the database cannot be written: the log of this server tells why, and what to do';
const standbyUnavailableMessage =
  'queries are not read from the standby of DATABASE_READ_URL: the log of this server tells why, and what to do';

/** /livez: the process runs. /readyz: the store answers and its migrations are applied; `degraded` when a cluster was not scanned as it should be. */
export async function probeRoutes(app: FastifyInstance, options: HealthOptions): Promise<void> {
  addReadOnlyRoute(app, livePath, () => replyJson(200, { status: 'ok' }, noStore));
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

/** `unavailable` when the store does not answer. Who never contacts Proxmox misses no scan. */
async function checkHealth(options: HealthOptions): Promise<HealthReport> {
  const { store, services, clock, scanInterval } = options;
  try {
    const fault = await options.checkMigrations();
    if (fault?.kind === 'wrong') return { status: 'unavailable', clusters: [], reason: fault.reason };
    const clusters = await readClusterScanStates(store.prisma);
    const reason = fault?.reason ?? (await findDatabaseProblem(store));
    const judged = services.replicator ? clusters : [];
    const status = computeClusterHealth(judged, { now: clock.now(), scanInterval });
    return { status: reason === undefined ? status : 'degraded', clusters, reason };
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    return { status: 'unavailable', clusters: [], reason: 'the store does not answer' };
  }
}

async function findDatabaseProblem(store: Store): Promise<string | undefined> {
  if (!(await store.canWrite())) return unwritableMessage;
  return store.queries?.isHealthy() === false ? standbyUnavailableMessage : undefined;
}

/** 503 when requests cannot be served. */
function replyHealth(status: HealthReport['status'], details: object): Reply {
  return replyJson(status === 'unavailable' ? 503 : 200, { status, ...details }, noStore);
}

/** `degraded`: requests are served, but of some cluster the answers may be old. */
export type ClusterHealth = 'ok' | 'degraded';

/** So many scans may be left out before a cluster's rows are called old. */
const maxMissedScans = 3;

/** Judges by what came of the last scans and how long ago they were. Pure. */
export function computeClusterHealth(
  clusters: readonly ClusterScanState[],
  { now, scanInterval }: { now: number; scanInterval: number },
): ClusterHealth {
  const isOld = ({ lastScanAt }: ClusterScanState) =>
    scanInterval > 0 && lastScanAt !== null && now - lastScanAt.getTime() > maxMissedScans * scanInterval;
  return clusters.every((cluster) => cluster.status === 'ONLINE' && !isOld(cluster)) ? 'ok' : 'degraded';
}
