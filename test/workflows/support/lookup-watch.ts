/** Looks a name up after every commit. Polling would miss the moment between a transfer's end and the next scan. */
import { deepEqual, ok } from 'node:assert/strict';
import { z } from 'zod';
import { describeError } from '../../../src/lib/hub-error.ts';
import type { Lab } from './lab.ts';

const resolutionShape = z.object({ vmid: z.int().nullable(), reasonCode: z.string().nullable() });
const rowsShape = z.array(z.object({ node: z.string().nullable() }));

async function listFailures(query: Lab['query'], key: string, nodes: readonly string[]): Promise<string[]> {
  // The REST route by-name returns these rows.
  const rows = await query(`{ result: templatesByName(${key}) { node } }`, rowsShape);
  const failures = rows.length > 0 ? [] : [`templatesByName(${key}) gave nothing`];
  for (const node of [undefined, ...nodes]) {
    const field = `resolveTemplate(${key}${node ? `, node: "${node}"` : ''})`;
    const { vmid, reasonCode } = await query(`{ result: ${field} { vmid reasonCode } }`, resolutionShape);
    // As after any rebuild, a node whose replica is being replaced tells the client to try again.
    const awaitsReplica = node && reasonCode === 'NOT_CLONEABLE' && !rows.some((row) => row.node === node);
    if (vmid === null && !awaitsReplica) failures.push(`${field} gave ${reasonCode}`);
  }
  return failures;
}

/**
 * Watches the lookups of a name in the link's target, without a node and on each node.
 *
 * @returns A function that throws if any of them has failed since.
 */
export function watchLinkedLookups({ database, linkTarget }: Lab, name: string): () => void {
  ok(database && linkTarget, 'Watching lookups needs a simulated lab with a link');
  const key = `name: "${name}", clusterId: "${linkTarget.id}"`;
  const failures = new Set<string>();
  let looks = 0;
  database.watchCommits(async (query) => {
    looks += 1;
    // An error must not be thrown into the server.
    const found = await listFailures(query, key, linkTarget.nodes).catch((error: unknown) => [
      describeError(error),
    ]);
    for (const failure of found) failures.add(failure);
  });
  return () => {
    ok(looks > 0, 'No commit was watched');
    deepEqual([...failures], []);
  };
}
