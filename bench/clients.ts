/**
 * `npm run -s bench -- clients [documents.json]`: replays requests recorded from real GraphQL clients against
 * 50,000 templates. Each document runs cold (new variables per request, so no cache hits) and hot (identical
 * requests).
 *
 * Results are the median server CPU time per request for each screen. One unit is the cost of an uncached
 * 50-row list on a bare node:http + better-sqlite3 server in the same run.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { collectCursors } from './clients/collect-cursors.ts';
import { addNodesAndRuns } from './clients/fill-store.ts';
import { writeBody } from './clients/fill-variables.ts';
import { importRows, restRequests } from './clients/imported-rows.ts';
import { listUnplanned, type FilledDocument } from './clients/planned-share.ts';
import { readDocuments, screens } from './clients/read-documents.ts';
import { benchCases } from './read/cases.ts';
import { writeDataset } from './read/dataset.ts';
import { measure, type BenchRequest, type PerRequest } from './read/measure.ts';
import { pin, startPinned, type PinnedServer } from './read/pinned-server.ts';
import { median } from './support/median.ts';
import { hubServer, serverFlags } from './support/server-command.ts';

const seconds = Number(process.env['BENCH_SECONDS'] ?? 2);
const warmUp = 1.5;
const rounds = 3;
const [file = join(import.meta.dirname, 'clients', 'documents.json')] = process.argv.slice(2);
const documents = readDocuments(file);
const scripts = {
  bare: join(import.meta.dirname, 'read', 'bare-server.mjs'),
  hub: hubServer,
};
const unitRequest = benchCases.find(({ name }) => name === 'cold_list')?.bare;

const folder = mkdtempSync(join(tmpdir(), 'template-hub-clients-'));
const servers: PinnedServer[] = [];
try {
  pin(process.pid, 1);
  const database = join(folder, 'hub.db');
  await writeDataset(database);
  await addNodesAndRuns(database);
  const bare = await start(scripts.bare, database);
  if (unitRequest) await measure(bare, unitRequest, { seconds: 1 });
  const hub = await start(scripts.hub, `file:${database}`, serverFlags);
  const figures: string[] = [];
  const hot: number[] = [];
  const filled: FilledDocument[] = [];
  for (const [screen, name] of Object.entries(screens)) {
    const ofScreen = documents.filter((item) => item.screen === screen);
    const cold: number[] = [];
    for (const document of ofScreen) {
      const factories = await collectCursors(document, hub.url);
      filled.push({ document, factories });
      const [first, again] = await measureDocument({ document, factories }, { hub, bare });
      cold.push(first);
      hot.push(again);
      print(`${document.name.padEnd(34)} cold ${first.toFixed(2).padStart(6)}  hot ${again.toFixed(2)}`);
    }
    figures.push(`${name}=${median(cold).toFixed(2)}`);
  }
  const unplanned = await listUnplanned(database, filled);
  for (const name of unplanned) print(`not handled by the SQL planner: ${name}`);
  figures.push(`rest=${(await measureRest(bare)).toFixed(2)}`);
  figures.push(`planned=${(1 - unplanned.length / documents.length).toFixed(2)}`);
  figures.push(`hot=${median(hot).toFixed(2)}`);
  print(`CLIENTS ${figures.join(' ')}`);
} finally {
  for (const server of servers) await server.stop();
  rmSync(folder, { recursive: true });
}

async function start(script: string, database: string, flags?: readonly string[]): Promise<PinnedServer> {
  const server = await startPinned(script, database, flags);
  servers.push(server);
  return server;
}

/** Returns the cold and hot cost of a document in baseline units. */
async function measureDocument(
  { document, factories }: FilledDocument,
  { hub, bare }: { hub: PinnedServer; bare: PinnedServer },
): Promise<[number, number]> {
  const request = (body: PerRequest): BenchRequest => ({
    method: 'POST',
    path: '/graphql',
    headers: document.headers,
    body,
  });
  const write = (iteration: number): string => writeBody(document, factories, iteration);
  return [await compare(hub, request(write), bare), await compare(hub, request(write(0)), bare)];
}

/**
 * Returns the median cost of a request in baseline units. Alternates between the servers to even out system
 * noise.
 */
async function compare(hub: PinnedServer, request: BenchRequest, bare: PinnedServer): Promise<number> {
  if (!unitRequest) throw new TypeError('The benchmark case cold_list is missing');
  await measure(hub, request, { seconds: warmUp, warmUp: 0, firstIteration: 0 });
  const ratios: number[] = [];
  for (let round = 1; round <= rounds; round += 1) {
    const options = { seconds: seconds / rounds, warmUp: 0, firstIteration: round * 1_000_000 };
    const unit = await measure(bare, unitRequest, options);
    const { cpuMicroseconds } = await measure(hub, request, options);
    ratios.push(cpuMicroseconds / unit.cpuMicroseconds);
  }
  return median(ratios);
}

/** Returns the cost of the slowest REST route on imported rows. */
async function measureRest(bare: PinnedServer): Promise<number> {
  const database = join(folder, 'imported.db');
  await importRows(folder, database);
  const hub = await start(scripts.hub, `file:${database}`, serverFlags);
  let worst = 0;
  for (const [name, path] of Object.entries(restRequests)) {
    const cost = await compare(hub, { method: 'GET', path }, bare);
    print(`${`rest/${name}`.padEnd(34)} cold ${cost.toFixed(2).padStart(6)}`);
    worst = Math.max(worst, cost);
  }
  return worst;
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}
