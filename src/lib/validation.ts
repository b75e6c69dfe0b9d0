import { z } from 'zod';

/** The first problem found while validating an input. Never includes the input values. */
export interface InputIssue {
  /** The field's path followed by the problem, such as `nodes.0: must not be empty`. */
  readonly message: string;
  /** Path of the invalid field, such as `['nodes', '0']`. */
  readonly field: readonly string[];
  readonly cause: z.ZodError;
}

/** Parse options that put zod's own messages into words that can follow the name of a field. */
export const plainMessages = { error: describeIssue };

const units: Readonly<Partial<Record<string, string>>> = { string: 'character', array: 'item' };

function describeIssue(issue: z.core.$ZodRawIssue): string | undefined {
  if (issue.code === 'invalid_type' && issue.input === undefined) return 'is required';
  if (issue.code === 'invalid_type' && issue.expected === 'int') return 'must be a whole number';
  if (issue.code === 'invalid_value') return `must be one of ${issue.values.join(', ')}`;
  if (issue.code === 'invalid_format')
    return issue.format === 'url' ? 'must be a URL' : 'has an invalid format';
  if (issue.code !== 'too_small' && issue.code !== 'too_big') return undefined;
  const [limit, inclusive, exclusive] =
    issue.code === 'too_small'
      ? [issue.minimum, 'at least', 'more than']
      : [issue.maximum, 'at most', 'less than'];
  const bound = `${issue.inclusive ? inclusive : exclusive} ${limit}`;
  const unit = units[issue.origin];
  if (unit === undefined) return `must be ${bound}`;
  return bound === 'at least 1' ? 'must not be empty' : `must have ${bound} ${unit}${limit === 1 ? '' : 's'}`;
}

/** Validates an input against a schema. On failure, throws the error returned by `createError`. */
export function parseInput<Schema extends z.ZodType>(
  schema: Schema,
  input: z.input<Schema>,
  createError: (issue: InputIssue) => Error,
): z.output<Schema> {
  const result = schema.safeParse(input, plainMessages);
  if (result.success) return result.data;
  const [issue] = result.error.issues;
  const field = (issue?.path ?? []).map(String);
  const name = field.length === 0 ? 'Input' : field.join('.');
  throw createError({ message: `${name}: ${issue?.message ?? 'is not valid'}`, field, cause: result.error });
}

/**
 * Limits the length of a string. Put it before every pattern and refinement: unlike zod's `max`, it stops the later checks,
 * so they never run on an overlong text.
 */
export function maxLength(characters: number) {
  return z.maxLength(characters, { error: `must be at most ${characters} characters long`, abort: true });
}

/** Returns whether both SQLite and PostgreSQL can store the value. */
export function isStorable(value: string | bigint | Date): boolean {
  if (typeof value === 'string') return !value.includes('\0');
  if (typeof value === 'bigint') return BigInt.asIntN(64, value) === value;
  const year = value.getUTCFullYear();
  return year >= 1 && year <= 9999;
}

export const unstorableMessage = 'NUL characters are not allowed';

/** Recursively removes null properties, because the format of the clusters file does not allow null. */
export function dropAllNulls(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(dropAllNulls);
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries(value).filter(([, part]) => part !== null && part !== undefined);
  return Object.fromEntries(entries.map(([key, part]) => [key, dropAllNulls(part)]));
}
