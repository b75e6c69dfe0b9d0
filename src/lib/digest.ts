import { createHash } from 'node:crypto';

/** Returns a short hash of a value's JSON form. */
export function digest(value: unknown): string {
  return createHash('sha256').update(JSON.stringify(value)).digest('hex').slice(0, 16);
}
