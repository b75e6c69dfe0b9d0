import { Registry } from 'prom-client';
import { createTokenService } from '../access/token-service.ts';
import type { Config } from '../config/config.ts';
import { describeConfigChanges, describeRestartRequired, describeSettings } from '../config/description.ts';
import { isBehindProxy } from '../config/environment.ts';
import { findDashboardUrl } from '../config/server-url.ts';
import { firstTokenCaution } from '../domain/first-token.ts';
import { createFamilyService } from '../features/families/index.ts';
import { abandonEvaluations } from '../features/placements/index.ts';
import type { Replicator } from '../features/replication/index.ts';
import { createProblemService } from '../features/status/index.ts';
import type { Services } from '../graphql/services.ts';
import { createImportedRecordService } from '../inventory/unmatched-records.ts';
import type { JobService } from '../jobs/index.ts';
import { createAddressRule } from '../lib/address-rule.ts';
import { systemClock, type Clock, type Random } from '../lib/clock.ts';
import { createLimiter } from '../lib/concurrency.ts';
import { redactUrl } from '../lib/url-redaction.ts';
import { createProxmoxMetrics } from '../proxmox/metrics.ts';
import { corsNeedsAuthMessage } from '../server/auth/local-access.ts';
import type { IdentifyLocalUser } from '../server/auth/local-user.ts';
import type { ServerSettings } from '../server/options.ts';
import { createHubServer, isAuthUnconfigured, type HubServer } from '../server/server.ts';
import { createHistoryPruner } from '../store/history-pruner.ts';
import { openStore, type OpenStoreOptions, type Store } from '../store/store.ts';
import type { Logger } from '../telemetry/logger.ts';
import { encryptWebhookSecretsAtStartup } from '../webhooks/secrets.ts';
import { createWebhookSender, type WebhookSenderOptions } from '../webhooks/sender.ts';
import { createWebhookService } from '../webhooks/service.ts';
import { createWebhookTransport, probeReceiver } from '../webhooks/transport.ts';
import {
  createClusterServices,
  type ClusterServices,
  type ClusterServicesOptions,
} from './cluster-services.ts';
import { recordConfigured, recordScanInterval } from './config-sync.ts';
import { HealthLog } from './health-log.ts';
import { optionalFeatures } from './optional-features.ts';
import { createReloadMonitor } from './reload-monitor.ts';

export interface TemplateHubOptions
  extends
    Pick<ClusterServicesOptions, 'createClient'>,
    Pick<OpenStoreOptions, 'createPrisma'>,
    Pick<ServerSettings, 'demoExample'> {
  readonly config: Config;
  readonly logger: Logger;
  /** Base directory for a relative database path. Defaults to the working directory. */
  readonly folder?: string;
  readonly clock?: Clock;
  readonly random?: Random;
  /** Lease duration in milliseconds. Must be less than five minutes. Defaults to 25 seconds. */
  readonly leaseMs?: number;
  /** How often to look for what other processes have written to the database, in milliseconds. Default: a few seconds. */
  readonly databasePollMs?: number;
  /** Aborts startup while the server is waiting for an unresponsive database. */
  readonly signal?: AbortSignal;
  /** Whether to upgrade a database from an older version, as `template-hub serve` does. Default: true. */
  readonly upgrade?: boolean;
  /** Identifies callers while authentication is off. Defaults to asking the operating system. */
  readonly identifyLocalUser?: IdentifyLocalUser;
}

/** A Template Hub instance with an open database. The instance is idle until `start` is called. */
export interface TemplateHub {
  readonly store: Store;
  /** Controls runs of every kind. Undefined in offline mode. */
  readonly jobs: JobService | undefined;
  /** The replicator, or undefined in offline mode. */
  readonly replicator: Replicator | undefined;
  /** The service layer, shared by the GraphQL resolvers and the CLI. */
  readonly services: Services;
  readonly server: HubServer;
  /** Starts the HTTP server and background replication. */
  start(): Promise<{ readonly url: string }>;
  /**
   * Applies a new configuration without downtime and returns a description of each change. A failure, also of a
   * function that loads the configuration, is the problem `RELOAD_REJECTED` until a reload succeeds, the server stops,
   * or the clusters file is found to match what was loaded.
   */
  reload(config: Config | (() => Config)): Promise<readonly string[]>;
  /** Replaces only the certificate of an HTTPS server, and returns a description of the change, if any. */
  useCertificate(certificate: Config['certificate']): readonly string[];
  /** Shuts down gracefully. Unfinished Proxmox operations resume on the next start. */
  stop(): Promise<void>;
}

