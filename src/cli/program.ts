import { Command, CommanderError } from 'commander';
import manifest from '../../package.json' with { type: 'json' };
import { describeError, HubError } from '../lib/hub-error.ts';
import { rewriteCommandHints } from '../telemetry/command-hints.ts';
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
import { registerFamily } from './commands/families.ts';
import { registerImport } from './commands/legacy-import.ts';
import { registerLink } from './commands/links.ts';
import { registerMigrate } from './commands/migrate.ts';
import { registerReplicate } from './commands/replication/command.ts';
import { registerServe } from './commands/serve.ts';
import { registerServers } from './commands/servers.ts';
import { registerStats } from './commands/stats.ts';
import { registerTemplate } from './commands/templates.ts';
import { registerToken } from './commands/tokens.ts';
import { registerWebhook } from './commands/webhooks.ts';
import type { CliContext } from './context.ts';
import { CommandFailed, signalExitCode, exitCodes, InterruptedError, UsageError } from './errors.ts';
import { flush, writeJson, writeLine, writeText } from './output/writer.ts';

/** Runs one command line and gives its exit code. Faults are told on the error output, as JSON where `--json` is given. */
export async function runCli(words: readonly string[], surroundings: CliContext): Promise<number> {
  const program = createProgram(surroundings);
  try {
    await program.parseAsync(words, { from: 'user' });
    return exitCodes.done;
  } catch (error) {
    if (error instanceof CommanderError) {
      if (error.code === 'commander.unknownCommand') suggestGroup(program, words, surroundings);
      return error.exitCode === 0 ? exitCodes.done : exitCodes.usage;
    }
    const told = toHubError(error, surroundings);
    printError(told, words.includes('--json'), surroundings);
    const { reason }: { reason: unknown } = surroundings.signal;
    if (told.code === 'INTERRUPTED' && reason instanceof InterruptedError) return signalExitCode(reason);
    return told instanceof UsageError ? exitCodes.usage : exitCodes.failed;
  } finally {
    await flush(surroundings.stdout);
    await flush(surroundings.stderr);
  }
}

/** Of a command that is there, but within a group: how it is called. */
function suggestGroup(program: Command, words: readonly string[], { stderr }: CliContext): void {
  const found = program.commands.flatMap((group) =>
    group.commands
      .filter((command) => words.includes(command.name()))
      .map((command) => `${program.name()} ${group.name()} ${command.name()}`),
  );
  if (found.length > 0) writeLine(stderr, `There is: ${found.join(', ')}`);
}

/** Every error as one that says what to do. What was not foreseen is a fault of the program. */
function toHubError(error: unknown, { environment, signal }: CliContext): HubError {
  if (error instanceof HubError) return error;
  const { reason }: { reason: unknown } = signal;
  if (reason instanceof InterruptedError) return reason;
  const refusal = explainSystemError(error);
  if (refusal) return refusal;
  const where = environment['LOG_LEVEL'] === 'debug' && error instanceof Error ? error.stack : undefined;
  const advice = where ?? 'Please report it, with what LOG_LEVEL=debug in the environment adds here.';
  const message = `A fault of Template Hub itself: ${describeError(error)}\n${advice}`;
  return new CommandFailed('UNEXPECTED', message, { cause: error });
}

/** What the system refuses for reasons that the caller can mend. */
function explainSystemError(error: unknown): CommandFailed | undefined {
  if (!(error instanceof Error) || !('code' in error) || typeof error.code !== 'string') return undefined;
  const { code, message } = error;
  const isPort = 'syscall' in error && error.syscall === 'listen';
  const advice = (isPort ? listenErrorHints : fileErrorHints).get(code);
  if (advice === undefined) return undefined;
  return new CommandFailed(code, `${message}\n${advice}`, { cause: error });
}

/** Why a server cannot listen. */
const listenErrorHints = new Map([
  ['EADDRINUSE', 'Another program has the port: end it, or choose another port with --port.'],
  ['EACCES', 'This user has no right to the port: choose one from 1024 on with --port.'],
  ['EADDRNOTAVAIL', 'This machine does not have the address: choose another with --host.'],
]);

/** Faults of files that commands read and write. */
const fileErrorHints = new Map([
  ['ENOENT', 'There is no such file: check the path.'],
  ['EACCES', 'This user has no right to it: choose another path, or have the right given.'],
  ['EPERM', 'This user has no right to it: choose another path, or have the right given.'],
  ['EROFS', 'The file system can only be read: choose another path.'],
  ['EISDIR', 'It is a folder where a file is needed: check the path.'],
  ['ENOTDIR', 'A part of the path is no folder: check the path.'],
  ['EEXIST', 'There is a file where a folder is needed: check the path.'],
  ['ENOSPC', 'No space is left: make room, or choose another path.'],
]);

function printError({ code, message }: HubError, asJson: boolean, { stderr }: CliContext): void {
  if (asJson) writeJson(stderr, { error: { code, message: rewriteCommandHints(message, stderr) } });
  else writeText(stderr, message);
}

/** In the order of the help. */
const commands = [
  registerServe,
  registerDemo,
  registerSimulator,
  registerMigrate,
  registerImport,
  registerScan,
  registerTemplate,
  registerFamily,
  registerStats,
  registerReplicate,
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

/** The whole command line. */
export function createProgram(surroundings: CliContext): Command {
  const program = new Command(surroundings.stdout.ownCommand ?? 'hub')
    .description('Knows where every Proxmox VE template is, and keeps each one where it should be.')
    .version(manifest.version)
    .configureOutput({
      writeOut: (text) => surroundings.stdout.write(rewriteCommandHints(text, surroundings.stdout)),
      writeErr: (text) => surroundings.stderr.write(rewriteCommandHints(text, surroundings.stderr)),
      getOutHelpWidth: () => Math.min(80, surroundings.stdout.columns ?? 80),
      getErrHelpWidth: () => Math.min(80, surroundings.stderr.columns ?? 80),
    })
    .configureHelp({ minWidthToWrap: 30 })
    .showHelpAfterError('(add --help for help)')
    .exitOverride();
  for (const register of commands) register(program, surroundings);
  return program;
}
