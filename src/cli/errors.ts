import { constants } from 'node:os';
import { HubError } from '../lib/hub-error.ts';

export const exitCodes = { done: 0, failed: 1, usage: 2 } as const;

/** Thrown when a signal interrupts a command. */
export class InterruptedError extends HubError {
  readonly signal: 'SIGINT' | 'SIGTERM' | 'SIGHUP';

  constructor(signal: 'SIGINT' | 'SIGTERM' | 'SIGHUP') {
    super('INTERRUPTED', `Interrupted by ${signal === 'SIGINT' ? 'Ctrl-C' : signal}.`);
    this.signal = signal;
  }
}

/** Returns the conventional shell exit code for a signal, such as 130 for SIGINT. */
export function signalExitCode({ signal }: InterruptedError): number {
  return 128 + constants.signals[signal];
}

/** An expected command failure, printed without a stack trace. */
export class CommandFailed extends HubError {
  /** The path of the input that a mutation has rejected, such as `['input', 'vmid']`. */
  declare readonly field?: readonly string[] | null;
}

/** Thrown when the command-line arguments are invalid. */
export class UsageError extends HubError {
  constructor(message: string) {
    super('USAGE', message);
  }
}

/** Creates the "no clusters configured" error. The usual cause is a wrong working directory. */
export function noClustersError(...alternatives: string[]): CommandFailed {
  const lines = [
    'No clusters are configured.',
    'Run "template-hub init" to connect one, or set CLUSTERS_FILE.',
    ...alternatives,
  ];
  return new CommandFailed('NO_CLUSTERS', lines.join('\n'));
}
