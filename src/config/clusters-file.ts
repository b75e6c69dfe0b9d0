import { existsSync } from 'node:fs';
import { basename, extname, resolve } from 'node:path';
import { LineCounter, parseDocument, type Document, type ErrorCode } from 'yaml';
import { z } from 'zod';
import { rereadCloudConfigs } from '../lib/cloud-config.ts';
import { describeError, isAccessDenied } from '../lib/hub-error.ts';
import { clusterEntryKeys } from './cluster-entry.ts';
import type { Environment } from './environment.ts';
import type { ConfigIssue } from './errors.ts';
import { readTextFile } from './text-file.ts';

/**
 * Returns the absolute path of the clusters file: CLUSTERS_FILE, else an existing `clusters.json`, else
 * `clusters.yaml`. Only an explicit path is `required` to exist. `ignored` is set if both default files exist.
 */
export function chooseClustersFile(
  environment: Environment,
  folder: string,
): { file: string; required: boolean; ignored?: string } {
  const explicit = environment['CLUSTERS_FILE']?.trim();
  if (explicit) return { file: resolve(folder, explicit), required: true };
  const yaml = resolve(folder, 'clusters.yaml');
  const [file = yaml, ignored] = [resolve(folder, 'clusters.json'), yaml].filter((path) => existsSync(path));
  return { file, required: false, ignored };
}

/** Returns whether a clusters file is parsed as YAML rather than JSON. */
export function isYamlFile(file: string): boolean {
  return /^\.ya?ml$/i.test(extname(file));
}

/** Unvalidated cluster entries, or undefined if the file is missing or unreadable. */
export type RawEntries = readonly unknown[] | undefined;

/**
 * Reads a JSON or YAML clusters file that contains an array of entries or `{ clusters: [...] }`. A missing
 * file is an error only if `required` is set.
 */
export function readClustersFile(
  options: { file: string; required: boolean },
  issues: ConfigIssue[],
): RawEntries {
  const content = readFileContent(options, issues);
  return content === undefined ? undefined : pickEntries(content, options.file, issues);
}

/**
 * Reads the optional `families` or `links` section of the clusters file. If the section is not a list,
 * reports an issue that shows `example` as the expected format.
 */
export function readSection(
  { file, issues }: { file: string; issues: ConfigIssue[] },
  section: 'families' | 'links',
  example: string,
): readonly unknown[] {
  // File-level issues were already reported while reading the clusters.
  const content = readFileContent({ file, required: false }, []);
  const value = z.object({ [section]: z.unknown() }).safeParse(content).data?.[section];
  const list = z.array(z.unknown()).safeParse(value ?? []);
  if (list.success) return list.data;
  issues.push({ where: `${basename(file)}: ${section}`, message: `must be a list: ${example}` });
  return [];
}

/** Parses a clusters file. Returns undefined if it is missing or unreadable. */
function readFileContent(options: { file: string; required: boolean }, issues: ConfigIssue[]): unknown {
  const text = readText(options, issues);
  if (text === undefined) return undefined;
  const parsed = isYamlFile(options.file) ? parseYamlText(text) : parseJsonText(text);
  if ('error' in parsed) {
    issues.push({ where: options.file, message: parsed.error });
    return undefined;
  }
  issues.push(...findDuplicateKeys(text, options.file));
  return parsed.content ?? null;
}

function readText(options: { file: string; required: boolean }, issues: ConfigIssue[]): string | undefined {
  try {
    return readTextFile(options.file);
  } catch (error) {
    const isMissing = error instanceof Error && 'code' in error && error.code === 'ENOENT';
    if (isMissing && !options.required) return undefined;
    const message = isMissing
      ? 'does not exist; create it with "template-hub init" or correct CLUSTERS_FILE'
      : describeError(error);
    issues.push({ where: options.file, message, isDenied: isAccessDenied(error) });
    return undefined;
  }
}

function pickEntries(content: unknown, file: string, issues: ConfigIssue[]): RawEntries {
  const list = z
    .union([z.array(z.unknown()), z.object({ clusters: z.array(z.unknown()) })])
    .safeParse(content);
  if (list.success) {
    const entries = Array.isArray(list.data) ? list.data : list.data.clusters;
    const locate = (index: number) => `${basename(file)}: [${index}].hosts`;
    return entries.map((entry, index) => renameHosts(entry, locate(index), issues));
  }
  issues.push({ where: file, message: 'must be a list of clusters: [{"id": …, "name": …, "host": …}, …]' });
  return undefined;
}

