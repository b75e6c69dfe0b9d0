import { unwatchFile, watchFile } from 'node:fs';
import { open as openFile, writeFile } from 'node:fs/promises';
import { resolve } from 'node:path';
import type { Command } from 'commander';
import type { TemplateHub } from '../../app/main.ts';
import type { Config, ServerTlsConfig } from '../../config/config.ts';
import { rereadServerTls } from '../../config/server-tls.ts';
import { defaultServerPort } from '../../domain/defaults.ts';
import { computeBackoff } from '../../lib/backoff.ts';
import { sleepUnlessAborted } from '../../lib/clock.ts';
import { describeError, HubError } from '../../lib/hub-error.ts';
import { isShutdown } from '../../lib/shutdown.ts';
import type { StartupServer } from '../../server/startup-server.ts';
import { explainStoreError } from '../../store/errors.ts';
import { createLogger, type Logger } from '../../telemetry/logger.ts';
import { adviseOnAccess } from '../access.ts';
import { waitForAbort, type CliContext } from '../context.ts';
import { noClustersError } from '../errors.ts';
import { formatExamples } from '../help.ts';
import { writeJson } from '../output/writer.ts';
import { addStoreOptions, loadSettings, type SettingOptions } from '../settings.ts';

export function registerServe(command: Command, context: CliContext): void {
  command
    .option('--offline', 'serve stored data without contacting Proxmox')
    .option('--host <address>', 'listen address (default: HOST or 127.0.0.1)')
    .option(
      '--port <number>',
      `port to listen on, or 0 for any free port (default: PORT or ${defaultServerPort})`,
    )
    .option('--log-level <level>', 'log level (default: LOG_LEVEL or info)')
    .option('--json', 'log as JSON and print {"url": …} when listening')
    .addHelpText('after', formatExamples('serve', 'serve --port 8081 --log-level debug'));
  addStoreOptions(command).action((options: SettingOptions) => serve(options, context));
}

async function serve(options: SettingOptions, context: CliContext): Promise<void> {
  const config = loadSettings(context, options);
  if (config.clusters.length === 0 && !config.offline)
    throw noClustersError(
      'To try Template Hub without Proxmox, run: template-hub demo',
      'To serve stored data, run: template-hub serve --offline',
    );
  const format = options.json ? 'json' : config.log.format;
  const { clock, random, folder, createClient } = context;
  const explain = (error: unknown) => explainStoreError({ url: config.databaseUrl, folder }, error);
  const logger = createLogger({ level: config.log.level, format, output: context.stdout, explain });
  const { createTemplateHub } = await import('../../app/main.ts');
  const { signal } = context;
  const open = (settings: Config) =>
    createTemplateHub({ config: settings, logger, folder, clock, random, signal, createClient });
  const hub = await openWithRetry({ config, logger, clock, random, signal, open });
  try {
    if (!hub) return;
    const { url } = await hub.start();
    if (options.json) writeJson(context.stdout, { url });
    logger.info({ url, graphql: `${url}/graphql`, offline: config.offline }, 'Template Hub is listening');
    const running = { hub, logger, context };
    context.onHangUp?.(() => void reloadAndAnswer(running, options));
    // Until now, SIGHUP would have stopped the server, so the package's `reload` script waits for this file.
    const runtime =
      context.environment['SERVICE_ENVIRONMENT_FILE'] && context.environment['RUNTIME_DIRECTORY'];
    if (runtime) await writeFile(resolve(runtime, 'ready'), '');
    if (config.certificate) signal.addEventListener('abort', watchCertificate(running, config.certificate));
    await waitForAbort(signal);
    logger.info('Template Hub is shutting down');
  } finally {
    await hub?.stop();
  }
}

interface RunningServer {
  readonly hub: TemplateHub;
  readonly logger: Logger;
  readonly context: CliContext;
}

function describeFailure(error: unknown, { environment }: CliContext): string {
  return [describeError(error), ...adviseOnAccess(error, environment)].join('\n');
}

/** Interval between checks for changes to the server's TLS certificate files. */
const filePollIntervalMs = 5000;

