import { describeUnknownCluster } from '../../lib/unknown-cluster.ts';
import { createTemplateCache, type TemplateCache } from '../../inventory/observe/template-cache.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { createLimiter, type Limiter } from '../../proxmox/http/limiter.ts';
import type { Store } from '../../store/store.ts';
import type { Clock, Random } from '../../lib/clock.ts';
import { createBell, type Bell } from '../../lib/bell.ts';
import { noTracing, type Tracing } from '../../telemetry/tracing.ts';
import { ReplicationEvents } from './events.ts';
import { nameLease } from './lease.ts';
import type { StepExtension } from './order.ts';
import { nameOwner } from './owner.ts';
import { ReplicationError } from './replication-error.ts';
import type { Retention } from './retention.ts';
import type { ReplicationIntervals, ReplicationLogger, ReplicatorOptions } from './replicator.ts';
import type { StepKind } from './rows.ts';
import type { Roster } from './servers/roster.ts';
import type { StepSettings } from './step/context.ts';
import type { StepWays } from './step/ways.ts';

/** What belongs to one cluster for the life of the process. */
export interface EngineCluster {
  id: string;
  client: ProxmoxClient;
  cache: TemplateCache;
  bell: Bell;
  /** Runs that were laid aside until their next try, by number: when that is, epoch milliseconds. */
  resting: Map<number, number>;
  /** Its policy is another than the last plan was made by. */
  hasNewPolicy: boolean;
}

/** The replicator's options, completed. */
export interface Engine {
  store: Store;
  clusters: ReadonlyMap<string, EngineCluster>;
  policies: ReadonlyMap<string, unknown>;
  families: readonly string[];
  intervals: Required<ReplicationIntervals>;
  step: StepSettings;
  /** Of clusters that are read at once. */
  places: Limiter;
  clock: Clock;
  random: Random;
  logger: ReplicationLogger;
  tracing: Tracing;
  events: ReplicationEvents;
  extensions: readonly StepExtension[];
  ways?: StepWays;
  extensionOf: ReadonlyMap<StepKind, StepExtension>;
  retention: Retention | undefined;
  owner: string;
  /** Tells who works on which cluster; absent while this process takes whatever is free. */
  roster?: Roster;
  /** When this process began, epoch milliseconds: the timer counts from here while there was no run yet. */
  startedAt: number;
}

const minute = 60_000;
/** What is read of a cluster takes memory until it is recorded. More at once are not faster: the processor is busy. */
const mostRead = 8;

const defaultIntervals: Required<ReplicationIntervals> = {
  runMs: 15 * minute,
  scanMs: 0,
  pollMs: 5_000,
  leaseMs: 25_000,
  backOffMs: 2_000,
  backOffMaxMs: 5 * minute,
  lookMs: 2_000,
};

export function createEngine(options: ReplicatorOptions): Engine {
  const { store, clients, policies = new Map(), clock, random, logger, extensions = [] } = options;
  const intervals = { ...defaultIntervals, ...options.intervals };
  const clusters = [...clients].map(([id, client]): [string, EngineCluster] => [
    id,
    {
      id,
      client,
      cache: createTemplateCache(),
      bell: createBell(clock),
      resting: new Map(),
      hasNewPolicy: false,
    },
  ]);
  return {
    store,
    clusters: new Map(clusters),
    policies,
    families: options.families ?? [],
    intervals,
    step: {
      attempts: options.attempts ?? 8,
      rounds: 3,
      backOff: { firstMs: intervals.backOffMs, maxMs: intervals.backOffMaxMs },
      lookMs: intervals.lookMs,
    },
    places: createLimiter(mostRead),
    clock,
    random,
    logger,
    tracing: options.tracing ?? noTracing,
    events: new ReplicationEvents(),
    extensions,
    ways: options.ways,
    extensionOf: new Map(extensions.flatMap((one) => one.kinds.map((kind) => [kind, one]))),
    retention: options.retention,
    owner: options.owner ?? nameOwner(random),
    startedAt: clock.now(),
  };
}

/** @throws ReplicationError CLUSTER_NOT_FOUND */
export function getCluster({ clusters }: Engine, clusterId: string): EngineCluster {
  const cluster = clusters.get(clusterId);
  if (cluster !== undefined) return cluster;
  const message = describeUnknownCluster(clusterId, [...clusters.keys()]);
  throw new ReplicationError('CLUSTER_NOT_FOUND', message);
}

/** There is something to be done on a cluster: this process looks at once, and so does the server that works on it. */
export async function wake({ clusters, store }: Engine, clusterId: string): Promise<void> {
  clusters.get(clusterId)?.bell.ring();
  await store.signals.send(nameLease(clusterId));
}
