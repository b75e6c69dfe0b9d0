import type { WorldInput } from '../../src/simulator/world/schema.ts';
import { createLaboratory } from '../../test/features/replication/support/laboratory.ts';
import {
  buildTemplate,
  clusterId,
  password,
  user,
} from '../../test/features/replication/support/small-world.ts';

const gibibyte = 1024 ** 3;

/** Bandwidths in bytes per second: an NVMe disk per node and 25 Gbit/s Ethernet between nodes. */
const diskBandwidth = 2 * gibibyte;
const linkBandwidth = 3_125_000_000;

/** Template sizes and nodes. Templates are assigned to the emptiest node, largest first. */
export const templates = [
  { gib: 64, node: 1 },
  { gib: 64, node: 2 },
  { gib: 48, node: 3 },
  { gib: 48, node: 4 },
  { gib: 32, node: 5 },
  { gib: 32, node: 6 },
  { gib: 24, node: 7 },
  { gib: 16, node: 8 },
  { gib: 16, node: 8 },
  { gib: 8, node: 7 },
  { gib: 4, node: 5 },
  { gib: 2, node: 6 },
] as const;

export const nodeCount = 8;

/** Builds a cluster of eight nodes with local storage only. */
function buildBenchWorld(): WorldInput {
  return {
    clusters: [
      {
        id: clusterId,
        name: clusterId,
        nodes: Array.from({ length: nodeCount }, (_, index) => ({
          name: `pve${index + 1}`,
          bandwidth: linkBandwidth,
        })),
        storages: [
          { id: 'data', type: 'dir', content: ['images'], total: 8000 * gibibyte, bandwidth: diskBandwidth },
        ],
        users: [{ id: user, password }],
        acl: [{ path: '/', type: 'user', id: user, role: 'Administrator' }],
        guests: templates.map(({ gib, node }, index) =>
          buildTemplate(9000 + index, `pve${node}`, {
            storage: 'data',
            bytes: gib * gibibyte,
            size: gib * gibibyte,
          }),
        ),
      },
    ],
  };
}

/**
 * Computes the minimum duration in seconds if each replica is copied from its original. The bound is the load
 * of the busiest disk or network link at full bandwidth. The source disk handles each replica twice (clone
 * and migration). The target disk and both network links handle it once.
 */
export function computeBound(): number {
  const nodes = Array.from({ length: nodeCount }, (_, index) => index + 1);
  const sum = (list: readonly { gib: number }[]) =>
    list.reduce((total, { gib }) => total + gib, 0) * gibibyte;
  const loads = nodes.map((node) => {
    const own = sum(templates.filter((template) => template.node === node));
    const others = sum(templates) - own;
    const out = own * (nodeCount - 1);
    return Math.max((2 * out + others) / diskBandwidth, (out + others) / linkBandwidth);
  });
  return Math.max(...loads);
}

export interface Measurement {
  /** Simulated seconds from the first clone request to the last replica. */
  seconds: number;
  replicas: number;
}

/** Replicates all templates in the simulator with the given policy. */
export async function measure(policy: unknown): Promise<Measurement> {
  const laboratory = await createLaboratory({ world: buildBenchWorld(), policy });
  try {
    const server = laboratory.boot();
    await laboratory.settle(server);
    await laboratory.drive(server.replicator.stop());
    const steps = await laboratory.store.prisma.replicationStep.findMany();
    const failed = steps.find(({ phase }) => phase !== 'DONE');
    if (failed !== undefined)
      throw new Error(`A step did not complete: ${failed.errorMessage ?? failed.phase}`);
    const times = (pick: 'startedAt' | 'finishedAt') => steps.map((step) => step[pick]?.getTime() ?? 0);
    const seconds = (Math.max(...times('finishedAt')) - Math.min(...times('startedAt'))) / 1000;
    return { seconds, replicas: steps.length };
  } finally {
    await laboratory.close();
  }
}
