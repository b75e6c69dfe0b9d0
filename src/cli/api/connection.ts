import { existsSync } from 'node:fs';
import type { Command } from 'commander';
import type { TemplateHub } from '../../app/main.ts';
import { loadStoreConfig } from '../../config/loader.ts';
import { requireSecrets } from '../../config/secret-sources.ts';
import { Secret } from '../../config/secret.ts';
import { createAddressRule } from '../../lib/address-rule.ts';
import type { CliContext } from '../context.ts';
import { noClustersError } from '../errors.ts';
import { createConnectionOption } from '../help.ts';
import type { ServerOptions } from '../server-flags.ts';
import {
  addStoreOptions,
  findDatabase,
  loadSettings,
  overrideEnvironment,
  type SettingOptions,
} from '../settings.ts';
import type { ApiClient } from './client.ts';
import { connectRemoteApi } from './remote.ts';

export interface ApiOptions extends SettingOptions, ServerOptions {}

export interface ClusterOptions extends ApiOptions {
  readonly cluster?: string;
}

/** Adds the options shared by all API commands, such as `--server`, `--database` and `--json`. */
export function addApiOptions(command: Command): Command {
  command
    .addOption(
      createConnectionOption(
        '--server <url>',
        'send the command to a running server instead of opening the database (default: TEMPLATE_HUB_URL; authenticates with API_TOKEN)',
      ),
    )
    .addOption(
      createConnectionOption('--plain-http', 'allow sending the token to a remote host without HTTPS'),
    );
  return addStoreOptions(command).option('--json', 'print JSON');
}

/** Capabilities that a command needs in addition to database access. */
interface ApiRequirements {
  /** Whether the CLI process runs queued jobs itself when no server is available to run them. */
  readonly runsJobs?: boolean;
  /** Whether the command needs the cluster configuration and Proxmox clients. */
  readonly needsClusters?: boolean;
  /** Whether a command that runs jobs may upgrade a database from an older version. */
  readonly upgrade?: boolean;
}

/** Runs `work` with a local or remote API client, then closes the client. */
export async function withApi<T>(
  options: ApiOptions,
  context: CliContext & ApiRequirements,
  work: (api: ApiClient) => Promise<T>,
): Promise<T> {
  const api = await openApi(options, context);
  try {
    return await work(api);
  } finally {
    await api.close();
  }
}

async function openApi(options: ApiOptions, context: CliContext & ApiRequirements): Promise<ApiClient> {
  if (options.server !== undefined) {
    const token = requireSecrets(context)['API_TOKEN']?.trim();
    const apiToken = token ? new Secret(token) : undefined;
    const { server: url, plainHttp } = options;
    return connectRemoteApi({ url, apiToken, plainHttp, signal: context.signal });
  }
  if (!context.runsJobs && !context.needsClusters) return openStoreOnlyApi(options, context);
  const hub = await openApplication(options, context);
  const { createLocalApi } = await import('./local.ts');
  const { store, services } = hub;
  const api = createLocalApi({
    store,
    services,
    clock: context.clock,
    expectsMutations: true,
    close: () => hub.stop(),
  });
  return { ...api, isExecutingRun: () => hub.jobs?.isExecutingRun() ?? false };
}

const loadTransport = () => import('../../webhooks/transport.ts');

/** Creates an API client that uses only the database and needs no cluster credentials. */
async function openStoreOnlyApi(options: ApiOptions, context: CliContext): Promise<ApiClient> {
  const environment = overrideEnvironment(context.environment, options);
  const { databaseUrl, webhookAllowedHosts, secretKeys, publicUrl, offline, clusters } = loadStoreConfig({
    environment,
    folder: context.folder,
  });
  const { openStore } = await import('../../store/store.ts');
  const { createLocalApi } = await import('./local.ts');
  const { familyChannels } = await import('../../features/families/index.ts');
  const { createProblemService } = await import('../../features/status/index.ts');
  const { createImportedRecordService } = await import('../../inventory/unmatched-records.ts');
  const { createTokenService } = await import('../../access/token-service.ts');
  const { createWebhookService } = await import('../../webhooks/service.ts');
  const store = await openStore({
    url: databaseUrl,
    folder: context.folder,
    mustExist: true,
    testWrites: true,
    createPrisma: context.createPrisma,
    secretKeys: secretKeys.map((key) => key.reveal()),
  });
  const { clock } = context;
  const rule = createAddressRule(webhookAllowedHosts);
  const services = {
    channels: familyChannels,
    webhooks: createWebhookService({
      store,
      clock,
      send: async (request) => (await loadTransport()).createWebhookTransport(rule)(request),
      probe: async (url) => (await loadTransport()).probeReceiver(rule, url),
      getDashboardUrl: () => publicUrl,
    }),
    problems: createProblemService({ store, clock }),
    importedRecords: createImportedRecordService({ store, clusters }),
    tokens: createTokenService({ store, clock }),
  };
  return createLocalApi({ store, services, clock, offline, close: () => store.close() });
}

/** Returns whether a database is configured, or exists in the default location. */
function hasDatabase(options: SettingOptions, context: CliContext): boolean {
  if (options.database || requireSecrets(context)['DATABASE_URL']) return true;
  const location = findDatabase(context, options);
  return location.provider !== 'sqlite' || existsSync(location.file);
}

/**
 * Opens the application in this process, without an HTTP server or scheduled work. The application logs
 * warnings and errors to stderr, and executes queued jobs only if `runsJobs` is set.
 */
export async function openApplication(
  options: SettingOptions,
  context: CliContext & ApiRequirements,
): Promise<TemplateHub> {
  const settings = loadSettings(context, options);
  // An empty database would make later commands report that all is well.
  if (settings.clusters.length === 0 && !context.upgrade && !hasDatabase(options, context))
    throw noClustersError();
  const config = {
    ...settings,
    replicateAtStart: false,
    scanInterval: 0,
    replicationInterval: 0,
  };
  const { createLogger } = await import('../../telemetry/logger.ts');
  const logger = createLogger({ level: 'warn', format: settings.log.format, output: context.stderr });
  const { createTemplateHub } = await import('../../app/main.ts');
  const { clock, random, folder, createClient, createPrisma, upgrade = false } = context;
  const hub = await createTemplateHub({
    config,
    logger,
    folder,
    clock,
    random,
    createClient,
    createPrisma,
    upgrade,
  });
  if (context.runsJobs) await hub.jobs?.start();
  return hub;
}
