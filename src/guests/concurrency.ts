import { fromRowKind } from '../inventory/template-rows.ts';
import type { ConcurrencyGroup, ConcurrencyLimits, StepRow } from '../jobs/index.ts';
import { compareStrings } from '../lib/compare.ts';
import type { GuestKind } from '../proxmox/guests/address.ts';
import { readCloneState } from './step-state.ts';

/** A copy as far as its place in the queue goes. A PlannedStep fits. */
export interface Schedulable {
  guestKind: GuestKind;
  sourceVmid: number;
  /** The guest and the node that the bytes are read from. */
  copyVmid: number;
  copyNode: string;
  targetNode: string;
  bytes: number;
  /** Keys of the storages that are read or written. */
  storages: readonly string[];
  replacesVmid?: number;
}

export interface ScheduleInput<Step extends Schedulable> {
  /** Steps that could begin now. */
  ready: readonly Step[];
  /** Copies under way. */
  running: readonly Schedulable[];
  limits: ConcurrencyLimits;
}

/**
 * Which of the ready steps to begin now, in this order. Work is given out as for machines that each do so many things at
 * a time: first what waits for the busiest disk or link, and of that the longest copy, so that nobody is left with a
 * long one at the end.
 */
export function selectFullClones<Step extends Schedulable>({
  ready,
  running,
  limits,
}: ScheduleInput<Step>): Step[] {
  const load = measureLoad([...ready, ...running]);
  const queue = [...ready].sort(
    (a, b) => peakLoad(b, load) - peakLoad(a, load) || b.bytes - a.bytes || comparePlacements(a, b),
  );
  const active: Schedulable[] = [...running];
  return queue.filter((step) => {
    if (!isWithinLimits(step, active, limits)) return false;
    active.push(step);
    return true;
  });
}

/** What a step keeps busy. */
function listResources({ copyNode, targetNode, storages }: Schedulable): string[] {
  return [`from ${copyNode}`, `to ${targetNode}`, ...storages.map((key) => `on ${key}`)];
}

/** Bytes that wait for each resource. */
function measureLoad(steps: readonly Schedulable[]): Map<string, number> {
  const load = new Map<string, number>();
  for (const step of steps) {
    for (const resource of listResources(step)) load.set(resource, (load.get(resource) ?? 0) + step.bytes);
  }
  return load;
}

function peakLoad(step: Schedulable, load: ReadonlyMap<string, number>): number {
  return Math.max(...listResources(step).map((resource) => load.get(resource) ?? 0));
}

function isWithinLimits(
  step: Schedulable,
  active: readonly Schedulable[],
  limits: ConcurrencyLimits,
): boolean {
  const count = (test: (other: Schedulable) => boolean) => active.filter(test).length;
  return (
    active.length < limits.perCluster &&
    count(({ copyNode }) => copyNode === step.copyNode) < limits.perSource &&
    count(({ targetNode }) => targetNode === step.targetNode) < limits.perTarget &&
    step.storages.every((key) => count(({ storages }) => storages.includes(key)) < limits.perStorage) &&
    !active.some((other) => excludes(other, step))
  );
}

/** A container is locked while it is copied, and the replicas of one source are replaced one at a time. */
function excludes(other: Schedulable, step: Schedulable): boolean {
  if (step.guestKind === 'lxc' && other.copyVmid === step.copyVmid) return true;
  const replacing = step.replacesVmid !== undefined && other.replacesVmid !== undefined;
  return replacing && other.sourceVmid === step.sourceVmid;
}

/** Of equals the input's order decides. */
function comparePlacements(a: Schedulable, b: Schedulable): number {
  return a.sourceVmid - b.sourceVmid || compareStrings(a.targetNode, b.targetNode);
}

/** They wait for the storage's lock, for 10 s at most; more at once than this and some would wait in vain. */
const maxLinkedClonesPerStorage = 4;

/** Which linked clones to begin now: they copy nothing, so only the storage's lock limits them. Pure. */
export function selectLinkedClones<Step extends Schedulable>({
  ready,
  running,
}: {
  ready: readonly Step[];
  running: readonly Schedulable[];
}): Step[] {
  const active: Schedulable[] = [...running];
  return ready.filter((step) => {
    const same = (key: string) => active.filter(({ storages }) => storages.includes(key)).length;
    // The source container is locked while it is cloned.
    const locked = step.guestKind === 'lxc' && active.some(({ copyVmid }) => copyVmid === step.copyVmid);
    if (locked || step.storages.some((key) => same(key) >= maxLinkedClonesPerStorage)) return false;
    active.push(step);
    return true;
  });
}

/** Full clones, limited per cluster, node and storage. */
export const fullCloneGroup: ConcurrencyGroup = ({ ready, running, limits }) =>
  selectFullClones({ ready: ready.map(toSchedulable), running: running.map(toSchedulable), limits }).map(
    ({ row }) => row,
  );

/** Linked clones, limited by the storage lock only. */
export const linkedCloneGroup: ConcurrencyGroup = ({ ready, running }) =>
  selectLinkedClones({ ready: ready.map(toSchedulable), running: running.map(toSchedulable) }).map(
    ({ row }) => row,
  );

interface ScheduledStep extends Schedulable {
  row: StepRow;
}

/** A step as the pure scheduler wants it. */
export function toSchedulable(row: StepRow): ScheduledStep {
  const { sourceVmid, targetNode } = row;
  return {
    row,
    guestKind: fromRowKind(row.guestKind),
    sourceVmid,
    copyVmid: row.copyVmid ?? sourceVmid,
    copyNode: row.copyNode ?? row.sourceNode ?? targetNode,
    targetNode,
    bytes: Number(row.bytesTotal),
    storages: readCloneState(row).recipe.storages,
    replacesVmid: row.replacesVmid ?? undefined,
  };
}
