import { revealConnection, type ClusterConfig, type Config, type LinkConfig } from '../config/config.ts';
import { createClassService, type ClassService } from '../features/classes/index.ts';
import { createDoctor, type Doctor, type DoctorOptions } from '../features/doctor/index.ts';
import { createFamilyReconciler, createTagReconciler } from '../features/families/index.ts';
import {
  diagnoseLinks,
  linkRulesSchema,
  replicateAfterTransfers,
  type Link,
  type LinkService,
} from '../features/links/index.ts';
import type { Replicator } from '../features/replication/index.ts';
import { createDatabaseIdentityStore, DuplicateClusterGuard } from '../inventory/duplicate-clusters.ts';
import type { Clock, Random } from '../lib/clock.ts';
import { createLimiter } from '../lib/concurrency.ts';
import { createProxmoxClient, type ProxmoxClient } from '../proxmox/client.ts';
import type { ObservedCall } from '../proxmox/http/requester.ts';
import type { Store } from '../store/store.ts';
import type { Logger } from '../telemetry/logger.ts';
import type { Tracing } from '../telemetry/tracing.ts';
import { runConfigSync, listFamilyNames } from './config-sync.ts';
import type { HealthLog } from './health-log.ts';
import { createJobServices } from './job-services.ts';

/** Requests to all clusters together. */
const maxInFlight = 20;

export interface ClusterServicesOptions {
  readonly config: Config;
  readonly store: Store;
  readonly logger: Logger;
  readonly clock: Clock;
  readonly random: Random;
  readonly tracing: Tracing;
  /** Milliseconds of silence after which another server takes over; default: the replicator's. */
  readonly leaseMs?: number;
  /** Told of each request to Proxmox when it is over. */
  observe(call: ObservedCall): void;
  /** Tells what goes wrong with clusters. */
  readonly healthLog: HealthLog;
  /** Called when a template's row has changed. */
  onTemplate(): void;
}

/** What works with the configured clusters. Another configuration needs another one. */
export interface ClusterServices {
  /** Absent when offline: then Proxmox is never contacted. */
  readonly replicator: Replicator | undefined;
  readonly classes: ClassService;
  /** Absent when offline. */
  readonly doctor: Doctor | undefined;
  /** Somebody changed families: what follows from it is done, once this has been started. */
  reconcileFamilies(): void;
  /** Absent when offline. */
  readonly links: LinkService | undefined;
  start(): Promise<void>;
  /** Ends in order; what is half done in Proxmox is adopted by the next one. */
  stop(): Promise<void>;
}

/** Connects the clusters with the store. Nothing is sent before the start. */
export function createClusterServices(options: ClusterServicesOptions): ClusterServices {
  const { config, store, logger, clock, random, tracing, healthLog, onTemplate } = options;
  const { clients, twins } = connectClusters(options);
  const tools = { store, clients, clock, random, tracing, logger };
  const jobs = config.offline
    ? undefined
    : createJobServices({
        ...tools,
        policies: new Map(config.clusters.map((cluster) => [cluster.id, cluster.replication])),
        families: listFamilyNames(config),
        intervals: {
          runMs: config.replicationInterval,
          scanMs: config.scanInterval,
          ...(options.leaseMs !== undefined && { leaseMs: options.leaseMs }),
        },
        runAtStart: config.replicateAtStart,
        links: (config.links ?? []).map(toLink),
      });
  const replicator = jobs?.replicator;
  replicator?.events.on('template', onTemplate);
  if (replicator) healthLog.listen(replicator.events);
  if (replicator) replicateAfterTransfers(replicator, logger);
  const families = createFamilyReconciler(tools);
  const tags = replicator && createTagReconciler({ ...tools, replicator });
  let isStarted = false;
  const follow = () => {
    families.trigger();
    if (tags) void families.settled().then(tags.trigger);
  };
  // A command that only plans scans as well: it changes nothing in Proxmox.
  replicator?.events.on('scan', () => (isStarted ? follow() : families.trigger()));
  replicator?.events.on('taken', follow);
  replicator?.events.on('run', ({ status }) => {
    if (status === 'FINISHED') follow();
  });
  const stopping = new AbortController();
  let keeping = Promise.resolve();
  return {
    replicator,
    reconcileFamilies: () => {
      if (isStarted) follow();
    },
    links: jobs?.links,
    classes: createClassService({ ...tools, replicator }),
    doctor:
      jobs &&
      createDoctor({
        ...tools,
        clusters: config.clusters,
        guard: (client) => twins.guard(client),
        findPolicy: createPolicyLookup(jobs.replicator),
        diagnoseLinks: (clusterId) => diagnoseLinks(jobs.links, clusterId),
      }),
    start: async () => {
      // Families may be others than at the last end.
      isStarted = true;
      follow();
      await replicator?.start({ shares: true });
      if (replicator) keeping = runConfigSync(tools, config, { signal: stopping.signal, onChange: follow });
    },
    stop: async () => {
      stopping.abort();
      await Promise.all([keeping, replicator?.stop()]);
      await families.settled();
      await tags?.stop();
      twins.close();
      for (const client of clients.values()) client.close();
    },
  };
}

/** Checked when the configuration was read; a program that brings its own may leave it out. */
function toLink({ rules, ...access }: LinkConfig): Link {
  return { ...access, ...linkRulesSchema.parse(rules) };
}

function createPolicyLookup(replicator: Replicator): DoctorOptions['findPolicy'] {
  return async (clusterId) => (await replicator.readPolicies([clusterId])).get(clusterId)?.policy;
}

/** Clients of all clusters, of none when offline. One that has two entries is worked with under the first. */
function connectClusters({ config, store, clock, ...tools }: ClusterServicesOptions): {
  clients: ReadonlyMap<string, ProxmoxClient>;
  twins: DuplicateClusterGuard;
} {
  const { logger, random, tracing, observe } = tools;
  const limiter = createLimiter(maxInFlight);
  const connect = (cluster: ClusterConfig) =>
    createProxmoxClient({
      connection: revealConnection(cluster),
      clock,
      random,
      logger,
      observe,
      tracing,
      limiter,
    });
  const entries = config.offline ? [] : config.clusters;
  const clients = new Map(entries.map((cluster) => [cluster.id, connect(cluster)]));
  const twins = new DuplicateClusterGuard({
    entries,
    clients,
    identityStore: createDatabaseIdentityStore(store),
    clock,
  });
  return { clients: new Map([...clients].map(([id, client]) => [id, twins.guard(client)])), twins };
}