/** Opens the database and creates the Proxmox clients, services and HTTP server. */
export async function createTemplateHub(options: TemplateHubOptions): Promise<TemplateHub> {
  const { config, logger, clock = systemClock, random = Math.random } = options;
  const store = await openConfigured(options);
  await recordConfigured({ store, clock }, config);
  const { leaseMs, databasePollMs } = options;
  const dependencies = { store, clock, random, logger, leaseMs, databasePollMs };
  const registry = new Registry();
  const observe = createProxmoxMetrics(registry);
  const healthLog = new HealthLog(logger, clock);
  let { certificate, port } = config;
  const { sender, webhooks } = createWebhooks(
    { ...dependencies, intervals: { pollMs: databasePollMs } },
    config,
    () => findDashboardUrl({ ...config, certificate, port }),
  );
  const pruner = createHistoryPruner({
    ...dependencies,
    historyMs: config.historyRetention,
    auditMs: config.auditRetention,
  });
  const clusters = createReloadableServices(config, dependencies, (nextConfig) =>
    createClusterServices({
      ...dependencies,
      config: nextConfig,
      features: optionalFeatures,
      createClient: options.createClient,
      observe,
      healthLog,
      onTemplate: () => sender.wake(),
    }),
  );
  const services = createServices(dependencies, clusters.current, webhooks);
  const settings = buildServerSettings(options);
  const { identifyLocalUser } = options;
  const server = createHubServer({ settings, store, services, logger, clock, registry, identifyLocalUser });
  const useCertificate = (next: Config['certificate']) => {
    if (!certificate || !next || next.cert === certificate.cert) return [];
    server.useCertificate((certificate = next));
    return ['server TLS certificate'];
  };
  const apply = async (nextConfig: Config) => {
    const renewal = useCertificate(nextConfig.certificate);
    const changes = await clusters.replace(nextConfig, async () => {
      await recordConfigured(dependencies, nextConfig);
      await recordScanInterval(dependencies, nextConfig);
    });
    return [...renewal, ...changes, ...describeRestartRequired(config, nextConfig)];
  };
  return {
    store,
    get jobs() {
      return clusters.current().jobs;
    },
    get replicator() {
      return clusters.current().replicator;
    },
    services,
    server,
    start: async () => {
      ({ port } = await server.listen());
      await recordScanInterval(dependencies, config);
      await logMissingAuth(options, store);
      sender.start();
      pruner.start();
      await clusters.start();
      return { url: server.url };
    },
    reload: (source) => clusters.enqueueReload(() => apply(typeof source === 'function' ? source() : source)),
    useCertificate,
    stop: async () => {
      // Requests that are in progress still get their evaluation.
      const closed = server.close();
      const abandon = () => closed.then(() => abandonEvaluations(store));
      await Promise.all([closed, clusters.stop(abandon), sender.stop(), pruner.stop()]);
      await store.close();
    },
  };
}

function buildServerSettings({ config, demoExample }: TemplateHubOptions): ServerSettings {
  const apiToken = config.apiToken?.reveal();
  return { ...config, apiToken, displayedSettings: describeSettings(config), demoExample };
}

async function logMissingAuth({ config, logger }: TemplateHubOptions, store: Store): Promise<void> {
  if (!(await isAuthUnconfigured(config, store))) return;
  logger.warn(isBehindProxy(config) ? proxyWarning : openWarning);
  if (config.corsOrigins?.length) logger.warn(corsNeedsAuthMessage);
}

function createWebhooks(
  dependencies: Omit<WebhookSenderOptions, 'send'>,
  config: Config,
  getDashboardUrl: () => string | undefined,
) {
  const rule = createAddressRule(config.webhookAllowedHosts);
  const options = { ...dependencies, send: createWebhookTransport(rule), getDashboardUrl };
  const webhooks = createWebhookService({ ...options, probe: (url) => probeReceiver(rule, url) });
  return { sender: createWebhookSender(options), webhooks };
}

/** Opens the configured database and encrypts any plaintext webhook secrets. */
async function openConfigured({
  config,
  logger,
  folder,
  signal,
  upgrade = true,
  createPrisma,
}: TemplateHubOptions): Promise<Store> {
  const store = await openStore({
    url: config.databaseUrl,
    folder,
    signal,
    upgrade,
    createPrisma,
    warn: (message) => logger.warn(message),
    secretKeys: config.secretKeys?.map((key) => key.reveal()),
  });
  logger.info(
    { database: redactUrl(config.databaseUrl), migrationsApplied: store.appliedMigrations.length },
    'Database opened',
  );
  for (const warning of config.warnings) logger.warn(warning);
  await encryptWebhookSecretsAtStartup(store, logger);
  return store;
}