/** Normalizes the `hosts` alias to `host`. Specifying both is an error. */
function renameHosts(entry: unknown, where: string, issues: ConfigIssue[]): unknown {
  if (typeof entry !== 'object' || entry === null || !('hosts' in entry)) return entry;
  const { hosts, ...rest } = entry;
  if (!('host' in rest)) return { ...rest, host: hosts };
  issues.push({
    where,
    message: 'is an alias of "host", which is also set; remove either "host" or "hosts"',
  });
  return rest;
}

/** Parsed content or an error message. Messages never quote the input, which may contain passwords. */
export type ParseResult = { readonly content: unknown } | { readonly error: string };

const yamlErrorMessages: Partial<Record<ErrorCode, string>> = {
  BAD_ALIAS: 'invalid alias ("*")',
  BAD_DQ_ESCAPE: 'invalid escape sequence in double quotes; use single quotes for a literal backslash',
  BAD_INDENT: 'inconsistent indentation',
  BAD_SCALAR_START: 'a value starts with "@", "`" or "%"; put it in quotes',
  BLOCK_AS_IMPLICIT_KEY: 'a value contains ": "; put it in quotes',
  MISSING_CHAR: 'missing quote, bracket, comma or space',
  MULTILINE_IMPLICIT_KEY: 'a key is not followed by ": " (colon and space)',
  MULTIPLE_DOCS: 'multiple documents ("---") are not supported',
  TAB_AS_INDENT: 'tabs are not allowed for indentation; use spaces',
  UNEXPECTED_TOKEN: 'unexpected character; quote values that contain special characters',
};

/** Parses YAML. Duplicate keys are accepted here and reported by `findDuplicateKeys`. */
function parseYamlText(text: string): ParseResult {
  const { document, errors, lineOf } = readYaml(text, { uniqueKeys: false });
  const [error] = errors;
  if (!error) return readContent(document, text);
  return { error: `is not valid YAML: line ${lineOf(error.pos[0])}: ${describeCode(error.code)}` };
}

/** Parses YAML with logging and source excerpts disabled, so that secrets cannot leak. */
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

function parseJsonText(text: string): ParseResult {
  try {
    return { content: JSON.parse(text) };
  } catch (error) {
    const line = /\(line (\d+) column \d+\)/.exec(describeError(error))?.[1] ?? findLine(text);
    const reason = 'check for missing or extra quotes, commas and brackets';
    return { error: `is not valid JSON: ${line === undefined ? '' : `line ${line}: `}${reason}` };
  }
}

/** Reports duplicate keys in YAML or JSON text, because parsing silently keeps only the last value. */
function findDuplicateKeys(text: string, file: string): ConfigIssue[] {
  const { errors, lineOf } = readYaml(text);
  return errors
    .filter(({ code }) => code === 'DUPLICATE_KEY')
    .map(({ pos: [offset] }) => {
      const key = /^["']?([\w-]+)/.exec(text.slice(offset))?.[1] ?? '';
      // An unknown key is not printed, because it could be a misplaced password.
      const name = clusterEntryKeys.includes(key) ? `the key "${key}"` : 'a key';
      return { where: file, message: `line ${lineOf(offset)}: ${name} is duplicated` };
    });
}

/** Converts a YAML document to plain values. Only aliases and merge keys can make that fail. */
function readContent(document: Document, text: string): ParseResult {
  try {
    return { content: rereadCloudConfigs(document.toJS(), text) };
  } catch {
    return {
      error:
        'is not valid YAML: an alias ("*") is undefined or used too often, or "<<" does not name a mapping; quote values that start with "*"',
    };
  }
}

function describeCode(code: ErrorCode): string {
  return yamlErrorMessages[code] ?? `syntax error (${code}); quote values that contain special characters`;
}

/** Uses the YAML parser to find the line of a JSON syntax error. Returns undefined if none is found. */
function findLine(text: string): string | undefined {
  const { errors, lineOf } = readYaml(text);
  const offset = errors[0]?.pos[0];
  return offset === undefined ? undefined : String(lineOf(offset));
}
