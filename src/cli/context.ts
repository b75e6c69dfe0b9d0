import { constants } from 'node:os';
import { Writable, type Readable } from 'node:stream';
import { inspect } from 'node:util';
import type { TemplateHubOptions } from '../app/main.ts';
import type { Environment } from '../config/environment.ts';
import { systemClock, type Clock, type Random } from '../lib/clock.ts';
import { workAsOwnerOf } from '../lib/data-owner.ts';
import { describeError } from '../lib/hub-error.ts';
import { formatForJournal, isJournal } from '../telemetry/journal.ts';
import { toPrintableStack, toSingleLine } from '../telemetry/printable.ts';
import { exitCodes, InterruptedError } from './errors.ts';
import type { ServerOptions } from './server-flags.ts';

/** An output stream that may be a terminal. */
export interface TextOutput extends Writable {
  readonly isTTY?: boolean;
  readonly columns?: number;
  readonly rows?: number;
}

/** An input stream that may be a terminal. */
export interface TextInput extends Readable {
  readonly isTTY?: boolean;
}

/** The environment, streams and clock available to a command. Tests inject replacements. */
export interface CliContext extends Pick<TemplateHubOptions, 'createClient' | 'createPrisma'> {
  readonly environment: Environment;
  /** Base directory for relative paths. */
  readonly folder: string;
  /** The input stream for prompts. Without it, commands cannot prompt the user. */
  readonly stdin?: TextInput;
  readonly stdout: TextOutput;
  readonly stderr: TextOutput;
  readonly clock: Clock;
  readonly random: Random;
  /** An abort signal that fires with an `InterruptedError` when the process is asked to shut down. */
  readonly signal: AbortSignal;
  /** Returns the server that the running command uses, for the commands that it prints. */
  getServerOptions?(): ServerOptions;
  /** Sets the SIGHUP handler. Without a handler, SIGHUP shuts the process down. */
  onHangUp?(listener: () => void): void;
  /** Changes the user of the process, if the command has the process to itself. */
  readonly workAsOwnerOf?: typeof workAsOwnerOf;
}

/** Creates the context for the current process and installs signal handlers. */
export function createProcessContext(): CliContext {
  const failures = selectFailureOutput({ stderr: process.stderr, environment: process.env }, process.argv);
  // Node's own report would have no priority in the journal.
  if (failures !== process.stderr)
    process.on('uncaughtException', (error) => exitWith(exitCodes.failed, describeCrash(error), failures));
  return {
    environment: process.env,
    folder: process.cwd(),
    stdin: process.stdin,
    stdout: process.stdout,
    stderr: process.stderr,
    clock: systemClock,
    random: Math.random,
    workAsOwnerOf,
    ...listenToSignals(failures),
  };
}

/** Returns the stream for failures. It is stderr, with the priority of an error in the journal unless JSON is wanted. */
export function selectFailureOutput(
  { stderr, environment }: Pick<CliContext, 'stderr' | 'environment'>,
  args: readonly string[],
): TextOutput {
  const wantsJson = args.includes('--json') || environment['LOG_FORMAT']?.trim().toLowerCase() === 'json';
  if (wantsJson || !isJournal(stderr, environment)) return stderr;
  return new Writable({
    write(chunk: Buffer, _encoding, done) {
      stderr.write(formatForJournal(chunk.toString(), 'error'));
      done();
    },
  });
}

/** Returns the stack trace and causes of an error. Lines of its message cannot pass for stack frames. */
function describeCrash(error: unknown): string {
  return toPrintableStack(inspect(error).replace(describeError(error), toSingleLine));
}

export function waitForAbort(signal: AbortSignal): Promise<void> {
  if (signal.aborted) return Promise.resolve();
  return new Promise((resolve) => signal.addEventListener('abort', () => resolve(), { once: true }));
}

const shutdownSignals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/** Time limit for a graceful shutdown. Unfinished Proxmox operations resume on the next start. */
const shutdownTimeoutMs = 9_500;
const shutdownTimedOut = `Shutdown timed out after ${shutdownTimeoutMs / 1000} s; exiting now. Unfinished work resumes on the next start.`;
/** npm forwards the Ctrl-C that the terminal has already sent to this process, so one key press arrives twice. */
const duplicateInterruptMs = 1000;

/**
 * Installs signal handlers. The first shutdown signal starts a graceful shutdown, and a second one exits
 * immediately. SIGUSR1 is ignored because it would open Node's inspector, exposing secrets to every local
 * user.
 */
function listenToSignals(failures: TextOutput): Pick<CliContext, 'signal' | 'onHangUp'> {
  const controller = new AbortController();
  let hangUp: (() => void) | undefined;
  let ignoresInterrupt = false;
  const end = (name: (typeof shutdownSignals)[number]) => {
    const code = 128 + constants.signals[name];
    if (name === 'SIGINT' && ignoresInterrupt) return;
    if (controller.signal.aborted) process.exit(code);
    if (name === 'SIGHUP' && hangUp) {
      hangUp();
      return;
    }
    controller.abort(new InterruptedError(name));
    ignoresInterrupt = name === 'SIGINT';
    setTimeout(() => (ignoresInterrupt = false), duplicateInterruptMs).unref();
    setTimeout(() => exitWith(code, shutdownTimedOut, failures), shutdownTimeoutMs).unref();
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

function exitWith(code: number, message: string, output: TextOutput): never {
  output.write(`${message}\n`);
  process.exit(code);
}
