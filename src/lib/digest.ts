import { hash } from 'node:crypto';

/** Returns a short hash of a value's JSON form. Rows and lineage markers store it, so it must not change. */
export function digest(value: unknown): string {
  return hash('sha256', JSON.stringify(value)).slice(0, 16);
}
