/** The last part of the setup in the Debian package: configures and starts the systemd service. */
import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { appendFileSync, chmodSync, existsSync, realpathSync } from 'node:fs';
import { get as getHttp } from 'node:http';
import { get as getHttps } from 'node:https';
import { dirname, resolve } from 'node:path';
import { parseEnv, promisify } from 'node:util';
import type { Config } from '../../../config/config.ts';
import { isLoopback } from '../../../config/environment.ts';
import { replaceFile } from '../../../config/file-editor.ts';
import { formatServerUrl } from '../../../config/server-url.ts';
import { readEnvironmentFile } from '../../../config/text-file.ts';
import { withAccessTo } from '../../../lib/data-owner.ts';
import { copyOwnership } from '../../../lib/file-permissions.ts';
import { describeError } from '../../../lib/hub-error.ts';
import { readyPath } from '../../../server/paths.ts';
import { CommandFailed, UsageError } from '../../errors.ts';
import { writeBlocks } from '../../output/writer.ts';
import { loadSettings } from '../../settings.ts';
import { printWarnings, promptChoice, type SetupContext } from './prompts.ts';

export interface Service {
  readonly clustersFile: string;
  readonly environmentFile: string;
  /** Runs `systemctl <command>` on the unit and rejects if it fails. Undefined if systemd is not running. */
  readonly systemctl: ((command: string) => Promise<unknown>) | undefined;
}

/** Root writes the configuration, and the service reads it through its group. */
const sharedFileMode = 0o640;
const startTimeoutMs = 60_000;

/**
 * Returns the packaged service if it reads `clustersFile`.
 *
 * @throws {UsageError} If the user is not root, or `--network` was passed and there is no such service.
 */
export function findService(context: SetupContext, clustersFile: string): Service | undefined {
  const environmentFile = context.environment['SERVICE_ENVIRONMENT_FILE'];
  if (environmentFile) {
    const file = readVariables(environmentFile)['CLUSTERS_FILE'] || 'clusters.yaml';
    if (resolve(dirname(environmentFile), file) === clustersFile) {
      if (process.getuid?.() !== 0)
        throw new UsageError('Only root can configure the service. Run: sudo template-hub init');
      const systemctl = (command: string) =>
        withAccessTo(environmentFile, () => promisify(execFile)('systemctl', [command, 'template-hub']));
      const hasSystemd = existsSync('/run/systemd/system');
      return { clustersFile, environmentFile, systemctl: hasSystemd ? systemctl : undefined };
    }
  }
  if (!context.options.network) return undefined;
  throw new UsageError('--network applies only to the packaged service. Set HOST and API_TOKEN instead.');
}

/**
 * Lets the service read its configuration, enables authentication, offers network access, restarts the service and prints its address.
 *
 * @throws {CommandFailed} `SERVICE_FAILED` if the service does not start. The configuration is kept.
 */
export async function startService(context: SetupContext, service: Service): Promise<void> {
  const { clustersFile, environmentFile, systemctl } = service;
  withAccessTo(environmentFile, () => {
    appendFileSync(environmentFile, '', { mode: sharedFileMode });
    for (const file of [clustersFile, environmentFile]) {
      copyOwnership(realpathSync(file), dirname(environmentFile));
      chmodSync(file, sharedFileMode);
    }
  });
  // The service does not inherit the variables of this process.
  const environment = { ...readVariables(environmentFile), CLUSTERS_FILE: clustersFile };
  const saved = loadSettings({ ...context, environment }, { offline: true });
  const opensNetwork = isLoopback(saved.host) && (await offerNetworkAccess(context, saved));
  const config = opensNetwork ? { ...saved, host: '0.0.0.0' } : saved;
  // Without authentication, every local user could read the inventory, and only root could use the dashboard.
  if (!saved.apiToken) {
    const token = randomBytes(32).toString('hex');
    saveVariable(environmentFile, 'API_TOKEN', token);
    writeBlocks(context, [
      '',
      `Administrator token (shown once; saved in ${environmentFile}):`,
      `  ${token}`,
    ]);
  } else writeBlocks(context, ['', `Sign in with the API_TOKEN that ${environmentFile} already sets.`]);
  writeBlocks(context, [
    'Scripts that call the API need it too, even on this machine, in the header',
    '"Authorization: Bearer <token>".',
  ]);
  if (opensNetwork) saveVariable(environmentFile, 'HOST', config.host);
  if (systemctl) await restart(context, systemctl, config);
  else
    writeBlocks(context, [
      'systemd is not running. Start the server with:',
      '  runuser -u template-hub -- template-hub serve',
    ]);
  writeBlocks(context, ['', `Dashboard: ${config.publicUrl ?? formatServerUrl(config)}`]);
  if (!isLoopback(config.host) && !config.certificate && !config.publicUrl?.startsWith('https:'))
    printWarnings(context, [
      `This is unencrypted HTTP: others on the network can intercept tokens. For HTTPS, set TLS_CERT_FILE and TLS_KEY_FILE in ${environmentFile} and restart the service.`,
    ]);
}

async function offerNetworkAccess(context: SetupContext, { certificate }: Config): Promise<boolean> {
  return (
    context.options.network ??
    promptChoice(context, 'Allow access to the dashboard from the network?', [
      [false, 'No, only from this machine'],
      [true, `Yes, over ${certificate ? 'HTTPS' : 'unencrypted HTTP'}`],
    ])
  );
}

function saveVariable(file: string, name: string, value: string): void {
  const kept = readEnvironmentFile(file)
    .split('\n')
    .filter((line) => !line.trimStart().startsWith(`${name}=`));
  replaceFile(file, `${kept.join('\n').trimEnd()}\n${name}=${value}\n`.trimStart(), sharedFileMode);
}

async function restart(
  { clock, signal }: SetupContext,
  systemctl: NonNullable<Service['systemctl']>,
  config: Config,
): Promise<void> {
  try {
    await systemctl('enable');
    await systemctl('restart');
    const deadline = clock.now() + startTimeoutMs;
    while (!(await isReady(config))) {
      if (clock.now() > deadline) throw new Error(`no answer on port ${config.port}`);
      await systemctl('is-active');
      await clock.sleep(500, signal);
    }
  } catch (error) {
    signal.throwIfAborted();
    const message = [
      `The configuration is saved, but the service did not start: ${describeError(error).trim()}`,
      'See why with: journalctl -u template-hub -n 30',
      'Then run: systemctl enable template-hub && systemctl restart template-hub',
    ].join('\n');
    throw new CommandFailed('SERVICE_FAILED', message, { cause: error });
  }
}

function isReady(config: Config): Promise<boolean> {
  const get = config.certificate ? getHttps : getHttp;
  // The server must present its configured certificate, which need not name the loopback address.
  const tls = {
    ca: config.certificate?.cert,
    allowPartialTrustChain: true,
    checkServerIdentity: () => undefined,
  };
  const options = { ...tls, agent: false, signal: AbortSignal.timeout(5000) };
  return new Promise((settle) => {
    const url = formatServerUrl(config, () => '127.0.0.1') + readyPath;
    get(url, options, (response) => settle(response.resume().statusCode === 200)).on('error', () =>
      settle(false),
    );
  });
}

function readVariables(file: string): NodeJS.Dict<string> {
  return existsSync(file) ? parseEnv(readEnvironmentFile(file)) : {};
}
