/**
 * Keeps an edit of single fields from undoing someone else's. The client sends the fields that it changes, and in
 * `expected` the values that it has shown for them. An edit of other fields does not conflict.
 */
import { z } from 'zod';
import { HubError } from '../lib/hub-error.ts';

/** Null and the empty string both mean that a field has no value. */
type FieldValue = string | boolean | readonly string[] | null | undefined;
type Fields = Readonly<Record<string, FieldValue>>;

export const expectedFieldsSchema = z
  .record(z.string(), z.union([z.string(), z.boolean(), z.array(z.string())]).nullish())
  .optional();

export class EditConflictError extends HubError {
  /** Path of the input field that someone else has changed. */
  readonly field: readonly string[];

  constructor(name: string, value: FieldValue) {
    const message = `${name}: has been ${describeChange(value)} in the meantime. Nothing was saved. Save again to replace that change.`;
    super('STATE_CHANGED', message);
    this.field = [name];
  }
}

const maxQuotedLength = 200;

function describeChange(value: FieldValue): string {
  if (typeof value === 'boolean') return value ? 'turned on' : 'turned off';
  const text = typeof value === 'string' ? value : value?.join(', ');
  if (!text) return 'cleared';
  return `changed to "${text.length > maxQuotedLength ? `${text.slice(0, maxQuotedLength)}…` : text}"`;
}

/** The order of a list does not count. */
const serialize = (value: FieldValue) => JSON.stringify([value ?? ''].flat().map(String).toSorted());

const isSame = (a: FieldValue, b: FieldValue) => serialize(a) === serialize(b);

/**
 * Checks each field of `current` that has an expected value. One that already has its new value passes, so that a
 * request can be repeated.
 *
 * @throws {EditConflictError}
 */
export function assertNoConflict(current: Fields, changes: Fields, expected: Fields = {}): void {
  for (const [name, value] of Object.entries(current)) {
    if (expected[name] === undefined || isSame(value, expected[name])) continue;
    if (changes[name] === undefined || !isSame(value, changes[name]))
      throw new EditConflictError(name, value);
  }
}
