import { Registry } from 'prom-client';
import { createTokenService } from '../access/token-service.ts';
import type { Config } from '../config/config.ts';
import { describeConfigChanges, describeRestartRequired, describeSettings } from '../config/description.ts';
import { createFamilyService } from '../features/families/index.ts';
import type { Replicator } from '../features/replication/index.ts';
import type { Services } from '../graphql/services.ts';
import { createAddressRule } from '../lib/address-rule.ts';
import { systemClock, type Clock, type Random } from '../lib/clock.ts';
import { redactUrl } from '../lib/url-redaction.ts';
import { createProxmoxMetrics } from '../proxmox/metrics.ts';
import type { ServerSettings } from '../server/options.ts';
import { createHubServer, isAuthUnconfigured, type HubServer } from '../server/server.ts';
import type { StandbyOptions } from '../store/backend.ts';
import { createHistoryPruner } from '../store/history-pruner.ts';
import { openStore, type Store } from '../store/store.ts';
import type { Logger } from '../telemetry/logger.ts';
import { noTracing, type Tracing } from '../telemetry/tracing.ts';
import { encryptWebhookSecretsAtStartup } from '../webhooks/secrets.ts';
import { createWebhookSender } from '../webhooks/sender.ts';
import { createWebhookService } from '../webhooks/service.ts';
import { createWebhookTransport } from '../webhooks/transport.ts';
import { createClusterServices, type ClusterServices } from './cluster-services.ts';
import { recordConfigured } from './config-sync.ts';
import { HealthLog } from './health-log.ts';

export interface TemplateHubOptions {
  readonly config: Config;
  readonly logger: Logger;
  /** Folder that a relative database file counts from; default: the working directory. */
  readonly folder?: string;
  readonly clock?: Clock;
  readonly random?: Random;
  /** Milliseconds of silence after which another server takes over, less than five minutes. Default 25 s. */
  readonly leaseMs?: number;
  /** Follows requests, runs and what is asked of Proxmox. Default: nothing. Who opened it closes it. */
  readonly tracing?: Tracing;
  /** Aborted: a database that does not answer yet is waited for no longer. */
  readonly signal?: AbortSignal;
}

/** A composed Template Hub: everything is open, nothing runs until it is started. */
export interface TemplateHub {
  readonly store: Store;
  /** Absent when offline: then Proxmox is never contacted. */
  readonly replicator: Replicator | undefined;
  /** What the API's resolvers call; the command line calls it without a server. */
  readonly services: Services;
  readonly server: HubServer;
  /** Listens, and starts replication in the background. */
  start(): Promise<{ readonly url: string }>;
  /** Goes on with other clusters, credentials, certificates and policies, and tells what is another. Serves meanwhile. */
  reload(config: Config): Promise<readonly string[]>;
  /** Ends in order; what is half done in Proxmox is adopted at the next start. */
  stop(): Promise<void>;
}

/** Wires configuration, store, Proxmox clients, replication and the HTTP server together. */
export async function createTemplateHub(options: TemplateHubOptions): Promise<TemplateHub> {
  const { config, logger, clock = systemClock, random = Math.random, tracing = noTracing } = options;
  const store = await openConfigured(options);
  await recordConfigured({ store, clock }, config);
  const tools = { store, clock, random, logger, leaseMs: options.leaseMs };
  const registry = new Registry();
  const observe = createProxmoxMetrics(registry);
  const healthLog = new HealthLog(logger, clock);
  const send = createWebhookTransport(createAddressRule(config.webhookAllow));
  const sender = createWebhookSender({ ...tools, send });
  const pruner = createHistoryPruner({
    ...tools,
    historyMs: config.historyRetention,
    auditMs: config.auditKeep,
  });
  const clusters = createReloadableServices(config, (given) =>
    createClusterServices({
      ...tools,
      tracing,
      config: given,
      observe,
      healthLog,
      onTemplate: () => sender.wake(),
    }),
  );
  const services = {
    get replicator() {
      return clusters.current().replicator;
    },
    get classes() {
      return clusters.current().classes;
    },
    get doctor() {
      return clusters.current().doctor;
    },
    get links() {
      return clusters.current().links;
    },
    families: createFamilyService(tools, () => clusters.current().reconcileFamilies()),
    webhooks: createWebhookService({ ...tools, send }),
    tokens: createTokenService(tools),
  };
  let { certificate } = config;
  const settings = readSettings(config);
  const server = createHubServer({ settings, store, services, logger, clock, registry, tracing });
  return {
    store,
    get replicator() {
      return clusters.current().replicator;
    },
    services,
    server,
    start: async () => {
      const { url } = await server.listen();
      if (await isAuthUnconfigured(config, store))
        logger.warn(config.trustProxy.length > 0 ? proxyWarning : openWarning);
      sender.start();
      pruner.start();
      await clusters.start();
      return { url };
    },
    reload: async (given) => {
      const isRenewed = certificate && given.certificate && given.certificate.cert !== certificate.cert;
      if (isRenewed) server.useCertificate((certificate = given.certificate));
      const changes = await clusters.replace(given, () => recordConfigured(tools, given));
      server.clearResponseCache();
      const waiting = describeRestartRequired(config, given);
      return [...(isRenewed ? ['certificate of this server'] : []), ...changes, ...waiting];
    },
    stop: async () => {
      await Promise.all([server.close(), clusters.stop(), sender.stop(), pruner.stop()]);
      await store.close();
    },
  };
}

