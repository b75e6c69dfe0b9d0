import { formatMarker, unknownGeneration } from '../../src/inventory/lineage/marker.ts';
import type { WorldInput } from '../../src/simulator/world/schema.ts';
import { buildTemplate, password, user } from '../../test/features/replication/support/small-world.ts';

const gibibyte = 1024 ** 3;

export interface ScaleOptions {
  clusters: number;
  nodes: number;
  /** Templates per node. */
  templates: number;
}

/** Builds fully replicated clusters, with originals on the first node and replicas on the others. */
export function buildScaleWorld({ clusters, nodes, templates }: ScaleOptions): WorldInput {
  const names = Array.from({ length: nodes }, (_, index) => `pve${index + 1}`);
  const guests = names.flatMap((node, nodeIndex) =>
    Array.from({ length: templates }, (_, index) => buildCopy(10_000 + index, { nodeIndex, node })),
  );
  return {
    clusters: Array.from({ length: clusters }, (_, index) => ({
      id: `lab${index + 1}`,
      name: `lab${index + 1}`,
      nodes: names.map((name) => ({ name })),
      storages: [{ id: 'data', type: 'dir', content: ['images'], total: 8000 * gibibyte }],
      users: [{ id: user, password }],
      acl: [{ path: '/', type: 'user', id: user, role: 'Administrator' }],
      guests,
    })),
  };
}

function buildCopy(source: number, { nodeIndex, node }: { nodeIndex: number; node: string }) {
  const vmid = source + nodeIndex * 1_000;
  const guest = buildTemplate(vmid, node, { storage: 'data', bytes: gibibyte });
  if (nodeIndex === 0) return guest;
  const marker = { kind: 'replica', vmid, source, generation: unknownGeneration, token: 'scale' } as const;
  return { ...guest, config: { ...guest.config, description: formatMarker(marker) } };
}
