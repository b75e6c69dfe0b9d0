import { maxUnconfirmedRemovals } from '../../guests/index.ts';

/** The key argument of mutations that must not be done twice. */
export const idempotencyKeyDescription =
  'Any text of the caller of 1 to 200 characters, unique for what is asked: a repeat with the same key within 30 days answers the first result and does nothing again.';

/** The confirmation of mutations that remove guests. */
export function confirmDescription(what: string): string {
  return `The name of ${what}: needed where more than ${maxUnconfirmedRemovals} machines or replicas would go.`;
}

/** Leaves out what GraphQL gives as null, so that the service's own defaults hold. */
export function dropNulls<Input extends Record<string, unknown>>(input: Input): WithoutNulls<Input> {
  const kept: Partial<Input> = { ...input };
  for (const key in kept) if (kept[key] === null) delete kept[key];
  if (hasNoNulls(kept)) return kept;
  throw new TypeError('an input has a null that was dropped');
}

type WithoutNulls<Input> = { [Key in keyof Input]: Exclude<Input[Key], null> };

/** Required fields are never null in GraphQL, so only optional ones are missing from what is left. */
function hasNoNulls<Input>(input: Partial<Input>): input is Partial<Input> & WithoutNulls<Input> {
  return Object.values(input).every((value) => value !== null);
}

/** In the input null is the same as absent; in the clusters file's form there is no null. */
export function dropAllNulls(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(dropAllNulls);
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries(value).filter(([, part]) => part !== null && part !== undefined);
  return Object.fromEntries(entries.map(([key, part]) => [key, dropAllNulls(part)]));
}
