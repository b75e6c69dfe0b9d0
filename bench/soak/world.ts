import type { WorldInput } from '../../src/simulator/world/schema.ts';
import { buildBusyWorld } from '../busy/world.ts';

/** Two clusters that work, each with copies to be made for longer than a soak lasts. */
export function buildSoakWorld(): WorldInput {
  const clusters = ['first', 'second'].flatMap((id) =>
    buildBusyWorld().clusters.map((cluster) => ({ ...cluster, id, name: id })),
  );
  return { clusters };
}
