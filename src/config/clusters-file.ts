import { existsSync } from 'node:fs';
import { basename, extname, resolve } from 'node:path';
import { isNode, visit, type Alias, type ErrorCode } from 'yaml';
import { z } from 'zod';
import { rereadCloudConfigs } from '../lib/cloud-config.ts';
import { describeError, isAccessDenied } from '../lib/hub-error.ts';
import { maxYamlBytes } from '../lib/input-limits.ts';
import { parseYaml, YamlLimitError, type ParsedYaml } from '../lib/yaml.ts';
import { clusterEntryKeys } from './cluster-entry.ts';
import type { Environment } from './environment.ts';
import type { ConfigIssue } from './errors.ts';
import { findOffset, formatPath, type Locate } from './locations.ts';
import { describeFileError, readTextFile } from './text-file.ts';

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

/** A parsed clusters file, whose content is not validated yet. */
export interface ClustersFile {
  readonly path: string;
  /** The top-level keys. A file that is only a list has the key `clusters`. */
  readonly sections: Readonly<Record<string, unknown>>;
  /** The top-level keys that hold a YAML anchor which another key uses. They can have any name. */
  readonly anchorKeys: readonly string[];
  /** Formats the file and line of a setting. Its path starts with a key of `sections`. */
  readonly where: Locate;
}

/**
 * Reads a JSON or YAML clusters file. Returns undefined if it is missing or unreadable. A missing file is an error
 * only if `required` is set.
 */
export function readClustersFile(
  options: { file: string; required: boolean },
  issues: ConfigIssue[],
): ClustersFile | undefined {
  const { file } = options;
  const text = readText(options, issues);
  if (text === undefined) return undefined;
  // JSON is also YAML, so one parser checks the limits and finds the lines of both.
  const yaml = readYaml(text, file, issues);
  if (!yaml) return undefined;
  const parsed = isYamlFile(file) ? readContent(yaml, text) : parseJsonText(text);
  if ('error' in parsed) {
    issues.push({ where: file, message: parsed.error });
    return undefined;
  }
  issues.push(...describeDuplicateKeys(yaml, text, file));
  const mapping = z.record(z.string(), z.unknown()).safeParse(parsed.content).data;
  const where: Locate = (...path) => {
    const line = yaml.lineOf(findOffset(yaml, mapping ? path : path.slice(1)));
    const isEntry = path[0] === 'clusters' && path.length > 1;
    return `${basename(file)}: line ${line}: ${formatPath(...(isEntry ? path.slice(1) : path))}`;
  };
  const anchorKeys = Object.keys(mapping ?? {}).filter((key) => isUsedElsewhere(yaml, key));
  return { path: file, sections: mapping ?? { clusters: parsed.content }, anchorKeys, where };
}

/** Returns whether an alias outside a top-level key refers to its value, or to a part of it. */
function isUsedElsewhere({ document, targets }: ParsedYaml, key: string): boolean {
  const value = document.get(key, true);
  const parts = new Set<unknown>();
  visit(isNode(value) ? value : null, { Node: (_key, node) => void parts.add(node) });
  return targets.entries().some(([alias, target]) => !parts.has(alias) && parts.has(target));
}

const sectionExamples = {
  clusters: '[{"id": …, "name": …, "host": …}, …]',
  families: '[{"name": …, "originals": …, "version": …}, …]',
  links: '[{"from": …, "to": …, "token": …}, …]',
};

/** Returns the unvalidated entries of a section, and reports one that is not a list. Only `clusters` is required. */
export function readSection(
  { sections, where }: ClustersFile,
  section: keyof typeof sectionExamples,
  issues: ConfigIssue[],
): readonly unknown[] {
  const list = z.array(z.unknown()).safeParse(sections[section] ?? (section === 'clusters' ? null : []));
  if (list.success) return list.data;
  issues.push({
    where: where(section),
    message: `must be a list of ${section}: ${sectionExamples[section]}`,
  });
  return [];
}

