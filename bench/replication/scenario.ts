import { migrateGuest } from '../../src/proxmox/endpoints/guest-tasks.ts';
import type { WorldInput } from '../../src/simulator/world/schema.ts';
import {
  buildTemplate,
  clusterId,
  password,
  user,
} from '../../test/features/replication/support/small-world.ts';
import { createTestEnvironment, type TestEnvironment } from '../../test/support/environment/environment.ts';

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

interface Original {
  readonly gib: number;
  /** Node number, starting at 1. */
  readonly node: number;
}

export interface Scenario {
  readonly nodes: number;
  readonly originals: readonly Original[];
  readonly policy?: unknown;
  /** Whether to use LVM-thin on Proxmox VE 9 instead of a directory storage. */
  readonly isThin?: boolean;
}

function buildOriginals({ originals, isThin }: Scenario) {
  return originals.map(({ gib, node }, index) => {
    const bytes = gib * gibibyte;
    const guest = buildTemplate(9000 + index, `pve${node}`, { storage: 'data', bytes, size: bytes });
    return isThin
      ? { ...guest, disks: [{ key: 'scsi0', storage: 'data', size: bytes, data: bytes }] }
      : guest;
  });
}

/** Builds a cluster with local storage only. */
function buildBenchWorld(scenario: Scenario, guests = buildOriginals(scenario)): WorldInput {
  const { nodes, isThin } = scenario;
  const type = isThin ? 'lvmthin' : 'dir';
  return {
    clusters: [
      {
        id: clusterId,
        name: clusterId,
        ...(isThin && { version: '9.3.1' }),
        nodes: Array.from({ length: nodes }, (_, index) => ({
          name: `pve${index + 1}`,
          bandwidth: linkBandwidth,
        })),
        storages: [
          { id: 'data', type, content: ['images'], total: 8000 * gibibyte, bandwidth: diskBandwidth },
        ],
        users: [{ id: user, password }],
        acl: [{ path: '/', type: 'user', id: user, role: 'Administrator' }],
        guests,
      },
    ],
  };
}

/**
 * Computes a lower bound in seconds if any node that holds a template can be the source. The bound spreads the
 * total load evenly over all disks and network links at full bandwidth. Each replica passes a disk three times
 * (the clone, and both ends of the migration) and a network link twice.
 */
export function computeBound({ nodes, originals }: Scenario): number {
  const bytes = originals.reduce((total, { gib }) => total + gib, 0) * gibibyte * (nodes - 1);
  return Math.max((3 * bytes) / diskBandwidth, (2 * bytes) / linkBandwidth) / nodes;
}

export interface Measurement {
  /** Simulated seconds from the start of the first step to the end of the last step. */
  seconds: number;
  replicas: number;
  /** Bytes written on each node, by node name. */
  written: Record<string, number>;
}

/** Replicates all originals. With `rebuild`, then rebuilds them and measures only the replacement of the replicas. */
export async function measure(scenario: Scenario, { rebuild = false } = {}): Promise<Measurement> {
  const environment = await createTestEnvironment({
    world: buildBenchWorld(scenario),
    intervals: {},
    policy: scenario.policy,
  });
  try {
    const { replicationStep } = environment.store.prisma;
    const server = environment.boot();
    const { jobs, replicator } = server;
    await environment.settle(server);
    const skip = rebuild ? await replicationStep.count() : 0;
    if (rebuild) {
      await rebuildOriginals(environment, scenario);
      await environment.drive(replicator.request({ trigger: 'COMMAND' }).then(() => jobs.settled()));
    }
    await environment.drive(jobs.stop());
    const steps = await replicationStep.findMany({ orderBy: { id: 'asc' }, skip });
    const failed = steps.find(({ phase }) => phase !== 'DONE');
    if (failed !== undefined)
      throw new Error(`A step did not complete: ${failed.errorMessage ?? failed.phase}`);
    const replicas = steps.filter(({ kind }) => kind === 'REPLICA').length;
    const expected = scenario.originals.length * (scenario.nodes - 1);
    if (replicas !== expected) throw new Error(`The run created ${replicas} of ${expected} replicas`);
    const times = (pick: 'startedAt' | 'finishedAt') => steps.flatMap((step) => step[pick]?.getTime() ?? []);
    const seconds = (Math.max(...times('finishedAt')) - Math.min(...times('startedAt'))) / 1000;
    const moved = Object.entries(environment.simulator.state().clusters[0]?.bytesMoved ?? {});
    return {
      seconds,
      replicas,
      written: Object.fromEntries(moved.map(([node, { written }]) => [node, written])),
    };
  } finally {
    await environment.close();
  }
}

/** Returns the simulated seconds that Proxmox takes to migrate the first original, as a regular VM, to pve2. */
export async function measureMigration(scenario: Scenario): Promise<number> {
  const guests = buildOriginals(scenario).map((guest) => ({ ...guest, template: false }));
  const environment = await createTestEnvironment({ world: buildBenchWorld(scenario, guests) });
  try {
    const { clock, simulator } = environment;
    const client = environment.boot().clients.get(clusterId);
    if (client === undefined) throw new Error(`Cluster ${clusterId} has no client`);
    const guest = { kind: 'qemu', vmid: 9000, node: 'pve1' } as const;
    await environment.drive(migrateGuest(client, guest, { target: 'pve2' }));
    const start = clock.now();
    const hasEnded = () => simulator.state().clusters[0]?.counts.migrations === 1;
    await environment.drive(clock.sleep(3_600_000), hasEnded);
    if (!hasEnded()) throw new Error('The migration did not complete');
    return (clock.now() - start) / 1000;
  } finally {
    await environment.close();
  }
}

/** Replaces each original with a new build that has the same name and VMID. */
async function rebuildOriginals({ simulator, clock }: TestEnvironment, scenario: Scenario): Promise<void> {
  for (const guest of buildOriginals(scenario)) {
    const config = {
      ...guest.config,
      smbios1: `uuid=11111111-0000-4000-8000-00000000${guest.vmid}`,
      meta: `creation-qemu=9.0.2,ctime=${Math.floor(clock.now() / 1000)}`,
    };
    await simulator.control({ do: 'remove-guest', vmid: guest.vmid, task: true });
    await simulator.control({ do: 'add-guest', guest: { ...guest, config } });
  }
  await simulator.control({ do: 'broadcast' });
}
