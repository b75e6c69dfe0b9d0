import { Command, CommanderError, Help } from 'commander';
import manifest from '../../package.json' with { type: 'json' };
import { commandGroups } from './commands/index.ts';
import { selectFailureOutput, type CliContext } from './context.ts';
import { exitCodes } from './errors.ts';
import { groupItems, listVisibleCommands } from './help.ts';
import { defaultWidth, flush } from './output/streams.ts';
import type { ServerOptions } from './server-flags.ts';
import type { SettingOptions } from './settings.ts';

/** Runs a command and returns its exit code. Errors are printed to stderr, as JSON if `--json` is set. */
export async function runCli(args: readonly string[], baseContext: CliContext): Promise<number> {
  let options: ServerOptions = {};
  const context = { ...baseContext, getServerOptions: () => options };
  let subcommand = '';
  let couldUseServer = false;
  try {
    // The completion script lists the options of every command.
    const program = await createProgram(context, args.includes('completion') ? undefined : args);
    program.hook('preAction', (_program, command) => {
      options = command.opts();
      subcommand = command.name();
      couldUseServer = hasOption(command, '--server') && options.server === undefined;
    });
    await program.parseAsync(args, { from: 'user' });
    return exitCodes.done;
  } catch (error) {
    if (error instanceof CommanderError) {
      if (error.code === 'commander.unknownCommand') await suggestGroup(args, context);
      return error.exitCode === 0 ? exitCodes.done : exitCodes.usage;
    }
    const { reportFailure } = await import('./failure.ts');
    const invocation = { asJson: args.includes('--json'), subcommand, couldUseServer };
    return reportFailure(error, invocation, { ...context, stderr: selectFailureOutput(context, args) });
  } finally {
    await flush(context.stdout);
    await flush(context.stderr);
  }
}

function hasOption(command: Command, flag: string): boolean {
  return command.options.some(({ long }) => long === flag);
}

/**
 * Makes `TEMPLATE_HUB_URL` the default of `--server`, unless an option names local data. A command that can only use
 * local data says so, because its result could be mistaken for the server's.
 */
function applyDefaultServer(command: Command, { environment, stderr }: CliContext): void {
  const url = environment['TEMPLATE_HUB_URL']?.trim();
  const { server, database, clusters, json } = command.opts<SettingOptions & ServerOptions>();
  if (!url || (server ?? database ?? clusters) !== undefined) return;
  if (hasOption(command, '--server')) command.setOptionValue('server', url);
  else if (hasOption(command, '--database') && command.name() !== 'serve' && !json)
    stderr.write("This command ignores TEMPLATE_HUB_URL and uses this host's configuration.\n");
}

/** Suggests the full command if a subcommand was typed without its parent. */
async function suggestGroup(args: readonly string[], context: CliContext): Promise<void> {
  const program = await createProgram(context);
  const found = program.commands.flatMap((group) =>
    listVisibleCommands(group)
      .filter((command) => args.includes(command.name()))
      .map((command) => `${program.name()} ${group.name()} ${command.name()}`),
  );
  // A template that is in no family is rolled back by recovering it.
  if (args.includes('rollback')) found.push(`${program.name()} template recover`);
  const { writeError } = await import('./output/writer.ts');
  if (found.length > 0) writeError(context, `Try: ${found.join(', ')}`);
}

/**
 * Creates the Commander program. Loading a command takes time, so given `args`, the commands that they do not name get
 * only a name and a description.
 */
export async function createProgram(context: CliContext, args?: readonly string[]): Promise<Command> {
  const program = new Command('template-hub')
    .description('Track Proxmox VE templates and replicate them across nodes and clusters.')
    .version(manifest.version)
    .configureOutput({
      writeOut: (text) => context.stdout.write(text),
      writeErr: (text) => selectFailureOutput(context, args ?? []).write(text),
      outputError: (text, write) => write(new Help().boxWrap(text, context.stderr.columns || Infinity)),
      getOutHelpWidth: () => Math.min(defaultWidth, context.stdout.columns ?? defaultWidth),
      getErrHelpWidth: () => Math.min(defaultWidth, context.stderr.columns ?? defaultWidth),
    })
    .configureHelp({ minWidthToWrap: 30, groupItems })
    .showHelpAfterError('(run with --help for usage)')
    .exitOverride()
    .hook('preAction', (_program, command) => applyDefaultServer(command, context))
    .hook('preAction', async (_program, command) => {
      const options = command.opts<SettingOptions & ServerOptions>();
      const usesDatabase = command.name() === 'init' || hasOption(command, '--database');
      if (!usesDatabase || options.server !== undefined) return;
      // Loaded first, because it must be able to report that the directory's owner cannot read the program.
      await import('./failure.ts');
      const { enterDataDirectory } = await import('./settings.ts');
      enterDataDirectory(context, options);
    });
  for (const [heading, entries] of Object.entries(commandGroups)) {
    program.commandsGroup(`${heading}:`);
    for (const entry of entries) {
      const command = program.command(entry.name).description(entry.description);
      if (args && !args.includes(entry.name)) continue;
      const register = await entry.load();
      register(command, context);
    }
  }
  program.commandsGroup('Getting started:').helpCommand(true);
  // The list of commands must not depend on which are loaded.
  return program.configureHelp({ ...program.configureHelp(), subcommandTerm: (command) => command.name() });
}
