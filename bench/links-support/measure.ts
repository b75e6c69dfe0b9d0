import { copyOnArrivals } from '../../src/features/links/copy-on.ts';
import { createLaboratory, silentLogger } from '../../test/features/replication/support/laboratory.ts';
import { northToSouth } from '../../test/features/links/support/two-sites.ts';
import { buildLinkWorld, entryHosts, gibibyte, nodeCount, templates } from './world.ts';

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
    observe: ({ replicator }) => copyOnArrivals(replicator, silentLogger),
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
