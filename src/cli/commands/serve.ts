import { unwatchFile, watchFile } from 'node:fs';
import type { Command } from 'commander';
import type { TemplateHub } from '../../app/main.ts';
import type { Config } from '../../config/config.ts';
import { computeBackoff } from '../../lib/backoff.ts';
import { describeError, HubError } from '../../lib/hub-error.ts';
import type { StartupServer } from '../../server/startup-server.ts';
import { explainStoreError } from '../../store/errors.ts';
import { createLogger, type Logger } from '../../telemetry/logger.ts';
import { loadTracing } from '../../telemetry/tracing-loader.ts';
import { waitForAbort, type CliContext } from '../context.ts';
import { noClustersError } from '../errors.ts';
import { writeJson } from '../output/writer.ts';
import { addStoreOptions, loadSettings, type SettingOptions } from '../settings.ts';

interface ServeOptions extends SettingOptions {
  readonly json?: boolean;
}

/** `hub serve`: the server, until it is asked to end. */
export function registerServe(program: Command, surroundings: CliContext): void {
  const command = program
    .command('serve')
    .description('serve GraphQL and REST, scan the clusters and replicate what is missing')
    .option('--offline', 'serve the store and never contact Proxmox')
    .option('--host <address>', 'instead of HOST (127.0.0.1)')
    .option('--port <number>', 'instead of PORT (8080); 0 for any free one')
    .option('--log-level <level>', 'instead of LOG_LEVEL (info)')
    .option('--json', 'log JSON, and say {"url": …} first once it listens');
  addStoreOptions(command).action((options: ServeOptions) => serve(options, surroundings));
}

async function serve(options: ServeOptions, surroundings: CliContext): Promise<void> {
  const config = loadSettings(surroundings, options);
  if (config.clusters.length === 0 && !config.offline)
    throw noClustersError('; or serve what the database has: hub serve --offline');
  const format = options.json ? 'json' : config.log.format;
  const { clock, random, folder } = surroundings;
  const explain = (error: unknown) => explainStoreError({ url: config.databaseUrl, folder }, error);
  const logger = createLogger({ level: config.log.level, format, output: surroundings.stdout, explain });
  const { createTemplateHub } = await import('../../app/main.ts');
  const { signal } = surroundings;
  const tracing = await loadTracing(surroundings.environment, logger);
  const open = (given: Config) =>
    createTemplateHub({ config: given, logger, folder, clock, random, tracing, signal });
  const hub = await openWithRetry({ config, logger, clock, random, signal, open });
  try {
    if (!hub) return;
    const { url } = await hub.start();
    if (options.json) writeJson(surroundings.stdout, { url });
    logger.info({ url, graphql: `${url}/graphql`, offline: config.offline }, 'Template Hub listens');
    const readAgain = () => void reload(hub, { logger, load: () => loadSettings(surroundings, options) });
    surroundings.onHangUp?.(readAgain);
    const unwatch = watchFiles(config.certificate?.files ?? [], readAgain);
    signal.addEventListener('abort', unwatch);
    await waitForAbort(signal);
    logger.info('Template Hub ends');
  } finally {
    await hub?.stop();
    await tracing.close();
  }
}

/** How often it is looked whether a certificate was renewed, milliseconds. */
const filePollIntervalMs = 5000;

/** Calls `changed` when one of the files is another; returns what ends that. */
function watchFiles(files: readonly string[], changed: () => void): () => void {
  for (const file of files) watchFile(file, { interval: filePollIntervalMs, persistent: false }, changed);
  return () => {
    for (const file of files) unwatchFile(file, changed);
  };
}

/** Reads the clusters file and the certificates it names again. With a fault in them everything stays as it was. */
async function reload(
  hub: TemplateHub,
  { logger, load }: { logger: Logger; load: () => Config },
): Promise<void> {
  try {
    const config = load();
    if (config.clusters.length === 0 && !config.offline) throw noClustersError();
    for (const warning of config.warnings) logger.warn(warning);
    const changes = await hub.reload(config);
    for (const change of changes) logger.info({ change }, 'Configuration changed');
    logger.info({ changes: changes.length }, 'Configuration read again');
  } catch (error) {
    logger.warn({ reason: describeError(error) }, 'Configuration cannot be read again; the former one stays');
  }
}

/** What opening a hub takes. */
export interface OpenWithRetryOptions extends Pick<CliContext, 'clock' | 'random' | 'signal'> {
  readonly config: Config;
  readonly logger: Logger;
  open(config: Config): Promise<TemplateHub>;
}

/** Between two tries, milliseconds. */
const backOff = { firstMs: 1000, maxMs: 10_000 };

/**
 * Opens a hub, and tries again for as long as its database does not answer; /livez and /readyz are answered meanwhile.
 * Undefined: the process was asked to end first.
 */
async function openWithRetry(options: OpenWithRetryOptions): Promise<TemplateHub | undefined> {
  const { config, logger, clock, random, signal, open } = options;
  let waiting: StartupServer | undefined;
  let told = '';
  try {
    for (let failures = 1; !signal.aborted; failures += 1) {
      try {
        return await open({ ...config, port: waiting?.port ?? config.port });
      } catch (error) {
        if (signal.aborted) break;
        if (!isDatabaseUnreachable(error)) throw error;
        // Loaded here: most commands need nothing of the server.
        const { openStartupServer } = await import('../../server/startup-server.ts');
        waiting ??= await openStartupServer(config);
        const reason = error.message.replaceAll('\n', ' ');
        if (reason !== told) logger.warn({ port: waiting.port }, `${reason} The server waits for it.`);
        told = reason;
      }
      await clock.sleep(computeBackoff(failures, backOff, random), signal).catch(ignoreAbort(signal));
    }
    return undefined;
  } finally {
    await waiting?.close();
  }
}

/** Everything else that is wrong with a database does not pass by itself. */
function isDatabaseUnreachable(error: unknown): error is HubError {
  return error instanceof HubError && error.code === 'DATABASE_UNREACHABLE';
}

function ignoreAbort(signal: AbortSignal): (error: unknown) => void {
  return (error) => {
    if (!signal.aborted) throw error;
  };
}