/** Loads a renewed certificate, but not the clusters file, whose edits may be unfinished. Returns a function that stops. */
function watchCertificate({ hub, logger, context }: RunningServer, certificate: ServerTlsConfig): () => void {
  const { files } = certificate;
  const changed = () => {
    try {
      for (const change of hub.useCertificate(rereadServerTls(certificate)))
        logger.info({ change }, 'Configuration changed');
    } catch (error) {
      logger.warn(
        { reason: describeFailure(error, context) },
        'Failed to reload the certificate; keeping the previous one',
      );
    }
  };
  for (const file of files) watchFile(file, { interval: filePollIntervalMs, persistent: false }, changed);
  return () => {
    for (const file of files) unwatchFile(file, changed);
  };
}

/** Reloads, and writes the result to the file in which the package's `reload` script waits for it, if there is one. */
async function reloadAndAnswer(server: RunningServer, options: SettingOptions): Promise<void> {
  const { folder, environment } = server.context;
  const path = resolve(folder, environment['RUNTIME_DIRECTORY'] ?? '.', 'template-hub.reload');
  // Opened first, because a later request must not get this result.
  const file = await openFile(path, 'r+').catch(() => undefined);
  const result = (await reload(server, options)) ? 'reloaded' : 'failed';
  const warn = (err: unknown) => server.logger.warn({ err }, 'Failed to report the result of the reload');
  await file?.writeFile(result).catch(warn);
  await file?.close().catch(warn);
}

/** Reloads the clusters file and certificates. If either is invalid, keeps the current ones and returns false. */
async function reload({ hub, logger, context }: RunningServer, options: SettingOptions): Promise<boolean> {
  try {
    const changes = await hub.reload(() => {
      const config = loadSettings(context, options);
      if (config.clusters.length === 0 && !config.offline) throw noClustersError();
      for (const warning of config.warnings) logger.warn(warning);
      return config;
    });
    for (const change of changes) logger.info({ change }, 'Configuration changed');
    logger.info({ changes: changes.length }, 'Configuration reloaded');
    return true;
  } catch (error) {
    if (isShutdown(error)) return false;
    logger.warn(
      { reason: describeFailure(error, context) },
      'Failed to reload the configuration; keeping the previous one',
    );
    return false;
  }
}

export interface OpenWithRetryOptions extends Pick<CliContext, 'clock' | 'random' | 'signal'> {
  readonly config: Config;
  readonly logger: Logger;
  open(config: Config): Promise<TemplateHub>;
}

const backOff = { firstMs: 1000, maxMs: 10_000 };

/**
 * Opens the application, retrying while the database is unreachable. During the retries, a temporary server
 * responds to `/livez` and `/readyz`. Returns undefined if `signal` aborts.
 */
async function openWithRetry(options: OpenWithRetryOptions): Promise<TemplateHub | undefined> {
  const { config, logger, clock, random, signal, open } = options;
  let startupServer: StartupServer | undefined;
  let lastReason = '';
  try {
    for (let failures = 1; !signal.aborted; failures += 1) {
      try {
        return await open({ ...config, port: startupServer?.port ?? config.port });
      } catch (error) {
        if (signal.aborted) break;
        if (!isDatabaseUnreachable(error)) throw error;
        // Imported lazily because most commands do not need the server.
        const { openStartupServer } = await import('../../server/startup-server.ts');
        startupServer ??= await openStartupServer(config);
        const reason = error.message.replaceAll('\n', ' ');
        if (reason !== lastReason)
          logger.warn({ port: startupServer.port }, `${reason} Waiting for the database.`);
        lastReason = reason;
      }
      await sleepUnlessAborted(clock, computeBackoff(failures, backOff, random), signal);
    }
    return undefined;
  } finally {
    await startupServer?.close();
  }
}

/** Returns whether an error means the database is unreachable. No other startup error is retried. */
function isDatabaseUnreachable(error: unknown): error is HubError {
  return error instanceof HubError && error.code === 'DATABASE_UNREACHABLE';
}
