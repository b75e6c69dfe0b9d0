import { fromRowKind } from '../inventory/template-rows.ts';
import type { ConcurrencyGroup, ConcurrencyLimits, StepRow } from '../jobs/index.ts';
import { compareStrings } from '../lib/compare.ts';
import type { GuestKind } from '../proxmox/guests/address.ts';
import {
  assignSource,
  canReplaceSource,
  formatBuildKey,
  listSources,
  readSourceHistory,
  type SourceChoice,
  type SourceHistory,
} from './source-selection.ts';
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
  /** The sources to choose from, in order of preference. By default, the source is fixed. */
  sources?: readonly SourceChoice[];
}

export interface ScheduleInput<Step extends Schedulable> {
  ready: readonly Step[];
  running: readonly Schedulable[];
  limits: ConcurrencyLimits;
}

/**
 * Selects the full clones to start now, and merges the chosen source into each. Copies are preferred in this order:
 *
 * 1. The copy between the least busy nodes.
 * 2. The template with the fewest sources, because each finished copy becomes another source.
 * 3. The copy whose busiest node or storage has the most bytes left to copy.
 * 4. The largest copy, so that a long copy does not start last and delay the end of the run.
 */
export function selectFullClones<Step extends Schedulable>({
  ready,
  running,
  limits,
}: ScheduleInput<Step>): (Step & Partial<Pick<SourceChoice, 'route'>>)[] {
  const load = measureLoad([...ready, ...running]);
  let candidates = ready
    .map((step) => ({ step, sourceCount: step.sources?.length ?? 1, backlog: peakLoad(step, load) }))
    .sort(
      (a, b) =>
        a.sourceCount - b.sourceCount ||
        b.backlog - a.backlog ||
        b.step.bytes - a.step.bytes ||
        comparePlacements(a.step, b.step),
    )
    .flatMap(
      ({ step }) =>
        step.sources?.map((source) => ({ step, copy: { ...step, ...source } })) ?? [{ step, copy: step }],
    );
  const selected: Step[] = [];
  for (;;) {
    const active = [...running, ...selected];
    candidates = candidates.filter(({ copy }) => isWithinLimits(copy, active, limits));
    if (candidates.length === 0) return selected;
    const best = candidates
      .map((candidate) => ({ ...candidate, contention: countContention(candidate.copy, active) }))
      .reduce((a, b) => (b.contention < a.contention ? b : a));
    selected.push(best.copy);
    candidates = candidates.filter(({ step }) => step !== best.step);
  }
}

/** Counts the active copies on a step's source node and on its target node. */
function countContention(step: Schedulable, active: readonly Schedulable[]): number {
  const countOn = (node: string) =>
    active.filter(({ cloneSourceNode, targetNode }) => cloneSourceNode === node || targetNode === node)
      .length;
  return countOn(step.cloneSourceNode) + countOn(step.targetNode);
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
    !active.some((other) => conflictsWith(other, step))
  );
}

/**
 * Returns whether two steps must not run at the same time. Proxmox locks a container while cloning it (`clone_vm` in
 * pve-container), so two steps cannot clone the same container at once.
 */
function conflictsWith(other: Schedulable, step: Schedulable): boolean {
  return step.guestKind === 'lxc' && other.cloneSourceVmid === step.cloneSourceVmid;
}

function comparePlacements(a: Schedulable, b: Schedulable): number {
  return a.sourceVmid - b.sourceVmid || compareStrings(a.targetNode, b.targetNode);
}

/**
 * Maximum number of concurrent linked clones per storage. A higher limit would cause timeouts, because each clone waits
 * at most 10 seconds for the storage lock (`cluster_lock_storage` in pve-storage).
 */
const maxLinkedClonesPerStorage = 4;

/** Selects the linked clones to create now. They copy no data, so only Proxmox locks limit concurrency. */
export function selectLinkedClones<Step extends Schedulable>({
  ready,
  running,
}: Omit<ScheduleInput<Step>, 'limits'>): Step[] {
  const active: Schedulable[] = [...running];
  return ready.filter((step) => {
    const countOnStorage = (key: string) => active.filter(({ storages }) => storages.includes(key)).length;
    const locked = active.some((other) => conflictsWith(other, step));
    if (locked || step.storages.some((key) => countOnStorage(key) >= maxLinkedClonesPerStorage)) return false;
    active.push(step);
    return true;
  });
}

/** The concurrency group for full clones, which are limited per cluster, node and storage. */
export const fullCloneGroup: ConcurrencyGroup = ({ ready, running, limits, all }) => {
  if (running.length >= limits.perCluster) return [];
  const histories = new Map<string, SourceHistory>();
  const waiting = ready.map((row) => {
    const state = readCloneState(row);
    if (state.recipe.sources === undefined) return toSchedulable(row);
    const history = histories.get(formatBuildKey(row)) ?? readSourceHistory(row, all);
    histories.set(formatBuildKey(row), history);
    return { ...toSchedulable(row), sources: listSources(row, state, history) };
  });
  return selectFullClones({ ready: waiting, running: running.map(toSchedulable), limits }).map(
    ({ row, route, ...source }) => (route ? assignSource(row, { ...source, route }) : row),
  );
};

/**
 * Estimates how many queued bytes to exclude from the remaining time because more copies will run in parallel
 * later. Assumes that copies run in rounds, and that each finished copy is a source in the next round.
 */
export function estimateOverlap(
  waiting: readonly StepRow[],
  running: readonly StepRow[],
  limits: ConcurrencyLimits,
): number {
  const copies = waiting.filter(canReplaceSource).map(toSchedulable);
  const [first] = copies;
  if (first === undefined || running.length === 0) return 0;
  const isOnOneStorage = copies.every(({ storages }) => storages.join() === first.storages.join());
  const targets = new Set(copies.map(({ targetNode }) => targetNode)).size;
  const limit = Math.min(limits.perCluster, isOnOneStorage ? limits.perStorage : targets * limits.perTarget);
  let rounds = 0;
  for (let left = copies.length, parallel = running.length; left > 0; left -= parallel) {
    parallel = Math.min(limit, parallel * (1 + limits.perSource));
    rounds += 1;
  }
  const averageBytes = copies.reduce((sum, { bytes }) => sum + bytes, 0) / copies.length;
  return Math.round(averageBytes * Math.max(0, copies.length - rounds * running.length));
}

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
  };
}
