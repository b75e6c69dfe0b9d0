/** Stores the work for which a server is about to start a run, so that names and status can allow for it. */
import { z } from 'zod';
import { parseJson } from '../../lib/json.ts';
import type { Store } from '../../store/store.ts';

const workTargetSchema = z.object({
  /** The VMID of the original. */
  vmid: z.int(),
  /** The node of a replica. Undefined for work over a link. */
  node: z.string().optional(),
  /** The target cluster of a link. */
  linkTo: z.string().optional(),
});

/** Where a copy, update or transfer of an original goes. */
export type WorkTarget = z.output<typeof workTargetSchema>;

/** Returns a string that identifies the work within its cluster. */
export function formatWorkKey({ vmid, node = '', linkTo = '' }: WorkTarget): string {
  return `${vmid} ${node} ${linkTo}`;
}

/** Reads a cluster's `dueWork` column. */
export function parseDueWork(text: string): WorkTarget[] {
  return z.array(workTargetSchema).parse(parseJson(text));
}

/** Replaces the due work of a cluster. */
export async function recordDueWork(store: Store, id: string, work: readonly WorkTarget[]): Promise<void> {
  const data = { dueWork: JSON.stringify(work) };
  await store.transaction(({ cluster }) => cluster.update({ where: { id }, data }));
}
