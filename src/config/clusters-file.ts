import { basename, extname } from 'node:path';
import { LineCounter, parseDocument, YAMLError, type Document, type ErrorCode } from 'yaml';
import { z } from 'zod';
import { describeError } from '../lib/hub-error.ts';
import { clusterEntryKeys } from './cluster-entry.ts';
import type { ConfigFault } from './errors.ts';
import { readTextFile } from './text-file.ts';

/** What a clusters file holds, not yet checked entry by entry; undefined when it is absent or unreadable. */
export type RawEntries = readonly unknown[] | undefined;

/**
 * Reads a clusters file: an array of entries, or `{ clusters: [...] }`, as JSON or (`.yaml`, `.yml`) YAML. A missing
 * file is a fault only where it is `required`.
 */
export function readClustersFile(
  options: { file: string; required: boolean },
  faults: ConfigFault[],
): RawEntries {
  const content = readFileContent(options, faults);
  return content === undefined ? undefined : pickEntries(content, options.file, faults);
}

/** The content of a clusters file; undefined when it is absent or unreadable. */
export function readFileContent(
  options: { file: string; required: boolean },
  faults: ConfigFault[],
): unknown {
  const text = readText(options, faults);
  if (text === undefined) return undefined;
  const isYaml = /^\.ya?ml$/i.test(extname(options.file));
  const parsed = isYaml ? parseYamlText(text) : parseJsonText(text);
  if ('fault' in parsed) {
    faults.push({ where: options.file, message: parsed.fault });
    return undefined;
  }
  faults.push(...describeDuplicateKeys(text, options.file));
  return parsed.content ?? null;
}

function describeDuplicateKeys(text: string, file: string): ConfigFault[] {
  return findDuplicateKeys(text).map(({ line, offset }) => {
    const key = /^["']?([\w-]+)/.exec(text.slice(offset))?.[1] ?? '';
    const name = isKnownKey(key) ? `the key "${key}"` : 'a key';
    return { where: file, message: `line ${line}: ${name} stands there twice` };
  });
}

/** What is no key of ours may be a password that slipped out of its place. */
function isKnownKey(key: string): boolean {
  return clusterEntryKeys.includes(key);
}

function readText(options: { file: string; required: boolean }, faults: ConfigFault[]): string | undefined {
  try {
    return readTextFile(options.file);
  } catch (error) {
    const isMissing = error instanceof Error && 'code' in error && error.code === 'ENOENT';
    if (isMissing && !options.required) return undefined;
    const message = isMissing ? 'does not exist; write it, or correct CLUSTERS_FILE' : describeError(error);
    faults.push({ where: options.file, message });
    return undefined;
  }
}

function pickEntries(content: unknown, file: string, faults: ConfigFault[]): RawEntries {
  const list = z
    .union([z.array(z.unknown()), z.object({ clusters: z.array(z.unknown()) })])
    .safeParse(content);
  if (list.success) {
    const entries = Array.isArray(list.data) ? list.data : list.data.clusters;
    const place = (index: number) => `${basename(file)}: [${index}].hosts`;
    return entries.map((entry, index) => renameHosts(entry, place(index), faults));
  }
  faults.push({ where: file, message: 'must be a list of clusters: [{"id": …, "name": …, "host": …}, …]' });
  return undefined;
}

/** `hosts` is another name of `host`, for those who write a list. Both together are a fault. */
function renameHosts(entry: unknown, where: string, faults: ConfigFault[]): unknown {
  if (typeof entry !== 'object' || entry === null || !('hosts' in entry)) return entry;
  const { hosts, ...rest } = entry;
  if (!('host' in rest)) return { ...rest, host: hosts };
  faults.push({
    where,
    message: 'is another name of "host", which is there too: write all addresses in one of them',
  });
  return rest;
}

/** What a text holds, or why it holds nothing: no piece of the text, as it may be a password. */
export type ParseResult = { readonly content: unknown } | { readonly fault: string };

/** Where a key stands twice in one place: its line, from 1, and its place in the text. */
export interface DuplicateKey {
  readonly line: number;
  readonly offset: number;
}

const yamlErrorMessages: Partial<Record<ErrorCode, string>> = {
  BAD_ALIAS: 'an alias ("*") is written wrongly',
  BAD_DQ_ESCAPE: 'a "\\" in double quotes is followed by what means nothing; single quotes take it as it is',
  BAD_INDENT: 'this line is indented more or less than its neighbours',
  BAD_SCALAR_START: 'a text begins with "@", "`" or "%"; put it in quotes',
  BLOCK_AS_IMPLICIT_KEY: 'a text holds ": "; put it in quotes',
  MISSING_CHAR: 'a quote, a bracket, a comma or a blank is missing',
  MULTILINE_IMPLICIT_KEY: 'a key has no ": " (colon and blank) behind it',
  MULTIPLE_DOCS: 'a second document begins here ("---"); one is read',
  TAB_AS_INDENT: 'tabs may not indent; use blanks',
  UNEXPECTED_TOKEN: 'a sign stands where none may stand; put texts with special signs in quotes',
};

/** Parses YAML. Of keys that stand twice the last one counts: `findDuplicateKeys` finds them. */
function parseYamlText(text: string): ParseResult {
  const { document, errors, lineOf } = readYaml(text, { uniqueKeys: false });
  const [error] = errors;
  if (!error) return readContent(document);
  return { fault: `is not YAML: line ${lineOf(error.pos[0])}: ${describeCode(error.code)}` };
}

/** Reads YAML without a word about what it holds. */
function readYaml(text: string, options: { uniqueKeys?: boolean } = {}) {
  const lines = new LineCounter();
  const document = parseDocument(text, {
    ...options,
    prettyErrors: false,
    logLevel: 'silent',
    lineCounter: lines,
  });
  return { document, errors: document.errors, lineOf: (offset: number) => lines.linePos(offset).line };
}

/** Parses JSON. */
function parseJsonText(text: string): ParseResult {
  try {
    return { content: JSON.parse(text) };
  } catch (error) {
    const line = /\(line (\d+) column \d+\)/.exec(describeError(error))?.[1] ?? findLine(text);
    const reason = 'a quote, a comma or a bracket is missing or too many, or a text has no quotes';
    return { fault: `is not JSON: ${line === undefined ? '' : `line ${line}: `}${reason}` };
  }
}

/** Keys that stand twice in one place: both parsers would take the last one and say nothing. JSON is YAML, too. */
function findDuplicateKeys(text: string): DuplicateKey[] {
  const { errors, lineOf } = readYaml(text);
  return errors
    .filter(({ code }) => code === 'DUPLICATE_KEY')
    .map(({ pos: [offset] }) => ({ line: lineOf(offset), offset }));
}

/** Aliases are resolved only here, and may be missing or too many. */
function readContent(document: Document): ParseResult {
  try {
    return { content: document.toJS() };
  } catch (error) {
    if (error instanceof ReferenceError || error instanceof YAMLError)
      return { fault: 'is not YAML: an alias ("*") is not known or used too often; put texts in quotes' };
    throw error;
  }
}

function describeCode(code: ErrorCode): string {
  return (
    yamlErrorMessages[code] ?? `it cannot be understood (${code}); put texts with special signs in quotes`
  );
}

/** The line of the first fault, where it is one in YAML as well. */
function findLine(text: string): string | undefined {
  const { errors, lineOf } = readYaml(text);
  const offset = errors[0]?.pos[0];
  return offset === undefined ? undefined : String(lineOf(offset));
}
