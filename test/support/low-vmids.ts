import type { WorldInput } from '../../src/simulator/world/schema.ts';

/** A datacenter range that excludes the default one, so that new guests get the VMIDs 100, 101 and so on, and classes start at 10000. */
export const lowVmids = { 'next-id': 'lower=100,upper=10000' };

/** Applies `lowVmids` to each cluster that sets no `next-id`. An empty value gives the Proxmox default. */
export function withLowVmids(world: WorldInput): WorldInput {
  const clusters = world.clusters.map((cluster) => ({
    ...cluster,
    options: { ...lowVmids, ...cluster.options },
  }));
  return { ...world, clusters };
}
