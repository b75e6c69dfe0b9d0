import { Command, CommanderError } from 'commander';
import manifest from '../../package.json' with { type: 'json' };
import { describeDataOwner } from '../lib/data-owner.ts';
import { describeError, HubError } from '../lib/hub-error.ts';
import { toSingleLine } from '../telemetry/printable.ts';
import { registerAudit } from './commands/audit.ts';
import { registerClass } from './commands/classes/command.ts';
import { registerCluster } from './commands/clusters/command.ts';
import { registerScan } from './commands/clusters/scan.ts';
import { registerCompletion } from './commands/completion.ts';
import { registerConfig } from './commands/config.ts';
import { registerBackup, registerRestore } from './commands/database/backup.ts';
import { registerDb } from './commands/database/copy.ts';
import { registerSecret } from './commands/database/secret.ts';
import { registerDemo } from './commands/demo/command.ts';
import { registerSimulator } from './commands/demo/simulator.ts';
import { registerDoctor } from './commands/doctor.ts';
import { registerFamily } from './commands/families/command.ts';
import { registerInit } from './commands/init/command.ts';
import { registerImport } from './commands/legacy-import.ts';
import { registerLink } from './commands/links.ts';
import { registerMigrate } from './commands/migrate.ts';
import { registerProblem } from './commands/problems.ts';
import { registerRemoval } from './commands/removals.ts';
import { registerReplicate } from './commands/replication/command.ts';
import { registerServe } from './commands/serve.ts';
import { registerServers } from './commands/servers.ts';
import { registerStats } from './commands/stats.ts';
import { registerStatus } from './commands/status.ts';
import { registerTemplate } from './commands/templates.ts';
import { registerToken } from './commands/tokens.ts';
import { registerWebhook } from './commands/webhooks.ts';
import type { CliContext } from './context.ts';
import { CommandFailed, signalExitCode, exitCodes, InterruptedError, UsageError } from './errors.ts';
import { commandLine } from './output/text.ts';
import { flush, writeJson, writeLine, writeText } from './output/writer.ts';
import { enterDataDirectory, type SettingOptions } from './settings.ts';

/** Runs a command and returns its exit code. Errors are printed to stderr, as JSON if `--json` is set. */
export async function runCli(args: readonly string[], context: CliContext): Promise<number> {
  const program = createProgram(context);
  try {
    await program.parseAsync(args, { from: 'user' });
    return exitCodes.done;
  } catch (error) {
    if (error instanceof CommanderError) {
      if (error.code === 'commander.unknownCommand') suggestGroup(program, args, context);
      return error.exitCode === 0 ? exitCodes.done : exitCodes.usage;
    }
    const hubError = toHubError(error, context);
    printError(hubError, args.includes('--json'), context);
    // Ctrl-C in a prompt throws without aborting the signal.
    const reason: unknown = context.signal.reason ?? hubError;
    if (hubError.code === 'INTERRUPTED' && reason instanceof InterruptedError) return signalExitCode(reason);
    return hubError instanceof UsageError ? exitCodes.usage : exitCodes.failed;
  } finally {
    await flush(context.stdout);
    await flush(context.stderr);
  }
}

/** Suggests the full command if a subcommand was typed without its parent. */
function suggestGroup(program: Command, args: readonly string[], { stderr }: CliContext): void {
  const found = program.commands.flatMap((group) =>
    group.commands
      .filter((command) => args.includes(command.name()))
      .map((command) => `${program.name()} ${group.name()} ${command.name()}`),
  );
  if (found.length > 0) writeLine(stderr, `Try: ${found.join(', ')}`);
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
  const advice = (isPort ? listenErrorHints : fileErrorHints).get(code);
  if (advice === undefined) return undefined;
  return new CommandFailed(code, `${message}\n${advice}`, { cause: error });
}

const listenErrorHints = new Map([
  ['EADDRINUSE', 'The port is in use. Stop the other process or choose another port with --port.'],
  ['EACCES', 'Permission denied for this port. Choose 1024 or higher with --port.'],
  ['EADDRNOTAVAIL', 'The address is not available on this host. Choose another with --host.'],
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

function printError(
  { code, message: reason, command, commands: fix = [] }: HubError,
  asJson: boolean,
  { stderr, environment }: CliContext,
): void {
  const cause = command ? `${reason.replace(/\.$/, '')}. See: ${command}` : reason;
  const isDenied = environment['SERVICE_ENVIRONMENT_FILE'] && reason.includes('permission denied');
  const advice = isDenied && process.getuid?.() ? ['Run the command as root or with sudo.'] : [];
  const owner = /permission denied/i.test(reason) ? describeDataOwner() : undefined;
  if (owner) advice.push(owner);
  const message = [cause, ...advice].join('\n');
  const remedy = fix.length > 0 ? { commands: fix } : undefined;
  if (asJson) return writeJson(stderr, { error: { code, message, ...remedy } });
  writeText(stderr, remedy ? `${cause}\nRun on a Proxmox node:` : message);
  for (const line of fix) writeLine(stderr, commandLine(line));
}

/** Commands, in the order shown by `--help`. */
const commands = [
  registerInit,
  registerServe,
  registerDemo,
  registerSimulator,
  registerMigrate,
  registerImport,
  registerScan,
  registerStatus,
  registerProblem,
  registerTemplate,
  registerFamily,
  registerStats,
  registerReplicate,
  registerRemoval,
  registerLink,
  registerClass,
  registerCluster,
  registerServers,
  registerWebhook,
  registerToken,
  registerSecret,
  registerAudit,
  registerBackup,
  registerRestore,
  registerDb,
  registerDoctor,
  registerConfig,
  registerCompletion,
];

/** Creates the Commander program with all commands registered. */
export function createProgram(context: CliContext): Command {
  const program = new Command('template-hub')
    .description('Track Proxmox VE templates and replicate them across nodes and clusters.')
    .version(manifest.version)
    .configureOutput({
      writeOut: (text) => context.stdout.write(text),
      writeErr: (text) => context.stderr.write(text),
      getOutHelpWidth: () => Math.min(80, context.stdout.columns ?? 80),
      getErrHelpWidth: () => Math.min(80, context.stderr.columns ?? 80),
    })
    .configureHelp({ minWidthToWrap: 30 })
    .showHelpAfterError('(run with --help for usage)')
    .exitOverride()
    .hook('preAction', (_program, command) => {
      const options = command.opts<SettingOptions & { server?: string }>();
      const usesDatabase =
        command.name() === 'init' || command.options.some(({ long }) => long === '--database');
      if (usesDatabase && options.server === undefined) enterDataDirectory(context, options);
    });
  for (const register of commands) register(program, context);
  return program;
}
