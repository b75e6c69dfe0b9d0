/**
 * Decides which templates a step may clone. The planner lists every possible source in the step, including the
 * copies that the same run will create, and `selectFullClones` picks one when the step starts.
 */
import type { StepRow } from '../jobs/index.ts';
import { formatCloneState, readCloneState, type CloneState, type SourceRoute } from './step-state.ts';

/** A template that a step can clone now. */
export interface SourceChoice {
  cloneSourceVmid: number;
  cloneSourceNode: string;
  /** Keys of the storages that the copy reads from or writes to. */
  storages: readonly string[];
  route: SourceRoute;
}

/** The results so far of a run's attempts to copy one template. */
export interface SourceHistory {
  /** VMIDs of the finished copies, by node. */
  created: ReadonlyMap<string, number>;
  /** VMIDs of the sources from which any copy failed. */
  failed: ReadonlySet<number>;
}

/** After a copy has failed from this many sources, only the original is tried. */
const maxFailedSources = 2;

/** Summarizes the steps of a run that copy the same build as `step`. */
export function readSourceHistory(step: StepRow, steps: readonly StepRow[]): SourceHistory {
  const created = new Map<string, number>();
  const failed = new Set<number>();
  for (const other of steps) {
    if (other.startedAt === null || formatBuildKey(other) !== formatBuildKey(step)) continue;
    const { result, failedSources = [] } = readCloneState(other);
    if (other.phase === 'DONE' && other.vmid !== null && result) created.set(other.targetNode, other.vmid);
    for (const vmid of failedSources) failed.add(vmid);
  }
  return { created, failed };
}

/** Returns a key that is shared by the steps that can clone each other's results. */
export function formatBuildKey({ kind, sourceVmid, sourceGeneration }: StepRow): string {
  return `${kind} ${sourceVmid} ${sourceGeneration}`;
}

/**
 * Lists the sources that a step may use now, the planned source first. If all sources have failed, the step
 * returns to the planned source, so that the usual limits on attempts apply.
 */
export function listSources(
  { sourceVmid }: Pick<StepRow, 'sourceVmid'>,
  { recipe: { sources = [] }, failedSources = [] }: CloneState,
  { created, failed }: SourceHistory,
): SourceChoice[] {
  const existing = sources.flatMap((route) =>
    route.holders.flatMap(({ node, vmid = created.get(node) }) => {
      if (vmid === undefined) return [];
      const storages = [...route.storages, ...route.sourceStorages.map((name) => `${node}/${name}`)];
      return { cloneSourceVmid: vmid, cloneSourceNode: node, storages: storages.sort(), route };
    }),
  );
  const untried = existing.filter(
    ({ cloneSourceVmid: vmid }) =>
      !failedSources.includes(vmid) && (failedSources.length < maxFailedSources || vmid === sourceVmid),
  );
  const preferred = untried.filter(
    ({ cloneSourceVmid: vmid, route }) => !route.isFallback && (vmid === sourceVmid || !failed.has(vmid)),
  );
  return [preferred, untried].find(({ length }) => length > 0) ?? existing.slice(0, 1);
}

/** Returns whether the step has other possible sources and has not failed with its current source before. */
export function canReplaceSource(step: StepRow): boolean {
  const { recipe, failedSources = [] } = readCloneState(step);
  const holders = recipe.sources?.flatMap((route) => route.holders) ?? [];
  return holders.length > 1 && !failedSources.includes(step.cloneSourceVmid ?? step.sourceVmid);
}

/** Returns the step with the columns and clone options for the chosen source. */
export function assignSource(
  step: StepRow,
  { cloneSourceVmid, cloneSourceNode, storages, route }: SourceChoice,
): StepRow {
  const state = readCloneState(step);
  const { method, cloneTarget, cloneStorage, cloneFormat, migrateStorage } = route;
  const recipe = {
    ...state.recipe,
    cloneTarget,
    cloneStorage,
    cloneFormat,
    migrateStorage,
    storages: [...storages],
  };
  return {
    ...step,
    cloneSourceVmid,
    cloneSourceNode,
    method,
    parameters: formatCloneState({ ...state, recipe }),
  };
}

/** One possible source of a planned step. `storages` contains the keys of all storages that the copy uses. */
export type PlannedSource = Omit<SourceRoute, 'holders' | 'sourceStorages'> & SourceRoute['holders'][number];

/** Groups sources by route, which keeps the stored steps of a large cluster small. */
export function groupSources(sources: readonly PlannedSource[]): SourceRoute[] {
  const routes = new Map<string, SourceRoute>();
  for (const { node, vmid, storages, ...options } of sources) {
    const prefix = `${node}/`;
    const route: SourceRoute = {
      ...options,
      storages: storages.filter((key) => !key.startsWith(prefix)),
      sourceStorages: storages.filter((key) => key.startsWith(prefix)).map((key) => key.slice(prefix.length)),
      holders: [],
    };
    const key = JSON.stringify(route);
    const group = routes.get(key) ?? route;
    group.holders.push({ node, vmid });
    routes.set(key, group);
  }
  return [...routes.values()];
}
