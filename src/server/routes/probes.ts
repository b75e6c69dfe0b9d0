import type { FastifyInstance } from 'fastify';
import type { Services } from '../../graphql/services.ts';
import { createMigrationCheck, type MigrationFault } from '../../store/check-migrations.ts';
import type { Store } from '../../store/store.ts';
import type { Clock } from '../../lib/clock.ts';
import { replyJson, type Reply } from '../answers/reply.ts';
import { judgeClusters, type Judgement } from '../judge-clusters.ts';
import { readConfiguredClusters, type ClusterFacts } from '../metrics/store-facts.ts';
import { livePath, readyPath } from '../open-paths.ts';
import { readRoute } from './read-route.ts';

export interface ProbeOptions {
  readonly store: Store;
  readonly services: Services;
  readonly clock: Clock;
  /** Between two scans of a cluster, milliseconds; 0 = none. */
  readonly scanInterval: number;
  /** How the database differs from what this version works with. */
  findMigrationFault(): Promise<MigrationFault | undefined>;
}

/** How the hub is, and the clusters it was judged by. */
export interface HubState {
  readonly status: Judgement | 'unavailable';
  readonly clusters: readonly ClusterFacts[];
  /** What is wrong with the store; the clusters tell the rest. */
  readonly reason?: string;
}

const notWritten = 'the database cannot be written: the log of this server tells why, and what to do';
const notReadThere =
  'queries are not read from the standby of DATABASE_READ_URL: the log of this server tells why, and what to do';

const noStore = { 'cache-control': 'no-store' };

/** /livez: the process runs. /readyz: the store answers and its migrations are applied; `degraded` when a cluster was not scanned as it should be. */
export async function probeRoutes(app: FastifyInstance, options: ProbeOptions): Promise<void> {
  readRoute(app, livePath, () => replyJson(200, { status: 'ok' }, noStore));
  // The route has no authentication or rate limit, so concurrent requests share one database check.
  let pending: Promise<HubState> | undefined;
  readRoute(app, readyPath, async () => {
    pending ??= readState(options).finally(() => {
      pending = undefined;
    });
    const { status } = await pending;
    return replyState(status, {});
  });
}

/** `unavailable` when the store does not answer. Who never contacts Proxmox misses no scan. */
export async function readState(options: ProbeOptions): Promise<HubState> {
  const { store, services, clock, scanInterval } = options;
  try {
    const fault = await options.findMigrationFault();
    if (fault?.kind === 'wrong') return { status: 'unavailable', clusters: [], reason: fault.reason };
    const clusters = await readConfiguredClusters(store.prisma);
    const reason = fault?.reason ?? (await findStoreFault(store));
    const judged = services.replicator ? clusters : [];
    const status = judgeClusters(judged, { now: clock.now(), scanInterval });
    return { status: reason === undefined ? status : 'degraded', clusters, reason };
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    return { status: 'unavailable', clusters: [], reason: 'the store does not answer' };
  }
}

async function findStoreFault(store: Store): Promise<string | undefined> {
  if (!(await store.canWrite())) return notWritten;
  return store.queries?.isWell() === false ? notReadThere : undefined;
}

/** What the routes that tell of the hub's state are made with. */
export function createProbes(options: Omit<ProbeOptions, 'findMigrationFault'>): ProbeOptions {
  return { ...options, findMigrationFault: createMigrationCheck(options.store) };
}

/** 503 when requests cannot be served. */
export function replyState(status: HubState['status'], details: object): Reply {
  return replyJson(status === 'unavailable' ? 503 : 200, { status, ...details }, noStore);
}
