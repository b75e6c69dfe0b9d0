/** Formats log entries for people. Their values are already redacted and free of control characters. */
import wrapAnsi from 'wrap-ansi';
import { toPrintable } from './printable.ts';

const indent = '    ';

/** Returns the message, the fields as `name=value`, and the stack trace of an error on further lines. */
export function describeEntry(entry: Record<string, unknown>): string {
  const { level: _level, time: _time, msg: message, ...fields } = entry;
  const pairs = listFields(fields);
  const stacks = pairs.filter(isStack).map(([, stack]) => indent + stack);
  const details = pairs
    .filter((pair) => !isStack(pair))
    .map(([name, text]) => `${toPrintable(name)}=${/[\s=]/.test(text) ? `"${text}"` : text}`);
  return [[message, ...details].filter(Boolean).join(' '), ...stacks].join('\n');
}

type Field = readonly [name: string, text: string];

function isStack([name]: Field): boolean {
  return name.endsWith('.stack');
}

/** Flattens nested values to dotted names, and omits empty ones. */
function listFields(value: unknown, name = ''): Field[] {
  if (typeof value === 'number' || typeof value === 'boolean') return [[name, String(value)]];
  if (typeof value === 'string') return value === '' ? [] : [[name, value]];
  if (typeof value !== 'object' || value === null) return [];
  if (Array.isArray(value) && value.every((item) => typeof item !== 'object'))
    return listFields(value.join(', '), name);
  return Object.entries(value).flatMap(([key, item]) => listFields(item, name ? `${name}.${key}` : key));
}

/** Breaks the first line of an entry between words, with a hanging indent. Stack traces stay as they are. */
export function wrapEntry(entry: string, columns: number | undefined): string {
  if (!columns || columns <= indent.length) return entry;
  const [first = '', ...rest] = entry.split('\n');
  return [wrapAnsi(first, columns - indent.length).replaceAll('\n', `\n${indent}`), ...rest].join('\n');
}
