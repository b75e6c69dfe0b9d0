/**
 * Stores due work: the copies, updates and transfers for which the server will start a run automatically. The
 * template matrix and the status can then show such work as planned rather than as a problem, and an outdated copy
 * can keep its name until it is replaced.
 */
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
  /**
   * Set if the work waits for a schedule, for the end of quiet hours, or for the delay after a cancelled run. Such
   * a wait can be long, so the work does not count as imminent.
   */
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
