/**
 * Decides which work is planned: the copies, updates and transfers for which the server will start a run by itself.
 * The matrix and the status show such work as planned rather than as a problem, and an outdated copy keeps its name
 * until it is replaced.
 *
 * The server stores a default for new work (`newWork`), so that work is shown as planned as soon as a scan finds it.
 * The entry that the server later stores in `dueWork` adds the start time, or overrides that default.
 */
import { z } from 'zod';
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
  /** The expected start in epoch milliseconds, unless another run is in the way. Undefined if it is not known yet. */
  startsAt: z.number().optional(),
  /**
   * Set if the work waits for a schedule, for the end of quiet hours, or for the delay after a cancelled run or several
   * futile ones. Such a wait can be long, so the work does not count as imminent.
   */
  isDeferred: z.literal(true).optional(),
  /** Set if the work is possible but must not count as planned, for example because it keeps coming back. */
  isUnplanned: z.literal(true).optional(),
});

export type DueWork = z.output<typeof dueWorkSchema>;

const upcomingWorkSchema = z.object({
  /** How the server treats work that is not in `dueWork`. Undefined if no server would start it. */
  newWork: z.enum(['IMMINENT', 'DEFERRED']).optional(),
  dueWork: z.array(dueWorkSchema).readonly(),
});

/** A cluster's planned work, and the default for work that appears later. Stored in `Cluster.dueWork`. */
export type UpcomingWork = Readonly<z.output<typeof upcomingWorkSchema>>;

/** Returns a string that identifies the work within its cluster. */
export function formatWorkKey({ vmid, node = '', linkTo = '' }: WorkTarget): string {
  return `${vmid} ${node} ${linkTo}`;
}

/**
 * Returns a function that says when the server will start some work that nothing blocks, or returns undefined if the
 * work is not planned. Work that is among the original's `failures` is planned only once the server has found its
 * retry due.
 */
export function createDueFinder({
  newWork,
  dueWork,
  isPaused,
}: UpcomingWork & { readonly isPaused: boolean }) {
  const known = new Map(dueWork.map((work) => [formatWorkKey(work), work]));
  return (target: WorkTarget, failures: readonly Omit<WorkTarget, 'vmid'>[]): DueWork | undefined => {
    const work = known.get(formatWorkKey(target));
    if (isPaused || work?.isUnplanned) return undefined;
    if (work !== undefined) return work;
    const hasFailed = failures.some(({ node, linkTo }) => node === target.node && linkTo === target.linkTo);
    if (hasFailed || newWork === undefined) return undefined;
    return newWork === 'DEFERRED' ? { ...target, isDeferred: true } : target;
  };
}

/** Returns whether the server has started several runs for some work, and none has ended it. */
export function isOverdue({ dueWork }: UpcomingWork, target: WorkTarget): boolean {
  const key = formatWorkKey(target);
  return dueWork.some((work) => work.isUnplanned && work.isDeferred && formatWorkKey(work) === key);
}

/** Reads a cluster's `dueWork` column. */
export function parseUpcomingWork(text: string): UpcomingWork {
  return upcomingWorkSchema.parse(JSON.parse(text));
}

/** Replaces the upcoming work of a cluster. */
export async function recordUpcomingWork(
  store: Store,
  id: string,
  { newWork, dueWork }: UpcomingWork,
): Promise<void> {
  const data = { dueWork: JSON.stringify({ newWork, dueWork }) };
  await store.transaction(({ cluster }) => cluster.update({ where: { id }, data }));
}
