import { basename } from 'node:path';
import type { Environment } from '../config/environment.ts';
import type { ReaderOfHints } from '../telemetry/own-command.ts';
import { listenToSignals } from './process-signals.ts';
import { systemClock, type Clock, type Random } from '../lib/clock.ts';

/** A text stream that may be a terminal. */
export interface TextOutput extends NodeJS.WritableStream, ReaderOfHints {
  readonly isTTY?: boolean;
  readonly columns?: number;
  readonly rows?: number;
}

/** A text stream that a person may be typing into. */
export interface TextInput extends NodeJS.ReadableStream {
  readonly isTTY?: boolean;
}

/** What a command has from outside. */
export interface Surroundings {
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
export function takeSurroundings(): Surroundings {
  const ownCommand = findOwnCommand(process.argv[1] ?? '');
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
export function findOwnCommand(script: string): string {
  const name = basename(script);
  return name === 'hub' || name === 'template-hub' ? name : 'npm run -s hub --';
}

/** Resolves when the process is asked to end. */
export function waitForEnd(signal: AbortSignal): Promise<void> {
  if (signal.aborted) return Promise.resolve();
  return new Promise((resolve) => signal.addEventListener('abort', () => resolve(), { once: true }));
}
