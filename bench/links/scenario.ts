import { replicateAfterTransfers } from '../../src/features/links/handlers/follow-up.ts';
import type { WorldInput } from '../../src/simulator/world/schema.ts';
import { northToSouth, readSites } from '../../test/features/links/support/two-sites.ts';
import { createLaboratory, silentLogger } from '../../test/features/replication/support/laboratory.ts';
import { buildTemplate } from '../../test/features/replication/support/small-world.ts';

const gibibyte = 1024 ** 3;

/** Bytes a second: an NVMe disk in each node, a gigabit between the sites, and 25 of them within the target. */
const diskBandwidth = 2 * gibibyte;
const lineBandwidth = 125_000_000;
const networkBandwidth = 3_125_000_000;

/** Nodes of the target. */
export const nodeCount = 5;

/** GiB of each of the twenty templates. */
export const templates = [32, 24, 20, 16, 16, 12, 12, 10, 10, 8, 8, 8, 6, 6, 4, 4, 4, 2, 2, 2] as const;

const entryHosts = Array.from({ length: nodeCount }, (_, index) => `10.50.0.${11 + index}`);

/** All templates on one node in the north, whose network is the line to the south; and five empty nodes there. */
async function buildLinkWorld(): Promise<WorldInput> {
  const [north, south] = (await readSites()).clusters;
  const [first] = north?.nodes ?? [];
  const [other] = south?.nodes ?? [];
  if (!north || !south || !first || !other) throw new Error('the world of two sites has none');
  const storage = {
    type: 'dir' as const,
    content: ['images'],
    total: 8000 * gibibyte,
    bandwidth: diskBandwidth,
  };
  const guests = templates.map((gib, index) => {
    const bytes = gib * gibibyte;
    return buildTemplate(9000 + index, first.name, { storage: 'files', bytes, size: bytes });
  });
  return {
    clusters: [
      {
        ...north,
        nodes: [{ ...first, bandwidth: lineBandwidth }],
        storages: [{ ...storage, id: 'files' }],
        guests,
      },
      {
        ...south,
        nodes: entryHosts.map((ip, index) => ({
          ...other,
          name: `south${index + 1}`,
          ip,
          bandwidth: networkBandwidth,
        })),
        storages: [{ ...storage, id: 'vault' }],
        guests: [],
      },
    ],
  };
}

/**
 * Seconds in which nobody can be faster who sends each template once and copies it on within the target: what the busiest
 * of line and disks has to carry, at its full bandwidth. The source's disk carries each template twice (the clone, and
 * reading it). A target's disk takes each one once, and those that it passes on to the others twice for each of them.
 */
export function computeBound(): number {
  const bytes = templates.reduce((total, gib) => total + gib, 0) * gibibyte;
  const passedOn = (2 * (nodeCount - 1) * bytes) / nodeCount;
  return Math.max(bytes / lineBandwidth, (2 * bytes) / diskBandwidth, (bytes + passedOn) / diskBandwidth);
}

export interface Measurement {
  /** Seconds of driven time from the first clone call to the last arrival. */
  sent: number;
  /** The same until every template is on every node of the target. */
  everywhere: number;
  /** Bytes that crossed the line for each byte of the templates. */
  bytesOverSize: number;
}

/** Brings the templates of one cluster to all nodes of another one, in the simulator. */
export async function measure(policy: unknown): Promise<Measurement> {
  const entries = entryHosts.map((host) => ({ host, port: 8006 }));
  const laboratory = await createLaboratory({
    world: await buildLinkWorld(),
    policy,
    links: [northToSouth({ entries })],
    observe: ({ replicator }) => replicateAfterTransfers(replicator, silentLogger),
  });
  try {
    const server = laboratory.boot();
    await laboratory.settle(server);
    await laboratory.drive(server.replicator.stop());
    const steps = await laboratory.store.prisma.replicationStep.findMany();
    const failed = steps.find(({ phase }) => phase !== 'DONE');
    if (failed !== undefined)
      throw new Error(`not every copy was made: ${failed.errorMessage ?? failed.phase}`);
    const transfers = steps.filter(({ kind }) => kind === 'TRANSFER');
    const target = laboratory.simulator.state().clusters[1];
    const there = target?.guests.filter(({ template }) => template).length ?? 0;
    if (there !== templates.length * nodeCount) throw new Error(`only ${there} copies are in the target`);
    const begun = Math.min(...steps.map(({ startedAt }) => startedAt?.getTime() ?? Infinity));
    const measureTo = (list: typeof steps) =>
      (Math.max(...list.map(({ finishedAt }) => finishedAt?.getTime() ?? 0)) - begun) / 1000;
    const size = templates.reduce((total, gib) => total + gib, 0) * gibibyte;
    return {
      sent: measureTo(transfers),
      everywhere: measureTo(steps),
      bytesOverSize: (target?.counts.receivedBytes ?? 0) / size,
    };
  } finally {
    await laboratory.close();
  }
}
