import { revealConnection, type ClusterConfig, type Config, type LinkConfig } from '../config/config.ts';
import type { BuildService, Downloader } from '../features/builds/index.ts';
import { createClassService, type ClassService } from '../features/classes/index.ts';
import { createCloneService, type CloneService } from '../features/clones/index.ts';
import { createDoctor, createExpiryMonitor, type Doctor } from '../features/doctor/index.ts';
import type { ListingService } from '../features/families/index.ts';
import { linkRulesSchema, type Link, type LinkService } from '../features/links/index.ts';
import type { ChannelSource } from '../features/lookups/index.ts';
import { replicationPolicySchema } from '../features/placements/index.ts';
import { listOverrideWarnings, type Replicator } from '../features/replication/index.ts';
import { listProblems } from '../features/status/index.ts';
import { createDatabaseIdentityStore, DuplicateClusterGuard } from '../inventory/duplicate-clusters.ts';
import { createHostGuard } from '../inventory/host-identity.ts';
import type { JobService } from '../jobs/index.ts';
import type { Clock, Random } from '../lib/clock.ts';
import { createLimiter } from '../lib/concurrency.ts';
import { createProxmoxClient, type ProxmoxClient } from '../proxmox/client.ts';
import type { ObservedCall } from '../proxmox/http/requester.ts';
import type { Store } from '../store/store.ts';
import type { Logger } from '../telemetry/logger.ts';
import { listFamilyNames, runConfigSync } from './config-sync.ts';
import type { HealthLog } from './health-log.ts';
import { createJobServices } from './job-services.ts';
import type { OptionalFeatures } from './optional-features.ts';
import { createStages } from './stages.ts';

/** Maximum number of concurrent requests across all clusters. */
const maxInFlight = 20;

export interface ClusterServicesOptions {
  readonly config: Config;
  readonly features: OptionalFeatures;
  readonly store: Store;
  readonly logger: Logger;
  readonly clock: Clock;
  readonly random: Random;
  /** Lease duration in milliseconds. Another server takes over when the lease expires. */
  readonly leaseMs?: number;
  /** How often to look for what other processes have written to the database, in milliseconds. */
  readonly databasePollMs?: number;
  /** Whether to record the start and end of problems, which webhooks announce. Default: true. */
  readonly tracksProblems?: boolean;
  /** Creates the Proxmox clients. Defaults to clients that use HTTPS. */
  readonly createClient?: typeof createProxmoxClient;
  /** Fetches checksum files and keys from the publishers of cloud images. Defaults to HTTP requests. */
  readonly download?: Downloader;
  /** Called after each Proxmox request. */
  observe(call: ObservedCall): void;
  readonly healthLog: HealthLog;
  /** Called when a template changes in the database. */
  onTemplate(): void;
}

/** The services for the configured clusters, which are recreated when the configuration changes. */
export interface ClusterServices {
  /** The job service, or undefined in offline mode. */
  readonly jobs: JobService | undefined;
  /** The replication service, or undefined in offline mode. */
  readonly replicator: Replicator | undefined;
  readonly channels: ChannelSource;
  readonly classes: ClassService;
  readonly clones: CloneService | undefined;
  readonly doctor: Doctor | undefined;
  /**
   * Updates template versions and tags after a family changes. After `start`, this happens in the background.
   * Otherwise the call waits, so that a command records a revocation in Proxmox before it exits.
   */
  reconcileFamilies(): Promise<void>;
  /** Scans all clusters for a family, and waits until the template versions reflect the result. */
  refreshFamily(name: string): Promise<void>;
  /** Scans the clusters that have rejected their credentials, which may since have been extended in Proxmox. */
  retryCredentials(): Promise<void>;
  readonly links: LinkService | undefined;
  readonly builds: BuildService | undefined;
  readonly listings: ListingService | undefined;
  start(): Promise<void>;
  /** Stops the services gracefully. Unfinished Proxmox operations resume on the next start. */
  stop(): Promise<void>;
}

