import { fromRowKind } from '../inventory/template-rows.ts';
import type { ConcurrencyGroup, ConcurrencyLimits, StepRow } from '../jobs/index.ts';
import { compareStrings } from '../lib/compare.ts';
import type { GuestKind } from '../proxmox/guests/address.ts';
import { readCloneState } from './step-state.ts';

/** The properties of a copy that affect scheduling. */
export interface Schedulable {
  guestKind: GuestKind;
  sourceVmid: number;
  /** VMID of the guest that is cloned: either the original or one of its replicas. */
  cloneSourceVmid: number;
  cloneSourceNode: string;
  targetNode: string;
  bytes: number;
  /** Keys of the storages that the copy reads from or writes to. */
  storages: readonly string[];
  replacesVmid?: number;
}

export interface ScheduleInput<Step extends Schedulable> {
  ready: readonly Step[];
  running: readonly Schedulable[];
  limits: ConcurrencyLimits;
}

/**
 * Selects the full clones to start now, in order. Copies that use the busiest node or storage go first,
 * largest first, so that a long copy does not delay the end of the run.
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

function listResources({ cloneSourceNode, targetNode, storages }: Schedulable): string[] {
  return [`from ${cloneSourceNode}`, `to ${targetNode}`, ...storages.map((key) => `on ${key}`)];
}

/** Sums the bytes that remain to be copied for each node and storage. */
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
    count(({ cloneSourceNode }) => cloneSourceNode === step.cloneSourceNode) < limits.perSource &&
    count(({ targetNode }) => targetNode === step.targetNode) < limits.perTarget &&
    step.storages.every((key) => count(({ storages }) => storages.includes(key)) < limits.perStorage) &&
    !active.some((other) => excludes(other, step))
  );
}

/**
 * Returns whether two steps must not run at the same time. A container is locked while it is cloned, and
 * replicas of the same source are replaced one at a time.
 */
function excludes(other: Schedulable, step: Schedulable): boolean {
  if (step.guestKind === 'lxc' && other.cloneSourceVmid === step.cloneSourceVmid) return true;
  const replacing = step.replacesVmid !== undefined && other.replacesVmid !== undefined;
  return replacing && other.sourceVmid === step.sourceVmid;
}

function comparePlacements(a: Schedulable, b: Schedulable): number {
  return a.sourceVmid - b.sourceVmid || compareStrings(a.targetNode, b.targetNode);
}

/**
 * Maximum number of concurrent linked clones per storage. A higher limit would cause timeouts, because each
 * clone waits at most 10 seconds for the storage lock.
 */
const maxLinkedClonesPerStorage = 4;

/** Selects the linked clones to create now. They copy no data, so only Proxmox locks limit concurrency. */
export function selectLinkedClones<Step extends Schedulable>({
  ready,
  running,
}: Omit<ScheduleInput<Step>, 'limits'>): Step[] {
  const active: Schedulable[] = [...running];
  return ready.filter((step) => {
    const same = (key: string) => active.filter(({ storages }) => storages.includes(key)).length;
    // The source container is locked while it is cloned.
    const locked =
      step.guestKind === 'lxc' &&
      active.some(({ cloneSourceVmid }) => cloneSourceVmid === step.cloneSourceVmid);
    if (locked || step.storages.some((key) => same(key) >= maxLinkedClonesPerStorage)) return false;
    active.push(step);
    return true;
  });
}

/** The concurrency group for full clones, which are limited per cluster, node and storage. */
export const fullCloneGroup: ConcurrencyGroup = ({ ready, running, limits }) =>
  selectFullClones({ ready: ready.map(toSchedulable), running: running.map(toSchedulable), limits }).map(
    ({ row }) => row,
  );

/** The concurrency group for linked clones, which are limited only by Proxmox locks. */
export const linkedCloneGroup: ConcurrencyGroup = ({ ready, running }) =>
  selectLinkedClones({ ready: ready.map(toSchedulable), running: running.map(toSchedulable) }).map(
    ({ row }) => row,
  );

export function toSchedulable(row: StepRow): Schedulable & { row: StepRow } {
  const { sourceVmid, targetNode } = row;
  return {
    row,
    guestKind: fromRowKind(row.guestKind),
    sourceVmid,
    cloneSourceVmid: row.cloneSourceVmid ?? sourceVmid,
    cloneSourceNode: row.cloneSourceNode ?? row.sourceNode ?? targetNode,
    targetNode,
    bytes: Number(row.bytesTotal),
    storages: readCloneState(row).recipe.storages,
    replacesVmid: row.replacesVmid ?? undefined,
  };
}