function readText(options: { file: string; required: boolean }, issues: ConfigIssue[]): string | undefined {
  try {
    return readTextFile(options.file, maxYamlBytes);
  } catch (error) {
    const isMissing = error instanceof Error && 'code' in error && error.code === 'ENOENT';
    if (isMissing && !options.required) return undefined;
    const message = isMissing
      ? 'does not exist; create it with "template-hub init" or correct CLUSTERS_FILE'
      : describeFileError(error);
    issues.push({ where: options.file, message, isDenied: isAccessDenied(error) });
    return undefined;
  }
}

/** Returns the unvalidated cluster entries. */
export function readClusterEntries(file: ClustersFile, issues: ConfigIssue[]): readonly unknown[] {
  return readSection(file, 'clusters', issues).map((entry, index) =>
    renameHosts(entry, file.where('clusters', index, 'hosts'), issues),
  );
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
type ParseResult = { readonly content: unknown } | { readonly error: string };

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

function readYaml(text: string, file: string, issues: ConfigIssue[]): ParsedYaml | undefined {
  try {
    return parseYaml(text);
  } catch (error) {
    if (!(error instanceof YamlLimitError)) throw error;
    issues.push({ where: file, message: error.message });
    return undefined;
  }
}

function parseJsonText(text: string): ParseResult {
  try {
    return { content: JSON.parse(text) };
  } catch (error) {
    const line = /\(line (\d+) column \d+\)/.exec(describeError(error))?.[1] ?? findLine(text);
    const reason = 'check for missing or extra quotes, commas and brackets';
    return { error: `is not valid JSON: line ${line}: ${reason}` };
  }
}

/** Reports duplicate keys in YAML or JSON text, because parsing silently keeps only the last value. */
function describeDuplicateKeys({ document, lineOf }: ParsedYaml, text: string, file: string): ConfigIssue[] {
  return document.errors
    .filter(({ code }) => code === 'DUPLICATE_KEY')
    .map(({ pos: [offset] }) => {
      const key = /^["']?([\w-]+)/.exec(text.slice(offset))?.[1] ?? '';
      // An unknown key is not printed, because it could be a misplaced password.
      const name = clusterEntryKeys.includes(key) ? `the key "${key}"` : 'a key';
      return { where: file, message: `line ${lineOf(offset)}: ${name} is duplicated` };
    });
}

/** Converts a YAML document to plain values. Duplicate keys are accepted here, and reported separately. */
function readContent({ document, targets, lineOf, toValue }: ParsedYaml, text: string): ParseResult {
  const error = document.errors.find(({ code }) => code !== 'DUPLICATE_KEY');
  if (error) return { error: `is not valid YAML: line ${lineOf(error.pos[0])}: ${describeCode(error.code)}` };
  try {
    return { content: rereadCloudConfigs(toValue(), text) };
  } catch {
    const aliases: Alias[] = [];
    visit(document, { Alias: (_key, alias) => void aliases.push(alias) });
    const suspect = aliases.find((alias) => !targets.has(alias)) ?? aliases[0];
    const line = lineOf(suspect?.range?.[0] ?? text.indexOf('<<'));
    return {
      error: `is not valid YAML: line ${line}: an alias ("*") is undefined, or "<<" does not name a mapping; quote values that start with "*"`,
    };
  }
}

function describeCode(code: ErrorCode): string {
  return yamlErrorMessages[code] ?? `syntax error (${code}); quote values that contain special characters`;
}

/**
 * Finds the line of a JSON error for which Node gives no position: an unexpected token, or the end of the text. Bisects
 * to the shortest beginning of the text that has such a token.
 */
function findLine(text: string): number {
  const lines = text.trimEnd().split('\n');
  let [first, last] = [1, lines.length];
  while (first < last) {
    const middle = Math.floor((first + last) / 2);
    if (hasUnexpectedToken(`${lines.slice(0, middle).join('\n')}\n`)) last = middle;
    else first = middle + 1;
  }
  return first;
}

function hasUnexpectedToken(text: string): boolean {
  try {
    JSON.parse(text);
    return false;
  } catch (error) {
    return describeError(error).startsWith('Unexpected token');
  }
}
