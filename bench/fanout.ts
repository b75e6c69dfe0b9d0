/**
 * `npm run -s bench -- fanout`: measures how quickly templates spread from one node, in simulated time and with
 * the default policy.
 */
import { measure, measureMigration, nodeCount, templates } from './replication/scenario.ts';

/**
 * The duration of the `one_source` scenario at commit a03b730, which read every copy from the original. To
 * repeat it there, put every template on `pve1` in `bench/replication-support/world.ts`, and call `measure({})`.
 */
const baselineSeconds = 2989.79;

const gib = 100;
const originals = [{ gib, node: 1 }];
const single = await report('one copy of 100 GiB', { nodes: 2, originals });
const nodes16 = await report('16 nodes', { nodes: 16, originals });
const nodes32 = await report('32 nodes', { nodes: 32, originals });
const rebuild16 = await report('16 nodes after a rebuild', { nodes: 16, originals }, { rebuild: true });
const oneSource = await report(
  `${templates.length} templates on one of ${nodeCount} nodes (recorded baseline ${Math.round(baselineSeconds)} s)`,
  { nodes: nodeCount, originals: templates.map(({ gib }) => ({ gib, node: 1 })) },
);

const thin = { nodes: 2, originals, isThin: true };
const migration = await measureMigration(thin);
const thinCopy = await measure(thin);
process.stdout.write(
  `bare migration on LVM-thin: ${migration.toFixed(1)} s, one copy: ${thinCopy.seconds.toFixed(1)} s\n`,
);
const thin16 = await report('16 nodes on LVM-thin', { ...thin, nodes: 16 });
const sourceWritten = (thinCopy.written['pve1'] ?? Number.NaN) / (gib * 1024 ** 3);

const inCopies = (seconds: number) => (seconds / single).toFixed(2);
process.stdout.write(
  `FANOUT nodes16=${inCopies(nodes16)} nodes32=${inCopies(nodes32)} rebuild16=${inCopies(rebuild16)} ` +
    `one_source=${(baselineSeconds / oneSource).toFixed(2)} thin_copy=${(thinCopy.seconds / migration).toFixed(2)} ` +
    `thin_source_written=${sourceWritten.toFixed(6)} thin_nodes16=${(thin16 / thinCopy.seconds).toFixed(2)}\n`,
);

/** Measures a scenario, prints its duration and returns the duration in seconds. */
async function report(label: string, ...scenario: Parameters<typeof measure>): Promise<number> {
  const { seconds } = await measure(...scenario);
  process.stdout.write(`${label}: ${Math.round(seconds)} s\n`);
  return seconds;
}
