/**
 * What a clone by name costs: `npm run -s bench -- families`. A store with 10,000 originals in 500 families is asked for
 * `resolveTemplate` and for one template by its id, hot (the same again and again) and cold (another one each time).
 * Figures are the server's processor time a request, the first over the second, in turns of one run.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { families, writeFamilies } from './families/write-families.ts';
import { measure, type BenchRequest } from './read/measure.ts';
import { pin, startPinned, type PinnedServer } from './read/pinned-server.ts';
import { hubServer, serverFlags } from './support/server-command.ts';

const seconds = Number(process.env['BENCH_SECONDS'] ?? 6);
const rounds = 3;
const fields = 'vmid name node clusterId';
const byName = `query Named($family: String!, $node: String!) {
  resolveTemplate(family: $family, clusterId: "cluster1", node: $node) { version reasonCode template { ${fields} } }
}`;
const byId = `query One($id: Int!) { template(databaseId: $id) { ${fields} } }`;

const folder = mkdtempSync(join(tmpdir(), 'template-hub-families-'));
let server: PinnedServer | undefined;
try {
  pin(process.pid, 1);
  const database = join(folder, 'hub.db');
  const originals = await writeFamilies(database);
  server = await startPinned(hubServer, `file:${database}`, serverFlags);
  // An answer that is known is given again for the same text: `turn` makes each text another one.
  const named = (turn: number) =>
    post(byName, {
      family: `family-${turn % families.count}`,
      node: `pve${1 + (turn % families.nodes)}`,
      turn,
    });
  const one = (turn: number) => post(byId, { id: 1 + (turn % originals), turn });
  const hot = await compare(server, [() => named(0), () => one(0)]);
  const cold = await compare(server, [named, one]);
  process.stdout.write(`FAMILIES hot=${hot.toFixed(2)} cold=${cold.toFixed(2)}\n`);
} finally {
  await server?.stop();
  rmSync(folder, { recursive: true });
}

function post(query: string, variables: object): string {
  return JSON.stringify({ query, variables });
}

/** The median ratio of both requests' costs. */
async function compare(
  hub: PinnedServer,
  bodies: readonly [(turn: number) => string, (turn: number) => string],
): Promise<number> {
  const [left, right] = bodies.map((body): BenchRequest => ({
    method: 'POST',
    path: () => '/graphql',
    body,
  }));
  if (!left || !right) throw new TypeError('two requests are compared');
  const ratios: number[] = [];
  for (let round = 0; round <= rounds; round += 1) {
    const options = { seconds: seconds / rounds, warmUp: 0, firstTurn: round * 1_000_000 };
    const named = await measure(hub, left, options);
    const one = await measure(hub, right, options);
    // In the first round the compiler gets to know both.
    if (round > 0) ratios.push(named.cpuMicroseconds / one.cpuMicroseconds);
    const [a, b] = [named, one].map(({ cpuMicroseconds }) => cpuMicroseconds.toFixed(0));
    process.stdout.write(`round ${round}: ${a} µs by name, ${b} µs by id\n`);
  }
  return ratios.toSorted((a, b) => a - b)[Math.floor(ratios.length / 2)] ?? Number.NaN;
}
