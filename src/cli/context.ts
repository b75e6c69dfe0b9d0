import { constants } from 'node:os';
import { basename } from 'node:path';
import type { Environment } from '../config/environment.ts';
import { systemClock, type Clock, type Random } from '../lib/clock.ts';
import type { CommandHintOptions } from '../telemetry/command-hints.ts';
import { InterruptedError } from './errors.ts';

/** A text stream that may be a terminal. */
export interface TextOutput extends NodeJS.WritableStream, CommandHintOptions {
  readonly isTTY?: boolean;
  readonly columns?: number;
  readonly rows?: number;
}

/** A text stream that a person may be typing into. */
export interface TextInput extends NodeJS.ReadableStream {
  readonly isTTY?: boolean;
}

/** What a command has from outside. */
export interface CliContext {
  readonly environment: Environment;
  /** Folder that relative paths count from. */
  readonly folder: string;
  /** Without one nobody can be asked. */
  readonly stdin?: TextInput;
  readonly stdout: TextOutput;
  readonly stderr: TextOutput;
  readonly clock: Clock;
  readonly random: Random;
  /** Aborted when the process is asked to end, with an `InterruptedError` as its reason. */
  readonly signal: AbortSignal;
  /** Says what SIGHUP means from now on; until then it ends the process. */
  onHangUp?(listener: () => void): void;
}

/** Those of this process. */
export function createProcessContext(): CliContext {
  const ownCommand = detectCommandName(process.argv[1] ?? '');
  return {
    environment: process.env,
    folder: process.cwd(),
    stdin: process.stdin,
    stdout: Object.assign(process.stdout, { ownCommand }),
    stderr: Object.assign(process.stderr, { ownCommand }),
    clock: systemClock,
    random: Math.random,
    ...listenToSignals(),
  };
}

/** Returns the command to show in hints, given the path of the script or link that was started. */
export function detectCommandName(script: string): string {
  const name = basename(script);
  return name === 'hub' || name === 'template-hub' ? name : 'npm run -s hub --';
}

/** Resolves when the process is asked to end. */
export function waitForAbort(signal: AbortSignal): Promise<void> {
  if (signal.aborted) return Promise.resolve();
  return new Promise((resolve) => signal.addEventListener('abort', () => resolve(), { once: true }));
}

/** What asks a process to end. A closed terminal does as well, unless somebody listens for it. */
const shutdownSignals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/** An orderly end takes no longer, milliseconds; what is left in Proxmox is adopted at the next start. */
const shutdownTimeoutMs = 9_500;

/** How other processes speak to this one. */
export interface ProcessSignals {
  /** Aborted when the process is asked to end, with an `InterruptedError` as its reason. */
  readonly signal: AbortSignal;
  /** From now on SIGHUP means this, and not the end. */
  onHangUp(listener: () => void): void;
}

/**
 * The first signal asks for an orderly end, any further one ends at once. SIGUSR1 does nothing: Node would open its
 * inspector, through which everyone on this machine could read what the process knows.
 */
function listenToSignals(): ProcessSignals {
  const controller = new AbortController();
  let hangUp: (() => void) | undefined;
  const end = (name: (typeof shutdownSignals)[number]) => {
    const code = 128 + constants.signals[name];
    if (controller.signal.aborted) process.exit(code);
    if (name === 'SIGHUP' && hangUp) return hangUp();
    controller.abort(new InterruptedError(name));
    setTimeout(() => forceExit(code), shutdownTimeoutMs).unref();
  };
  for (const name of shutdownSignals) process.on(name, end);
  process.on('SIGUSR1', () => {});
  return {
    signal: controller.signal,
    onHangUp: (listener) => {
      hangUp = listener;
    },
  };
}

function forceExit(code: number): never {
  process.stderr.write(
    `Not everything ended within ${shutdownTimeoutMs / 1000} s; the process ends now. The next start goes on from here.\n`,
  );
  process.exit(code);
}
