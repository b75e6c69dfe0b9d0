/** Validates parts of the clusters file. Messages give the expected form, and never the value, which may be a secret. */
import { z } from 'zod';
import { didYouMean } from '../lib/suggestions.ts';
import type { ConfigIssue } from './errors.ts';
import type { Locate, PathPart } from './locations.ts';

export interface IssueContext {
  readonly where: Locate;
  readonly issues: ConfigIssue[];
}

/** These replace zod's default messages, and are completed with the expected form. A schema's own messages stay. */
const openings = { missing: 'is missing; it must be', invalid: 'must be' };

/** Parses `input`, and adds an issue to the context for each mistake. */
export function validate<Schema extends z.ZodType>(
  schema: Schema,
  input: unknown,
  { where, issues }: IssueContext,
) {
  const result = schema.safeParse(input, {
    error: (issue) => (issue.input === undefined ? openings.missing : openings.invalid),
  });
  for (const issue of result.error?.issues ?? []) {
    const path = issue.path.filter((part) => typeof part !== 'symbol');
    const form = findForm(schema, path);
    if (issue.code !== 'unrecognized_keys') {
      issues.push({ where: where(...path), message: describeIssue(issue, form) });
      continue;
    }
    const known = Object.keys(form.properties ?? {});
    for (const key of issue.keys) {
      const advice = didYouMean(key, known) || `; the keys are ${known.join(', ')}`;
      issues.push({ where: where(...path, redactKey(key)), message: `is not recognized${advice}` });
    }
  }
  return result;
}

/** Hides a key that does not look like an identifier. */
export function redactKey(key: string): PathPart {
  return /^[A-Za-z_]{1,24}$/.test(key) ? key : { hidden: key };
}

function describeIssue(issue: z.core.$ZodIssue, form: Form): string {
  if (!Object.values(openings).includes(issue.message)) return issue.message;
  const [keyIssue] = issue.code === 'invalid_key' ? issue.issues : [];
  if (keyIssue) return `the key ${describeIssue(keyIssue, { type: 'string' })}`;
  return `${issue.message} ${describeForm(form)}`;
}

type Form = z.core.JSONSchema.JSONSchema;

/** A conversion takes milliseconds, and a file can have thousands of mistakes. */
const forms = new WeakMap<z.ZodType, Form>();

/** Returns the JSON Schema of the value at a path. */
function findForm(schema: z.ZodType, path: readonly (string | number)[]): Form {
  let form: Form = forms.get(schema) ?? z.toJSONSchema(schema, { io: 'input', unrepresentable: 'any' });
  forms.set(schema, form);
  for (const key of path) {
    const children = (form.anyOf ?? [form]).map(
      ({ properties, items, additionalProperties }) => properties?.[key] ?? items ?? additionalProperties,
    );
    form = children.flat().find((child) => typeof child === 'object') ?? {};
  }
  return form;
}

/** Describes a form in words that follow "must be". */
function describeForm(form: Form): string {
  const { type, anyOf, properties } = form;
  if (anyOf) return anyOf.map(describeForm).join(' or ');
  if (form.enum) return `one of ${form.enum.join(', ')}`;
  if (properties) return `a mapping, whose keys can be ${Object.keys(properties).join(', ')}`;
  if (type === 'object') return 'a mapping, such as {key: value}';
  if (type === 'array') return `a list${describeLength(form.minItems, form.maxItems)}, such as [a, b]`;
  if (type === 'string') return `a string${describeLength(form.minLength, form.maxLength)}`;
  if (type === 'integer') return `a whole number${describeRange(form.minimum, form.maximum)}`;
  if (type === 'number') return `a number${describeRange(form.minimum, form.maximum)}`;
  return type === 'boolean' ? 'true or false' : 'as described in clusters.schema.json';
}

function describeLength(min: number | undefined, max: number | undefined): string {
  if (max !== undefined) return ` with a length${describeRange(min ?? 0, max)}`;
  return min ? ' that is not empty' : '';
}

function describeRange(min: number | undefined, max = Number.MAX_SAFE_INTEGER): string {
  if (min === undefined) return '';
  return max < Number.MAX_SAFE_INTEGER ? ` from ${min} to ${max}` : ` of at least ${min}`;
}
