import { parseMarker } from '../../../../src/inventory/lineage/marker.ts';
import type { ClusterState, GuestState, SimulatorState } from '../../../../src/simulator/state.ts';

/** Clones that were made and thrown away, and replicas beyond the first of a template on a node. */
export function countDoubles(before: SimulatorState, after: SimulatorState): number {
  return after.clusters.reduce((sum, cluster) => {
    const first = before.clusters.find(({ id }) => id === cluster.id);
    return sum + countOfCluster(cluster, new Set(first?.guests.map(({ vmid }) => vmid)));
  }, 0);
}

function countOfCluster({ guests, counts }: ClusterState, known: ReadonlySet<number>): number {
  const made = guests.filter(({ vmid, config }) => !known.has(vmid) && config['lock'] !== 'clone');
  const finished = made.filter(({ template }) => template);
  return counts.clones - made.length + finished.length - new Set(finished.map(nameCopy)).size;
}

function nameCopy({ vmid, node, config }: GuestState): string {
  return `${parseMarker(config['description'], vmid)?.source} on ${node}`;
}
