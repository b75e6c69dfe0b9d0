import { deepEqual } from 'node:assert/strict';
import { z } from 'zod';
import type { Administrator } from './administrator.ts';

const userErrors = z.array(z.object({ message: z.string() }));

/** Executes a mutation, fails on a user error, and returns the selected fields of its payload. */
export async function mutate<Fields extends z.ZodRawShape>(
  { lab }: Administrator,
  call: string,
  selection: string,
  fields: Fields,
) {
  const source = `mutation { result: ${call} { ${selection} userErrors { message } } }`;
  const payload = await lab.query(source, z.looseObject({ userErrors }));
  deepEqual(payload.userErrors, []);
  return z.object(fields).parse(payload);
}
