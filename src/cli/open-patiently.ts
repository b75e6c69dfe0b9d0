import type { Config } from '../config/config.ts';
import { HubError } from '../lib/hub-error.ts';
import type { Logger } from '../telemetry/logger.ts';
import type { TemplateHub } from '../app/main.ts';
import type { WaitingServer } from '../server/waiting-server.ts';
import { computePause } from '../lib/back-off.ts';
import type { Surroundings } from './surroundings.ts';

/** What opening a hub takes. */
export interface PatientOptions extends Pick<Surroundings, 'clock' | 'random' | 'signal'> {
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
export async function openPatiently(options: PatientOptions): Promise<TemplateHub | undefined> {
  const { config, logger, clock, random, signal, open } = options;
  let waiting: WaitingServer | undefined;
  let told = '';
  try {
    for (let failures = 1; !signal.aborted; failures += 1) {
      try {
        return await open({ ...config, port: waiting?.port ?? config.port });
      } catch (error) {
        if (signal.aborted) break;
        if (!isAway(error)) throw error;
        // Loaded here: most commands need nothing of the server.
        const { openWaitingServer } = await import('../server/waiting-server.ts');
        waiting ??= await openWaitingServer(config);
        const reason = error.message.replaceAll('\n', ' ');
        if (reason !== told) logger.warn({ port: waiting.port }, `${reason} The server waits for it.`);
        told = reason;
      }
      await clock.sleep(computePause(failures, backOff, random), signal).catch(ignoreEnd(signal));
    }
    return undefined;
  } finally {
    await waiting?.close();
  }
}

/** Everything else that is wrong with a database does not pass by itself. */
function isAway(error: unknown): error is HubError {
  return error instanceof HubError && error.code === 'DATABASE_UNREACHABLE';
}

function ignoreEnd(signal: AbortSignal): (error: unknown) => void {
  return (error) => {
    if (!signal.aborted) throw error;
  };
}
