import { describeError, HubError } from '../lib/hub-error.ts';
import { toSingleLine } from '../telemetry/printable.ts';
import { adviseOnAccess } from './access.ts';
import type { CliContext } from './context.ts';
import { CommandFailed, signalExitCode, exitCodes, InterruptedError, UsageError } from './errors.ts';
import { findRefusalHint } from './flag-hints.ts';
import { describeCommands } from './output/text.ts';
import { writeBlocks, writeError, writeJson } from './output/writer.ts';

interface Invocation {
  readonly asJson: boolean;
  readonly subcommand: string;
  /** Whether the command accepts `--server` and was run without it. */
  readonly couldUseServer: boolean;
}

/** Prints the error that ended a command to stderr, and returns the exit code. */
export function reportFailure(error: unknown, invocation: Invocation, context: CliContext): number {
  const hubError = toHubError(error, context);
  printError(hubError, invocation, context);
  // Ctrl-C in a prompt throws without aborting the signal.
  const reason: unknown = context.signal.reason ?? hubError;
  if (hubError.code === 'INTERRUPTED' && reason instanceof InterruptedError) return signalExitCode(reason);
  return hubError instanceof UsageError ? exitCodes.usage : exitCodes.failed;
}

/** Converts a thrown value to an actionable error. Unexpected errors are reported as bugs. */
function toHubError(error: unknown, { environment, signal }: CliContext): HubError {
  if (error instanceof HubError) return error;
  const { reason }: { reason: unknown } = signal;
  if (reason instanceof InterruptedError) return reason;
  const systemError = explainSystemError(error);
  if (systemError) return systemError;
  const stack = environment['LOG_LEVEL'] === 'debug' && error instanceof Error ? error.stack : undefined;
  const advice = stack ?? 'Please report this bug. Set LOG_LEVEL=debug to include a stack trace.';
  const message = `Internal error: ${toSingleLine(describeError(error))}\n${advice}`;
  return new CommandFailed('UNEXPECTED', message, { cause: error });
}

/** Adds advice to operating system errors that the user can fix. */
function explainSystemError(error: unknown): CommandFailed | undefined {
  if (!(error instanceof Error) || !('code' in error) || typeof error.code !== 'string') return undefined;
  const { code, message } = error;
  const isPort = 'syscall' in error && error.syscall === 'listen';
  const advice = (isPort ? listenErrorHints : fileErrorHints).get(code) ?? addressErrorHints.get(code);
  if (advice === undefined) return undefined;
  return new CommandFailed(code, `${message}\n${advice}`, { cause: error });
}

const listenErrorHints = new Map([
  ['EADDRINUSE', 'The port is in use. Stop the other process or choose another port with --port.'],
  ['EACCES', 'Permission denied for this port. Choose 1024 or higher with --port.'],
  ['EADDRNOTAVAIL', 'The address is not available on this host. Choose another with --host.'],
]);

const addressErrorHints = new Map([
  ['ERR_SOCKET_BAD_PORT', 'The port is too high. Choose a lower one with --port.'],
  ['ENOTFOUND', 'The host name is unknown. Check it or use an IP address.'],
  ['EAI_AGAIN', 'The host name cannot be resolved. Check it or use an IP address.'],
]);

const fileErrorHints = new Map([
  ['ENOENT', 'File not found. Check the path.'],
  ['EACCES', 'Permission denied. Check the file permissions or choose another path.'],
  ['EPERM', 'Permission denied. Check the file permissions or choose another path.'],
  ['EROFS', 'The file system is read-only. Choose another path.'],
  ['EISDIR', 'Expected a file but found a directory. Check the path.'],
  ['ENOTDIR', 'Part of the path is not a directory. Check the path.'],
  ['EEXIST', 'Expected a directory but found a file. Check the path.'],
  ['ENOSPC', 'The disk is full. Free some space or choose another path.'],
]);

function printError(error: HubError, invocation: Invocation, context: CliContext): void {
  const { asJson, subcommand, couldUseServer } = invocation;
  const { code, message: reason, command, commands: fix = [] } = error;
  const { stderr, environment } = context;
  const cause = command ? `${reason.replace(/\.$/, '')}. See: ${command}` : reason;
  const advice = adviseOnAccess(error, environment);
  const hint = error instanceof CommandFailed && findRefusalHint(subcommand, error);
  if (hint) advice.push(hint);
  if (couldUseServer && (code === 'DATABASE_MISSING' || code === 'NO_CLUSTERS'))
    advice.push(
      'To use a running server or demo, add: --server http://127.0.0.1:8080',
      'To use it for every command, set TEMPLATE_HUB_URL.',
    );
  const message = [cause, ...advice].join('\n');
  const remedy = fix.length > 0 ? { commands: fix } : undefined;
  if (asJson) {
    writeJson(stderr, { error: { code, message, ...remedy } });
    return;
  }
  writeError(context, message);
  writeBlocks({ ...context, stdout: stderr }, describeCommands(fix, ''));
}
