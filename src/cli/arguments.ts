import { InvalidArgumentError, type Command } from 'commander';
import { parseDuration } from '../config/fields.ts';

/** Adds the `--cluster`, `--vmid` and `--node` filter options to a command. */
export function addRequestOptions(command: Command): Command {
  return command
    .option('--cluster <id>', 'include only the cluster with this ID')
    .option('--vmid <template...>', 'include only the originals with these names or VMIDs', collectTemplates)
    .option('--node <name...>', 'include only these target nodes');
}

/** A VMID, or the name of an original. `resolveOriginal` converts it to a VMID. */
export type TemplateReference = number | string;

/** Parses a name or a VMID. Digits alone are always a VMID. */
export function parseTemplateArgument(text: string): TemplateReference {
  if (text.trim() === '') throw new InvalidArgumentError('Expected a name or a VMID.');
  return /^\d+$/.test(text) ? parseVmidArgument(text) : text;
}

/** Accumulates the values of a variadic argument that takes names and VMIDs. */
export function collectTemplates(
  text: string,
  before: readonly TemplateReference[] | undefined,
): TemplateReference[] {
  return [...(before ?? []), parseTemplateArgument(text)];
}

/** Accumulates the values of a variadic VMID argument. */
export function collectVmids(text: string, before: readonly number[] | undefined): number[] {
  return [...(before ?? []), parseVmidArgument(text)];
}

export function parseVmidArgument(text: string): number {
  if (/^\d{1,9}$/.test(text)) return Number(text);
  throw new InvalidArgumentError('Expected a VMID (an integer).');
}

export function parsePortArgument(text: string): number {
  const port = Number(text);
  if (/^\d{1,5}$/.test(text) && port <= 65_535) return port;
  throw new InvalidArgumentError('Expected a port from 0 to 65535.');
}

/** Parses a positive duration such as `5m` into milliseconds. */
export function parseDurationArgument(text: string): number {
  const duration = parseDuration(text);
  if (duration !== undefined && duration > 0) return duration;
  throw new InvalidArgumentError('Expected a duration such as 90s, 5m or 1h30m.');
}

export function parsePositiveInt(text: string): number {
  if (/^[1-9]\d{0,8}$/.test(text)) return Number(text);
  throw new InvalidArgumentError('Expected a positive integer.');
}

/** Creates a parser for the values of a GraphQL enum. It accepts any case, and `-` in place of `_`. */
export function createEnumParser<Value extends string>(values: readonly Value[]): (text: string) => Value {
  return (text) => {
    const found = values.find((value) => value === text.toUpperCase().replaceAll('-', '_'));
    if (found) return found;
    const choices = new Intl.ListFormat('en-GB', { type: 'disjunction' }).format(values);
    throw new InvalidArgumentError(`Expected ${choices.toLowerCase()}.`);
  };
}
