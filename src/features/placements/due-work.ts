/** Stores the work that the server will start by itself, so that the matrix, names and status can allow for it. */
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

const dueWorkSchema = workTargetSchema.extend({
  /** The expected start in epoch milliseconds, unless another run is in the way. Release 0.6.0 did not store it. */
  startsAt: z.number().optional(),
  /** Set if the work waits for a schedule, for quiet hours or after a cancellation. It is then not on its way. */
  isDeferred: z.literal(true).optional(),
});

export type DueWork = z.output<typeof dueWorkSchema>;

/** Returns a string that identifies the work within its cluster. */
export function formatWorkKey({ vmid, node = '', linkTo = '' }: WorkTarget): string {
  return `${vmid} ${node} ${linkTo}`;
}

/** Reads a cluster's `dueWork` column. */
export function parseDueWork(text: string): DueWork[] {
  return z.array(dueWorkSchema).parse(parseJson(text));
}

/** Replaces the due work of a cluster. */
export async function recordDueWork(store: Store, id: string, work: readonly DueWork[]): Promise<void> {
  const data = { dueWork: JSON.stringify(work) };
  await store.transaction(({ cluster }) => cluster.update({ where: { id }, data }));
}