/** Creates the clients and services for the configured clusters, without sending any request. */
export function createClusterServices(options: ClusterServicesOptions): ClusterServices {
  const { config, features, store, logger, clock, random, healthLog, onTemplate } = options;
  const { clients, duplicates } = connectClusters(options);
  const dependencies = { store, clients, clock, random, logger };
  const loadFamilyLookup = (clusterId: string) => features.families.loadFamilyLookup(store.prisma, clusterId);
  const stages = createStages({ ...dependencies, tracksProblems: options.tracksProblems }, features);
  const online = config.offline
    ? undefined
    : createJobServices({
        ...dependencies,
        ...toJobSettings(options),
        features,
        createClient: options.createClient,
        download: options.download,
        reconcile: stages.reconcile,
        scanListeners: [createExpiryMonitor(config.clusters), stages.checkUpcomingWork],
      });
  const { jobs, replicator, links, builds } = online ?? {};
  if (online) {
    const { events } = online.jobs;
    events.on('template', onTemplate);
    healthLog.listen(events);
    stages.attach(online);
    stages.follow(events);
  }
  const stopping = new AbortController();
  let configSync = Promise.resolve();
  return {
    jobs,
    replicator,
    refreshFamily: async (family) => {
      await replicator?.scan(undefined, [], { family });
      await stages.settled();
    },
    retryCredentials: async () => {
      const rejected = [...clients.values()].filter((client) => client.retryCredentials());
      await Promise.all(rejected.map(async ({ clusterId }) => replicator?.scan(clusterId)));
    },
    reconcileFamilies: stages.afterChange,
    links,
    builds,
    listings: online && features.families.createListingService(dependencies, stages.settled),
    channels: features.families.familyFacts.channels,
    classes: createClassService({
      ...dependencies,
      familyFacts: features.families.familyFacts,
      jobs,
      replicator,
      clusters: config.clusters,
    }),
    clones: online && createCloneService({ ...dependencies, loadFamilyLookup }, stopping.signal),
    doctor: online && createClusterDoctor(options, online, duplicates),
    start: async () => {
      updateStatistics(options);
      stages.start();
      if (!online) return;
      online.jobs.events.on('scan', () => updateStatistics(options));
      await online.jobs.start({ shares: true });
      configSync = runConfigSync(dependencies, config, {
        signal: stopping.signal,
        onChange: () => void stages.afterChange(),
      });
      await logOverriddenPolicies(options, online.replicator);
    },
    stop: async () => {
      stopping.abort();
      await Promise.all([configSync, stages.stop()]).finally(() => {
        duplicates.close();
        for (const client of clients.values()) client.close();
      });
    },
  };
}

/** Statistics only make queries faster, so nothing waits for them or fails without them. */
function updateStatistics({ store, logger }: ClusterServicesOptions): void {
  store.updateStatistics().catch((error: unknown) => {
    logger.warn({ err: error }, 'Failed to update the database statistics');
  });
}

function createClusterDoctor(
  { config, features, store, clock, random, createClient }: ClusterServicesOptions,
  { replicator, builds, links }: ReturnType<typeof createJobServices>,
  duplicates: ReturnType<typeof connectClusters>['duplicates'],
) {
  return createDoctor({
    store,
    clock,
    random,
    clusters: config.clusters,
    createClient,
    guard: (client) => duplicates.guard(client),
    listProblems: (scoped, clusterId) => listProblems(scoped, clock, clusterId),
    findPolicy: async (id) => (await replicator.readPolicies([id])).get(id)?.policy,
    diagnoseBuilds: (clusterId) => builds.diagnose(clusterId),
    diagnoseLinks: (clusterId) => features.links.diagnoseLinks(links, clusterId),
  });
}

function toJobSettings({ config, leaseMs, databasePollMs }: ClusterServicesOptions) {
  return {
    policies: parseFilePolicies(config),
    families: listFamilyNames(config),
    intervals: {
      runMs: config.replicationInterval,
      scanMs: config.scanInterval,
      ...(leaseMs !== undefined && { leaseMs }),
      ...(databasePollMs !== undefined && { databasePollMs }),
    },
    runAtStart: config.replicateAtStart,
    links: (config.links ?? []).map(toLink),
  };
}

/** Validates a link's rules, because library callers can bypass configuration validation. */
function toLink({ rules, ...access }: LinkConfig): Link {
  return { ...access, ...linkRulesSchema.parse(rules) };
}

/**
 * Creates one Proxmox client per cluster, or no clients in offline mode. If a cluster is configured twice,
 * its first entry is used.
 */
function connectClusters({ config, store, clock, ...dependencies }: ClusterServicesOptions): {
  clients: ReadonlyMap<string, ProxmoxClient>;
  duplicates: DuplicateClusterGuard;
} {
  const { logger, random, observe, createClient = createProxmoxClient } = dependencies;
  const limiter = createLimiter(maxInFlight);
  const connect = (cluster: ClusterConfig) =>
    createClient({
      connection: revealConnection(cluster),
      clock,
      random,
      logger,
      observe,
      limiter,
      guardHost: createHostGuard(cluster, { store, clock }),
    });
  const entries = config.offline ? [] : config.clusters;
  const clients = new Map(entries.map((cluster) => [cluster.id, connect(cluster)]));
  const duplicates = new DuplicateClusterGuard({
    entries,
    clients,
    identityStore: createDatabaseIdentityStore(store),
    clock,
  });
  return { clients: new Map([...clients].map(([id, client]) => [id, duplicates.guard(client)])), duplicates };
}

function parseFilePolicies({ clusters }: ClusterServicesOptions['config']): Map<string, unknown> {
  return new Map(
    clusters.map(({ id, replication }) => [id, replicationPolicySchema.nullish().parse(replication)]),
  );
}

/**
 * Warns about stored policies that override the clusters file. A database outage must not prevent startup.
 */
async function logOverriddenPolicies(
  { config: { clusters }, logger }: ClusterServicesOptions,
  replicator: Replicator,
): Promise<void> {
  try {
    const policies = await replicator.readPolicies(clusters.map(({ id }) => id));
    for (const cluster of clusters)
      for (const warning of listOverrideWarnings(cluster, policies.get(cluster.id)?.policy))
        logger.warn({ clusterId: cluster.id }, warning);
  } catch (error) {
    logger.warn({ err: error }, 'Failed to compare the stored replication policies with the clusters file');
  }
}
