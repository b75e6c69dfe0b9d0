import { dataset } from '../read/dataset.ts';
import type { ClientDocument } from './read-documents.ts';

/** Returns the value of a placeholder such as `$AFTER` for an iteration. */
export type ValueFactory = (iteration: number) => string | number;

/** Returns a pseudo-random row offset for an iteration. */
const location = (iteration: number): number => (iteration * 7919) % (dataset.rows - 200);

/** Placeholder values that depend only on the iteration. */
export const values: Readonly<Record<string, ValueFactory>> = {
  $CLUSTER: (iteration) => `cluster${1 + (iteration % dataset.clusters)}`,
  $AFTER: location,
  $GID: (iteration) => Buffer.from(`Template:${1 + location(iteration)}`).toString('base64'),
  $VMID: (iteration) => 101 + 5 * Math.floor(location(iteration) / 5),
};

/** Replaces placeholders with their values, recursively. */
export function fillVariables(
  variables: unknown,
  factories: Readonly<Record<string, ValueFactory>>,
  iteration: number,
): unknown {
  if (typeof variables === 'string') return factories[variables]?.(iteration) ?? variables;
  if (typeof variables !== 'object' || variables === null) return variables;
  return Object.fromEntries(
    Object.entries(variables).map(([name, value]) => [name, fillVariables(value, factories, iteration)]),
  );
}

/** Builds a request body that is unique to the iteration, so that it misses the response cache. */
export function writeBody(
  { query, variables, extra }: ClientDocument,
  factories: Readonly<Record<string, ValueFactory>>,
  iteration: number,
): string {
  const filled = fillVariables(variables, factories, iteration);
  const extensions = { ...Object(extra['extensions']), turn: iteration };
  return JSON.stringify({ ...extra, query, variables: filled, extensions });
}
