import type { Command } from 'commander';
import { loadStoreConfig } from '../../config/loader.ts';
import { requireSecrets } from '../../config/secret-sources.ts';
import { Secret } from '../../config/secret.ts';
import { createLogger } from '../../telemetry/logger.ts';
import type { CliContext } from '../context.ts';
import { addStoreOptions, loadSettings, overrideEnvironment, type SettingOptions } from '../settings.ts';
import type { ApiClient } from './client.ts';
import { connectRemoteApi } from './remote.ts';

export interface ApiOptions extends SettingOptions {
  /** Address of a running server; without it the database is used directly. */
  readonly server?: string;
  /** Its token may be sent in the clear. */
  readonly plainHttp?: boolean;
  readonly json?: boolean;
}

/** Adds `--server`, `--database`, `--clusters` and `--json`. */
export function addApiOptions(command: Command): Command {
  command
    .option('--server <url>', 'ask a running server instead of the database (API_TOKEN is sent)')
    .option('--plain-http', 'send the token to another machine without HTTPS, too');
  return addStoreOptions(command).option('--json', 'print JSON');
}

/** What a command does through the API, beyond reading the store. */
interface ApiRequirements {
  /** Proxmox: without a server the work is done by this process, unless a server on the same database is at it already. */
  readonly runsJobs?: boolean;
  /** Nothing is to be begun: it only decides what is. */
  readonly needsClusters?: boolean;
}

/** Opens the API for one command: of a running server, or on the database itself. */
export async function withApi<T>(
  options: ApiOptions,
  surroundings: CliContext & ApiRequirements,
  work: (api: ApiClient) => Promise<T>,
): Promise<T> {
  const api = await openApi(options, surroundings);
  try {
    return await work(api);
  } finally {
    await api.close();
  }
}

function openApi(options: ApiOptions, surroundings: CliContext & ApiRequirements): Promise<ApiClient> {
  if (options.server !== undefined) {
    const token = requireSecrets(surroundings)['API_TOKEN']?.trim();
    const apiToken = token ? new Secret(token) : undefined;
    return Promise.resolve(
      connectRemoteApi({
        url: options.server,
        apiToken,
        plainHttp: options.plainHttp,
        signal: surroundings.signal,
      }),
    );
  }
  const { runsJobs, needsClusters } = surroundings;
  return runsJobs || needsClusters
    ? openApplicationApi(options, surroundings)
    : openStoreOnlyApi(options, surroundings);
}

/** Only the store: neither clusters nor credentials are needed. */
async function openStoreOnlyApi(options: ApiOptions, surroundings: CliContext): Promise<ApiClient> {
  const environment = overrideEnvironment(surroundings.environment, options);
  const { databaseUrl, webhookAllow, secretKeys } = loadStoreConfig({
    environment,
    folder: surroundings.folder,
  });
  const { openStore } = await import('../../store/store.ts');
  const { createLocalApi } = await import('./local.ts');
  const { createTokenService } = await import('../../access/token-service.ts');
  const { createAddressRule } = await import('../../lib/address-rule.ts');
  const { createWebhookTransport } = await import('../../webhooks/transport.ts');
  const { createWebhookService } = await import('../../webhooks/service.ts');
  const store = await openStore({
    url: databaseUrl,
    folder: surroundings.folder,
    mustExist: true,
    secretKeys: secretKeys.map((key) => key.reveal()),
  });
  const { clock } = surroundings;
  const send = createWebhookTransport(createAddressRule(webhookAllow));
  const services = {
    webhooks: createWebhookService({ store, clock, send }),
    tokens: createTokenService({ store, clock }),
  };
  return createLocalApi({ store, services, clock, close: () => store.close() });
}

/**
 * A composed hub that listens nowhere and asks for nothing by itself; where the command needs work to be done, it takes
 * up what is queued. Warnings and errors go to the error output.
 */
async function openApplicationApi(
  options: ApiOptions,
  surroundings: CliContext & ApiRequirements,
): Promise<ApiClient> {
  const settings = loadSettings(surroundings, options);
  const config = {
    ...settings,
    // For one answer no standby is watched.
    databaseReadUrl: undefined,
    replicateAtStart: false,
    scanInterval: 0,
    replicationInterval: 0,
  };
  const logger = createLogger({ level: 'warn', format: settings.log.format, output: surroundings.stderr });
  const { createTemplateHub } = await import('../../app/main.ts');
  const { createLocalApi } = await import('./local.ts');
  const { clock, random, folder } = surroundings;
  const hub = await createTemplateHub({ config, logger, folder, clock, random });
  if (surroundings.runsJobs) await hub.replicator?.start();
  return createLocalApi({ store: hub.store, services: hub.services, clock, close: () => hub.stop() });
}
