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

/** Steps that a run over the whole world has: each template is on one node and wanted on all others. */
export const stepsOfRun = templates * (nodes - 1);

/** Thirty-two nodes with local storage only and eight templates; a copy takes about a minute. */
export function buildBusyWorld(): WorldInput {
  return { clusters: [buildLocalCluster(clusterId, { nodes, templates })] };
}

/** A cluster of nodes with local storage only, each template on one of them; a copy takes about a minute. */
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