/** Opens the store that the configuration names, with all that its secrets are to be sealed by. */
async function openConfigured({ config, logger, folder, signal }: TemplateHubOptions): Promise<Store> {
  const store = await openStore({
    url: config.databaseUrl,
    folder,
    standby: describeStandby(config, logger),
    signal,
    warn: (message) => logger.warn(message),
    secretKeys: config.secretKeys?.map((key) => key.reveal()),
  });
  logger.info({ database: redactUrl(config.databaseUrl), applied: store.appliedMigrations }, 'Store opened');
  for (const warning of config.warnings) logger.warn(warning);
  await encryptWebhookSecretsAtStartup(store, logger);
  return store;
}

function describeStandby(
  { databaseReadUrl: standbyUrl }: Config,
  logger: Logger,
): StandbyOptions | undefined {
  if (standbyUrl === undefined) return undefined;
  const standby = redactUrl(standbyUrl);
  return {
    standbyUrl,
    onStatusChange: (reason) => {
      if (reason === undefined) logger.info({ standby }, 'Queries are read from the standby');
      else logger.warn({ standby, reason }, 'Queries are read from DATABASE_URL: the standby cannot be used');
    },
  };
}

/** The workshop in use, and how another takes its place. */
interface ReloadableServices {
  current(): ClusterServices;
  start(): Promise<void>;
  /**
   * Where something is another: ends the one in use, calls `record`, starts the next. Otherwise `record` is called all the same:
   * another server may have written something else meanwhile. One after the other.
   */
  replace(config: Config, record: () => Promise<void>): Promise<readonly string[]>;
  stop(): Promise<void>;
}

function createReloadableServices(
  first: Config,
  open: (config: Config) => ClusterServices,
): ReloadableServices {
  let config = first;
  let workshop = open(first);
  let stopped = false;
  let turn: Promise<unknown> = Promise.resolve();
  const replaceNow = async (wanted: Config, record: () => Promise<void>) => {
    const changes = describeConfigChanges(config, wanted);
    if (stopped) return changes;
    if (changes.length === 0) {
      await record();
      workshop.reconcileFamilies();
      return changes;
    }
    await workshop.stop();
    try {
      await record();
      config = wanted;
    } finally {
      workshop = open(config);
      await workshop.start();
    }
    return changes;
  };
  return {
    current: () => workshop,
    start: () => workshop.start(),
    replace: (wanted, record) => {
      const replaced = turn.then(() => replaceNow(wanted, record));
      // Whoever asked hears of a failure; the next one does not.
      turn = replaced.catch(() => undefined);
      return replaced;
    },
    stop: async () => {
      stopped = true;
      await turn;
      await workshop.stop();
    },
  };
}

const openWarning =
  'There is no token: whoever is on this machine may do everything. Close it: hub token create <name> --role admin';

function readSettings(config: Config): ServerSettings {
  const { host, port, dashboard, graphiql, introspection, persistedOperations, scanInterval } = config;
  const { apiToken, signOn, certificate, trustProxy, streams, connections, perMinute } = config;
  return {
    host,
    port,
    dashboard,
    graphiql,
    introspection,
    sqlPlanner: config.sqlPlanner,
    persistedOperations,
    scanInterval,
    signOn,
    certificate,
    trustProxy,
    streams,
    connections,
    perMinute,
    apiToken: apiToken?.reveal(),
    shown: describeSettings(config),
  };
}

const proxyWarning =
  'TRUST_PROXY is set but no token exists, so all API requests are denied. Run "hub token create <name> --role admin" or set API_TOKEN.';
