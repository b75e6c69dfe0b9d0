/** What the planner knows beyond the evaluation: the nodes, storages and privileges that decide how a copy is made. */
import { createStorageMap, type StorageMap } from '../../../guests/index.ts';
import type { ClusterObservation, ObservedNode } from '../../../inventory/observation.ts';
import { compareStrings } from '../../../lib/compare.ts';
import type { PlacementKey } from '../../placements/index.ts';
import type { PlanInput } from './types.ts';

export interface ClusterHosts {
  /** Sorted by name. */
  readonly nodes: ObservedNode[];
  readonly storages: StorageMap;
}

export type PlanContext = PlanInput & ClusterHosts;

export function describeHosts({ nodes, storages }: ClusterObservation): ClusterHosts {
  return {
    nodes: nodes.toSorted((a, b) => compareStrings(a.name, b.name)),
    storages: createStorageMap(storages),
  };
}

export function isOnline({ nodes }: Pick<ClusterHosts, 'nodes'>, node: string | null): boolean {
  return nodes.some(({ name, state }) => name === node && state === 'ONLINE');
}

/** Returns the unfinished step that copies a template to a node, or updates its copy there. */
export function findRunningStep({ running }: Pick<PlanInput, 'running'>, { vmid, node }: PlacementKey) {
  return running.findLast(({ sourceVmid, targetNode }) => sourceVmid === vmid && targetNode === node);
}
