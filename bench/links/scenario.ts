import type { WorldInput } from '../../src/simulator/world/schema.ts';
import { northToSouth, readSites } from '../../test/features/links/support/two-sites.ts';
import { buildTemplate } from '../../test/features/replication/support/small-world.ts';
import { createTestEnvironment } from '../../test/support/environment/environment.ts';

const gibibyte = 1024 ** 3;

/**
 * Bandwidths in bytes per second: an NVMe disk per node, 1 Gbit/s between sites, and 25 Gbit/s within the
 * target.
 */
const diskBandwidth = 2 * gibibyte;
const lineBandwidth = 125_000_000;
const networkBandwidth = 3_125_000_000;

/** Number of nodes in the target cluster. */
export const nodeCount = 5;

/** Template sizes in GiB. */
export const templates = [32, 24, 20, 16, 16, 12, 12, 10, 10, 8, 8, 8, 6, 6, 4, 4, 4, 2, 2, 2] as const;

const entryHosts = Array.from({ length: nodeCount }, (_, index) => `10.50.0.${11 + index}`);

/** Builds a source cluster with all templates on one node, and a target cluster with five empty nodes. */
async function buildLinkWorld(): Promise<WorldInput> {
  const [north, south] = (await readSites()).clusters;
  const [first] = north?.nodes ?? [];
  const [other] = south?.nodes ?? [];
  if (!north || !south || !first || !other)
    throw new Error('The two-site world must have two clusters with at least one node each');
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
 * Computes the minimum duration in seconds if each template is transferred once and then replicated within
 * the target. The bound is the load of the busiest disk or network link at full bandwidth. The source disk
 * handles each template twice (clone and read). A target disk handles each template once, plus twice for each
 * copy to another node.
 */
export function computeBound(): number {
  const bytes = templates.reduce((total, gib) => total + gib, 0) * gibibyte;
  const passedOn = (2 * (nodeCount - 1) * bytes) / nodeCount;
  return Math.max(bytes / lineBandwidth, (2 * bytes) / diskBandwidth, (bytes + passedOn) / diskBandwidth);
}

export interface Measurement {
  /** Simulated seconds from the first clone request to the end of the last transfer. */
  sent: number;
  /** Simulated seconds until every template is on every target node. */
  everywhere: number;
  /** Bytes transferred between the clusters, divided by the total template size. */
  bytesOverSize: number;
}

/** Replicates the templates of one simulated cluster to all nodes of another. */
export async function measure(policy: unknown): Promise<Measurement> {
  const endpoints = entryHosts.map((host) => ({ host, port: 8006 }));
  const environment = await createTestEnvironment({
    world: await buildLinkWorld(),
    intervals: {},
    policy,
    links: [northToSouth({ endpoints })],
    // The application's stages do the same.
    observe: ({ jobs, replicator }) =>
      jobs.events.on('step', ({ phase, remoteClusterId }) => {
        if (phase === 'DONE' && remoteClusterId !== null) void replicator.recordDelivery(remoteClusterId);
      }),
  });
  try {
    const server = environment.boot();
    await environment.settle(server);
    await environment.drive(server.jobs.stop());
    const steps = await environment.store.prisma.replicationStep.findMany();
    const failed = steps.find(({ phase }) => phase !== 'DONE');
    if (failed !== undefined)
      throw new Error(`A step did not complete: ${failed.errorMessage ?? failed.phase}`);
    const transfers = steps.filter(({ kind }) => kind === 'TRANSFER');
    const target = environment.simulator.state().clusters[1];
    const copyCount = target?.guests.filter(({ template }) => template).length ?? 0;
    if (copyCount !== templates.length * nodeCount)
      throw new Error(`The target cluster has only ${copyCount} copies`);
    const startedAt = Math.min(...steps.map(({ startedAt }) => startedAt?.getTime() ?? Infinity));
    const measureTo = (list: typeof steps) =>
      (Math.max(...list.map(({ finishedAt }) => finishedAt?.getTime() ?? 0)) - startedAt) / 1000;
    const size = templates.reduce((total, gib) => total + gib, 0) * gibibyte;
    return {
      sent: measureTo(transfers),
      everywhere: measureTo(steps),
      bytesOverSize: (target?.counts.receivedBytes ?? 0) / size,
    };
  } finally {
    await environment.close();
  }
}
