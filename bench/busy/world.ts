import type { WorldInput } from '../../src/simulator/world/schema.ts';
import {
  buildTemplate,
  clusterId,
  password,
  user,
} from '../../test/features/replication/support/small-world.ts';

const gibibyte = 1024 ** 3;
const nodes = 32;
const templates = 8;

/** Number of steps needed to replicate every template to every other node. */
export const stepsOfRun = templates * (nodes - 1);

/** Builds a world with 32 nodes and eight templates. */
export function buildBusyWorld(): WorldInput {
  return { clusters: [buildLocalCluster(clusterId, { nodes, templates })] };
}

/** Builds a cluster with local storage only and no replicas. Each copy takes about a minute. */
export function buildLocalCluster(
  id: string,
  sizes: { nodes: number; templates: number },
): WorldInput['clusters'][number] {
  const names = Array.from({ length: sizes.nodes }, (_, index) => `pve${index + 1}`);
  return {
    id,
    name: id,
    nodes: names.map((name) => ({ name })),
    storages: [{ id: 'data', type: 'dir', content: ['images'], total: 8000 * gibibyte, bandwidth: gibibyte }],
    users: [{ id: user, password }],
    acl: [{ path: '/', type: 'user', id: user, role: 'Administrator' }],
    guests: Array.from({ length: sizes.templates }, (_, index) =>
      buildTemplate(9000 + index, names[index % names.length] ?? 'pve1', {
        storage: 'data',
        bytes: 32 * gibibyte,
        size: 32 * gibibyte,
      }),
    ),
  };
}
