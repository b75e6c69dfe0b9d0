/** Reads, edits and converts rules in the format of the clusters file: policies and families. */
import { z } from 'zod';
import { replicationPolicySchema, type ReplicationPolicy } from '../features/placements/index.ts';
import { rereadCloudConfigs } from '../lib/cloud-config.ts';
import { describeError } from '../lib/hub-error.ts';
import { maxYamlBytes } from '../lib/input-limits.ts';
import { decodeUtf8 } from '../lib/utf8.ts';
import { plainMessages } from '../lib/validation.ts';
import { parseYaml, YamlLimitError } from '../lib/yaml.ts';
import { CommandFailed, UsageError } from './errors.ts';
import { readInputBytes, type InputContext } from './input-file.ts';

/**
 * Applies changes such as `limits.perCluster=2`, or replaces the rules with those in a file. Values are YAML,
 * an empty value restores the default, and a list setting also accepts a single value.
 *
 * @throws {UsageError} If a change is not in `key=value` form, or unless exactly one kind of edit is given.
 * @throws {CommandFailed} `INVALID_POLICY`, listing every validation issue.
 */
export async function editPolicy(
  { current, changes, file }: { current: ReplicationPolicy; changes: readonly string[]; file?: string },
  context: InputContext,
): Promise<ReplicationPolicy> {
  if ((changes.length === 0) === (file === undefined))
    throw new UsageError('Specify either key=value changes or the complete policy with --file.');
  const result = replicationPolicySchema.safeParse(
    file === undefined
      ? changes.reduce<unknown>(applyChange, current)
      : await readRulesFile(file, 'INVALID_POLICY', context),
    plainMessages,
  );
  if (result.success) return result.data;
  const issues = result.error.issues.map(
    ({ path, message }) => `  ${path.join('.') || 'policy'}: ${message}`,
  );
  const lines = [
    'Invalid policy:',
    ...issues,
    'See docs/reference/replication.md for the available settings.',
  ];
  throw new CommandFailed('INVALID_POLICY', lines.join('\n'), { cause: result.error });
}

/**
 * Reads a YAML or JSON file, or standard input if `file` is `-`.
 *
 * @throws {CommandFailed} `FILE_UNREADABLE`, or `syntaxCode` if the contents cannot be parsed or are empty. An
 * empty file is usually the result of a failed command, and must not mean "all defaults".
 */
export async function readRulesFile(
  file: string,
  syntaxCode: string,
  context: InputContext,
): Promise<unknown> {
  const subject = file === '-' ? 'The input' : file;
  let contents: string;
  try {
    contents = decodeUtf8(await readInputBytes(file, context, maxYamlBytes), subject);
  } catch (error) {
    throw new CommandFailed('FILE_UNREADABLE', describeError(error), { cause: error });
  }
  const rules = parseRules(contents, subject, syntaxCode);
  if (rules !== null) return rules;
  throw new CommandFailed(syntaxCode, `${subject} is empty or has only comments. Nothing was changed.`);
}

function applyChange(rules: unknown, change: string): unknown {
  const [, key, source] = /^([\w.*-]+)=(.*)$/s.exec(change) ?? [];
  if (key === undefined || source === undefined)
    throw new UsageError(`Invalid change "${change}". Use key=value, such as outdated=keep.`);
  const path = key.split('.');
  if (source === '') return setAtPath(rules, path, undefined);
  // YAML would read a pattern or cron expression that starts with "*" as an alias.
  const value = source.startsWith('*') ? source : parseRules(source, `The value of ${key}`, 'INVALID_POLICY');
  const changed = setAtPath(rules, path, value);
  const needsList = replicationPolicySchema
    .safeParse(changed)
    .error?.issues.some(
      (issue) => issue.code === 'invalid_type' && issue.expected === 'array' && issue.path.join('.') === key,
    );
  // Wrapping "a,b" would create one name that never matches.
  const hasComma = typeof value === 'string' && value.includes(',');
  if (needsList && hasComma) throw new UsageError(`Put a list in brackets: '${key}=[${source}]'`);
  return needsList ? setAtPath(rules, path, [value]) : changed;
}

function setAtPath(value: unknown, [key = '', ...deeper]: readonly string[], updated: unknown): unknown {
  const object: Record<string, unknown> =
    typeof value === 'object' && value !== null && !Array.isArray(value) ? { ...value } : {};
  object[key] = deeper.length > 0 ? setAtPath(object[key], deeper, updated) : updated;
  if (object[key] === undefined) delete object[key];
  return object;
}

function parseRules(source: string, subject: string, code: string): unknown {
  try {
    const { document, lineOf, toValue } = parseYaml(source);
    const [error] = document.errors;
    if (error) throw new SyntaxError(`line ${lineOf(error.pos[0])}: ${error.message}`);
    return rereadCloudConfigs(toValue(), source);
  } catch (error) {
    const [reason = ''] = describeError(error).split('\n');
    const problem = error instanceof YamlLimitError ? reason : `is not valid YAML or JSON: ${reason}`;
    throw new CommandFailed(code, `${subject} ${problem}`, { cause: error });
  }
}

/** Builds a GraphQL selection of every field in a zod schema. Returns an empty string for a scalar. */
export function selectFields(schema: unknown): string {
  if (schema instanceof z.ZodDefault || schema instanceof z.ZodOptional || schema instanceof z.ZodArray)
    return selectFields(schema.unwrap());
  if (!(schema instanceof z.ZodObject)) return '';
  const fields = Object.entries(schema.shape).map(([name, field]) => {
    const nested = selectFields(field);
    return nested ? `${name} { ${nested} }` : name;
  });
  return fields.join(' ');
}

/** Converts a lowercase policy value, such as `keep`, to its GraphQL enum value. */
export function toEnumValue<Rule extends string>(rule: Rule): Uppercase<Rule> {
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- toUpperCase() is declared to return string.
  return rule.toUpperCase() as Uppercase<Rule>;
}
