/**
 * `npm run -s bench -- families`: compares the server CPU time of `resolveTemplate` with that of a lookup by
 * ID, on 10,000 originals in 500 families. Prints both times, and their ratio.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { families, writeFamilies } from './families/write-families.ts';
import { measure, type BenchRequest } from './support/measure.ts';
import { pin, startPinned, type PinnedServer } from './support/pinned-server.ts';
import { hubServer, serverFlags } from './support/server-command.ts';

/** A round has a fixed number of requests, so that a slow machine only takes longer. */
const load = { connections: 4, amount: Number(process.env['BENCH_REQUESTS'] ?? families.count) };
const rounds = 3;
const fields = 'vmid name node clusterId';
const byName = `query Named($family: String!, $node: String!) {
  resolveTemplate(name: $family, clusterId: "cluster1", node: $node) { version reasonCode template { ${fields} } }
}`;
const byId = `query One($id: ID!) { template(id: $id) { ${fields} } }`;

const folder = mkdtempSync(join(tmpdir(), 'template-hub-families-'));
let server: PinnedServer | undefined;
try {
  pin(process.pid, 1);
  const database = join(folder, 'hub.db');
  process.stdout.write('Writing the database, which can take a minute\n');
  const originals = await writeFamilies(database);
  server = await startPinned(hubServer, `file:${database}`, serverFlags);
  const nameLookup = (iteration: number) =>
    post(byName, {
      family: `family-${iteration % families.count}`,
      node: `pve${1 + (iteration % families.nodes)}`,
    });
  const idLookup = (iteration: number) => post(byId, { id: 1 + (iteration % originals) });
  const ratio = await compare(server, [nameLookup, idLookup]);
  process.stdout.write(`FAMILIES ratio=${ratio.toFixed(2)}\n`);
} finally {
  await server?.stop();
  rmSync(folder, { recursive: true });
}

function post(query: string, variables: object): string {
  return JSON.stringify({ query, variables });
}

/** Returns the median cost of the first request relative to the second. */
async function compare(
  hub: PinnedServer,
  bodies: readonly [(iteration: number) => string, (iteration: number) => string],
): Promise<number> {
  const [left, right] = bodies.map((body): BenchRequest => ({
    method: 'POST',
    path: () => '/graphql',
    body,
  }));
  if (!left || !right) throw new TypeError('Expected two requests to compare');
  const ratios: number[] = [];
  for (let round = 0; round <= rounds; round += 1) {
    const nameLookup = await measure(hub, left, load);
    const idLookup = await measure(hub, right, load);
    // The first round warms up the JIT compiler.
    if (round > 0) ratios.push(nameLookup.cpuMicroseconds / idLookup.cpuMicroseconds);
    const [a, b] = [nameLookup, idLookup].map(({ cpuMicroseconds }) => cpuMicroseconds.toFixed(0));
    process.stdout.write(`round ${round}: ${a} µs by name, ${b} µs by id\n`);
  }
  return ratios.toSorted((a, b) => a - b)[Math.floor(ratios.length / 2)] ?? Number.NaN;
}