/** Holds the active cluster services and replaces them on reload. */
interface ReloadableServices {
  current(): ClusterServices;
  start(): Promise<void>;
  /** Runs reloads one at a time, and records the result of each for the status. */
  enqueueReload(reload: () => Promise<readonly string[]>): Promise<readonly string[]>;
  /**
   * Restarts the services if the configuration has changed. The `record` callback saves the configuration and
   * is always called, because another server may have overwritten the saved copy. Call it only within
   * `enqueueReload`.
   */
  replace(config: Config, record: () => Promise<void>): Promise<readonly string[]>;
  /**
   * Stops the services. A running reload starts no new ones, and may reject with a `ShutdownError`.
   *
   * @param abandon - Ends the work that the services would wait for. It is called once they have been told to stop, so
   *   that no step counts as failed. It is not called if they were never started, so a command finishes its work.
   */
  stop(abandon: () => Promise<void>): Promise<void>;
}

function createReloadableServices(
  initialConfig: Config,
  { clock, logger }: { clock: Clock; logger: Logger },
  open: (config: Config) => ClusterServices,
): ReloadableServices {
  let config = initialConfig;
  let services = open(initialConfig);
  let started = false;
  let stopped = false;
  const reloads = createLimiter(1);
  let restarting: Promise<void> | undefined;
  let stopping: Promise<void> | undefined;
  const monitor = createReloadMonitor({
    clock,
    logger,
    getConfig: () => config,
    getJobs: () => services.jobs,
  });
  const stopServices = () => (stopping ??= services.stop());
  const restartServices = () => {
    services = open(config);
    stopping = undefined;
    restarting = services.start();
    return restarting;
  };
  const replace = async (nextConfig: Config, record: () => Promise<void>) => {
    const changes = describeConfigChanges(config, nextConfig);
    if (stopped) return changes;
    if (changes.length === 0) {
      await record();
      config = nextConfig;
      await services.reconcileFamilies();
      await services.retryCredentials();
      return changes;
    }
    // Services that have failed to stop no longer work either, so they are replaced after any failure.
    try {
      await stopServices();
      await record();
      config = nextConfig;
    } finally {
      if (!stopped) await restartServices();
    }
    return changes;
  };
  const reloadAndRecord = async (reload: () => Promise<readonly string[]>) => {
    let isRejected = true;
    try {
      const changes = await reload();
      isRejected = false;
      return changes;
    } finally {
      if (!stopped) await monitor.recordReload(isRejected);
    }
  };
  return {
    current: () => services,
    start: () => {
      started = true;
      monitor.start();
      return services.start();
    },
    replace,
    enqueueReload: (reload) => reloads.run(() => reloadAndRecord(reload)),
    stop: async (abandon) => {
      stopped = true;
      // Services cannot stop while they start. The reload reports a failed start to its own caller.
      await restarting?.catch(() => undefined);
      await Promise.all([stopServices(), monitor.stop(), reloads.settled(), started ? abandon() : undefined]);
    },
  };
}

const openWarning = `Authentication is disabled, so local users can read the inventory, and only this user and root can make changes (Linux only). ${firstTokenCaution} Enable authentication with: template-hub token create <name> --role admin`;

const proxyWarning = `TRUST_PROXY or PUBLIC_URL is set but no token exists, so all API requests are denied. Run "template-hub token create <name> --role admin" or set API_TOKEN. ${firstTokenCaution}`;

/** Exposes the cluster services through getters, because a configuration reload replaces them. */
function createServices(
  dependencies: { store: Store; clock: Clock },
  current: () => ClusterServices,
  webhooks: Services['webhooks'],
): Services {
  return {
    channels: current().channels,
    get jobs() {
      return current().jobs;
    },
    get replicator() {
      return current().replicator;
    },
    get classes() {
      return current().classes;
    },
    get doctor() {
      return current().doctor;
    },
    get links() {
      return current().links;
    },
    get builds() {
      return current().builds;
    },
    get clones() {
      return current().clones;
    },
    get listings() {
      return current().listings;
    },
    families: createFamilyService(
      dependencies,
      () => current().reconcileFamilies(),
      (name) => current().refreshFamily(name),
    ),
    problems: createProblemService(dependencies),
    webhooks,
    importedRecords: createImportedRecordService(dependencies),
    tokens: createTokenService(dependencies),
  };
}
