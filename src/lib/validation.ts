import { z } from 'zod';

/** The first problem found while validating an input. Never includes the input values. */
export interface InputIssue {
  /** The field's path followed by the problem, such as `nodes.0: must not be empty`. */
  readonly message: string;
  /** Path of the invalid field, such as `['nodes', '0']`. */
  readonly field: readonly string[];
  readonly cause: z.ZodError;
}

/** Validates an input against a schema. On failure, throws the error returned by `createError`. */
export function parseInput<Schema extends z.ZodType>(
  schema: Schema,
  input: z.input<Schema>,
  createError: (issue: InputIssue) => Error,
): z.output<Schema> {
  const result = schema.safeParse(input);
  if (result.success) return result.data;
  const [issue] = result.error.issues;
  const field = (issue?.path ?? []).map(String);
  const name = field.length === 0 ? 'Input' : field.join('.');
  throw createError({ message: `${name}: ${issue?.message ?? 'is not valid'}`, field, cause: result.error });
}

/**
 * Limits the length of a text. Put it before every pattern and refinement: unlike zod's `max`, it stops the later checks,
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
