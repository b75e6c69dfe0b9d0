/** The layout of `--help`. */
import { Help, Option, type Command } from 'commander';

const connectionHeading = 'Connection options:';

/** Creates an option that says where a command finds its data. The help lists these after the command's own. */
export function createConnectionOption(flags: string, description: string): Option {
  return new Option(flags, description).helpGroup(connectionHeading);
}

/** Groups like Commander, but puts the connection options last, even if a command has added them first. */
export function groupItems<Item extends Command | Option>(
  all: Item[],
  visible: Item[],
  getGroup: (item: Item) => string,
): Map<string, Item[]> {
  const groups = [...new Help().groupItems(all, visible, getGroup)];
  return new Map(
    groups.sort(([a], [b]) => Number(a === connectionHeading) - Number(b === connectionHeading)),
  );
}

/** Lists a command's subcommands, without the hidden ones and the built-in `help`. */
export function listVisibleCommands(command: Command): Command[] {
  return new Help().visibleCommands(command).filter((child) => command.commands.includes(child));
}

/** Formats examples for `addHelpText`. Each is a command line without the program's name. */
export function formatExamples(...examples: string[]): string {
  const heading = examples.length === 1 ? 'Example:' : 'Examples:';
  return ['', heading, ...examples.map((example) => `  template-hub ${example}`), ''].join('\n');
}
