/** Describes the commands for the CLI reference, so that the options that they share are explained only once. */
import { Help, type Command, type Option } from 'commander';
import { listVisibleCommands } from '../src/cli/help.ts';

const commonFlags = ['--json', '--server', '--plain-http', '--database', '--clusters', '--timeout', '--yes'];

export interface CommonOption {
  readonly flags: string;
  readonly description: string;
  /** The commands that lack the option. Undefined if most do, in which case the others list it. */
  readonly exceptions?: readonly string[];
}

/** Lists the commands that have no subcommands, in the order of `--help`. */
export function listCommands(command: Command): Command[] {
  const children = listVisibleCommands(command);
  return children.length === 0 ? [command] : children.flatMap(listCommands);
}

/** Lists the common options, each with its most frequent description. */
export function listCommonOptions(commands: readonly Command[]): CommonOption[] {
  return commonFlags.map((flag) => {
    const matches = (option: Option) => option.long === flag;
    const uses = commands.flatMap(({ options }) => options.filter(matches));
    const variants = Map.groupBy(uses, ({ description }) => description).values();
    const usual = [...variants].toSorted((a, b) => b.length - a.length)[0]?.[0];
    if (!usual) throw new Error(`No command has the common option ${flag}`);
    const exceptions = commands.filter(({ options }) => !options.some(matches)).map(formatName);
    const { flags, description } = usual;
    return exceptions.length < uses.length ? { flags, description, exceptions } : { flags, description };
  });
}

/** Returns the Markdown blocks of a command's section. A common option is explained only if its meaning differs. */
export function renderCommand(command: Command, common: readonly CommonOption[]): string[] {
  const help = new Help();
  const items = [
    ...command.registeredArguments.map((argument) => {
      const name = argument.name() + (argument.variadic ? '...' : '');
      return {
        term: argument.required ? `<${name}>` : `[${name}]`,
        text: help.argumentDescription(argument),
      };
    }),
    ...command.options.flatMap((option) => {
      const shared = common.find(({ description }) => description === option.description);
      if (option.hidden || shared?.exceptions) return [];
      return { term: option.flags, text: shared ? 'see Common options' : help.optionDescription(option) };
    }),
  ];
  const width = Math.max(...items.map(({ term }) => term.length));
  const lines = items.map(({ term, text }) => help.formatItem(term, width, text, help));
  const details = [lines.join('\n').replaceAll(/^ {2}/gm, ''), ...listNotes(command)].filter(Boolean);
  return [
    `### template-hub ${formatName(command)}`,
    `${command.description().replace(/^./, (letter) => letter.toUpperCase())}.`,
    ...(details.length === 0 ? [] : [['```text', details.join('\n\n'), '```'].join('\n')]),
  ];
}

/** Lists the paragraphs that follow the options in `--help`, except for the examples. */
function listNotes(command: Command): string[] {
  // Unlike `helpInformation`, `outputHelp` includes the text of `addHelpText`.
  let output = '';
  command.configureOutput({ writeOut: (text) => (output += text) }).outputHelp();
  const paragraphs = output.replace(command.helpInformation(), '').trim().split('\n\n');
  return paragraphs.filter((paragraph) => !paragraph.startsWith('Example'));
}

/** Returns a command's name with those of its groups, such as `replicate policy set`. */
function formatName(command: Command): string {
  return command.parent?.parent ? `${formatName(command.parent)} ${command.name()}` : command.name();
}
