import { describeUnknownCluster } from '../domain/unknown-cluster.ts';
import { ClusterReader } from '../inventory/scan/reader.ts';
import type { Backoff } from '../lib/backoff.ts';
import type { Clock, Random } from '../lib/clock.ts';
import { createWakeSignal, type WakeSignal } from '../lib/concurrency.ts';
import type { Log } from '../lib/log.ts';
import type { ProxmoxClient } from '../proxmox/client.ts';
import type { Store } from '../store/store.ts';
import { JobError } from './errors.ts';
import { JobEvents } from './events.ts';
import { createOwnerId } from './identifiers.ts';
import { clusterLeaseName } from './lease.ts';
import type { RunRow } from './rows.ts';

/** The in-memory state of one cluster. */
export interface EngineCluster {
  id: string;
  client: ProxmoxClient;
  reader: ClusterReader;
  wakeSignal: WakeSignal;
  /** Maps each deferred run's ID to the time of its next attempt, in epoch milliseconds. */
  deferredRuns: Map<number, Date>;
  /** Whether the cluster's replication policy has changed since a run was last planned. */
  hasNewPolicy: boolean;
  /** True while this process's worker holds the cluster's lease. */
  isExecutingRun?: boolean;
  /** Returns whether the cluster is assigned to this server. Always true for a single server. */
  isAssigned(): boolean;
}

export interface JobIntervals {
  /** How often a waiting worker, run or caller checks whether it can continue. Default: 5 s. */
  pollMs?: number;
  /**
   * How often to poll the database for the runs, settings and heartbeats that other processes have written. Must be
   * well below `leaseMs`, because this server's heartbeat is renewed at the same interval. Default: `pollMs`.
   */
  databasePollMs?: number;
  /** How long a lease or server heartbeat remains valid without renewal. Default: 25 s. */
  leaseMs?: number;
  /** Initial and maximum retry delay. Defaults: 2 s and 5 minutes. */
  backOffMs?: number;
  backOffMaxMs?: number;
  /** How often to check whether a guest is still busy, in milliseconds. Default: 2 s. */
  guestPollMs?: number;
}

export interface JobRuntimeOptions {
  store: Store;
  /** One client per configured cluster, by cluster ID. */
  clients: ReadonlyMap<string, ProxmoxClient>;
  /** Names of the template families configured on this server. */
  families?: readonly string[];
  intervals?: JobIntervals;
  /** Attempts per phase before a step fails. Default 8. */
  attempts?: number;
  clock: Clock;
  random: Random;
  logger: JobLogger;
  /** The ID that identifies this server as a lease owner. If omitted, an ID is generated. */
  owner?: string;
}

/** The dependencies and per-cluster state that the engine shares with its handlers. */
export interface JobRuntime {
  store: Store;
  clusters: ReadonlyMap<string, EngineCluster>;
  families: readonly string[];
  intervals: Required<JobIntervals>;
  step: StepSettings;
  clock: Clock;
  random: Random;
  logger: JobLogger;
  events: JobEvents;
  owner: string;
  /**
   * When the engine started, in epoch milliseconds. A cluster's first periodic run is scheduled relative to
   * this time.
   */
  startedAt: number;
  /** What this server's heartbeat reports about its configuration: whether a reload has failed or is overdue. */
  lastReload: { isRejected: boolean };
}

const minute = 60_000;
const defaultIntervals = {
  pollMs: 5_000,
  leaseMs: 25_000,
  backOffMs: 2_000,
  backOffMaxMs: 5 * minute,
  guestPollMs: 2_000,
};

export function createJobRuntime(options: JobRuntimeOptions): JobRuntime {
  const { store, clients, clock, random, logger } = options;
  const chosen = { ...defaultIntervals, ...options.intervals };
  const intervals = { databasePollMs: chosen.pollMs, ...chosen };
  const clusters = [...clients].map(([id, client]): [string, EngineCluster] => [
    id,
    {
      id,
      client,
      reader: new ClusterReader(client),
      wakeSignal: createWakeSignal(clock),
      deferredRuns: new Map(),
      hasNewPolicy: false,
      isAssigned: () => true,
    },
  ]);
  return {
    store,
    clusters: new Map(clusters),
    families: options.families ?? [],
    intervals,
    step: {
      attempts: options.attempts ?? 8,
      rounds: 3,
      backOff: { firstMs: intervals.backOffMs, maxMs: intervals.backOffMaxMs },
      guestPollMs: intervals.guestPollMs,
    },
    clock,
    random,
    logger,
    events: new JobEvents(),
    owner: options.owner ?? createOwnerId(random),
    startedAt: clock.now(),
    lastReload: { isRejected: false },
  };
}

/** Returns a configured cluster. @throws {JobError} `CLUSTER_NOT_FOUND` */
export function getCluster({ clusters }: JobRuntime, clusterId: string): EngineCluster {
  const cluster = clusters.get(clusterId);
  if (cluster !== undefined) return cluster;
  const message = describeUnknownCluster(clusterId, [...clusters.keys()]);
  throw new JobError('CLUSTER_NOT_FOUND', message);
}

/** Wakes the cluster's worker on this server and on all other servers. */
export async function wakeWorker({ clusters, store }: JobRuntime, clusterId: string): Promise<void> {
  clusters.get(clusterId)?.wakeSignal.notify();
  await store.notifications.send(clusterLeaseName(clusterId));
}

/** Emits an event for each new or changed run and wakes the worker of that run's cluster. */
export function announceRuns(engine: JobRuntime, runs: readonly RunRow[]): void {
  for (const run of runs) {
    engine.events.emit('run', run);
    void wakeWorker(engine, run.clusterId);
  }
}

export interface StepSettings {
  /** Maximum consecutive attempts of one phase. */
  attempts: number;
  /** Maximum number of times a step is rolled back and restarted. */
  rounds: number;
  backOff: Backoff;
  /** How often to check whether a guest is still busy, in milliseconds. */
  guestPollMs: number;
}

/** Loads a run. @throws {JobError} `RUN_NOT_FOUND` */
export async function getRun({ store }: Pick<JobRuntime, 'store'>, runId: number): Promise<RunRow> {
  const run = await store.prisma.replicationRun.findUnique({ where: { id: runId } });
  if (run !== null) return run;
  throw new JobError('RUN_NOT_FOUND', `Run ${runId} does not exist.`);
}

/** The subset of the pino logger that the engine uses. */
export type JobLogger = Log<'debug' | 'info' | 'warn' | 'error'>;
