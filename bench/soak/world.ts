import type { WorldInput } from '../../src/simulator/world/schema.ts';
import { buildBusyWorld } from '../busy/world.ts';

/** Builds two healthy clusters with enough replication work to outlast the soak test. */
export function buildSoakWorld(): WorldInput {
  const clusters = ['first', 'second'].flatMap((id) =>
    buildBusyWorld().clusters.map((cluster) => ({ ...cluster, id, name: id })),
  );
  return { clusters };
}
