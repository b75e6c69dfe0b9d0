/**
 * `npm run -s bench -- soak [--minutes 10]`: loads a server to half its capacity while it replicates on two
 * clusters, serves 500 reconnecting subscribers, and scans a third cluster that sends malicious responses.
 * Exits with code 1 on any error, or if memory grows by more than 5%. The preparation takes about two minutes in
 * addition to `--minutes`.
 */
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import autocannon from 'autocannon';
import Database from 'better-sqlite3';
import { z } from 'zod';
import { lists } from './busy/lists.ts';
import { startHostileCluster } from './soak/hostile-cluster.ts';
import { listMedians, measureGrowth } from './soak/memory.ts';
import { startSubscribers } from './soak/subscribers.ts';
import { buildSoakWorld } from './soak/world.ts';
import { startProgram, waitFor, type Program } from './support/processes.ts';

const { values } = parseArgs({ options: { minutes: { type: 'string', default: '10' } } });
const seconds = 60 * z.coerce.number().positive().parse(values.minutes);
const warmUpSeconds = 20;
const capacitySeconds = 20;
const subscribers = 500;
const maxGrowth = 0.05;
const port = 18_124;
const url = `http://127.0.0.1:${port}`;

const folder = mkdtempSync(join(tmpdir(), 'template-hub-soak-'));
const programs: Program[] = [];
const hostile = await startHostileCluster();
try {
  print('Starting the server and waiting for its first copy, which takes about a minute');
  const hub = await startHub();
  await waitFor(async () => (countCopies() > 0 ? true : undefined));
  print(`Warming up for ${warmUpSeconds} s, then measuring the capacity for ${capacitySeconds} s`);
  await fire(warmUpSeconds);
  const rate = (await fire(capacitySeconds)).requests.total / capacitySeconds;
  if (rate === 0) throw new Error('The server did not respond to any request');
  print(
    `Capacity is ${Math.round(rate)} requests per second; running at half that rate for ${values.minutes} min`,
  );
  const audience = startSubscribers(url, subscribers);
  const before = { copies: countCopies(), attacks: hostile.countAttacks() };
  const samples: number[] = [];
  const sampling = setInterval(() => samples.push(hub.readMemory()), 1000);
  const result = await fire(seconds, rate / 2);
  clearInterval(sampling);
  const copies = countCopies() - before.copies;
  const { connections, answered, failures } = await audience.stop();
  for (const failure of failures.slice(0, 10)) print(failure);
  print(
    `${copies} copies, ${answered} of ${connections} subscribers answered, ${hostile.countAttacks() - before.attacks} hostile responses`,
  );
  const errors = result.errors + result.non2xx + result.mismatches + failures.length;
  const medians = listMedians(samples);
  print(
    `median memory in each fifth of the run: ${medians.map((bytes) => Math.round(bytes / 1024 ** 2)).join(', ')} MiB`,
  );
  const growth = measureGrowth(medians);
  print(
    `SOAK requests=${result.requests.total} errors=${errors} p99_ms=${result.latency.p99} rss_growth=${growth.toFixed(3)}`,
  );
  process.exitCode = errors === 0 && growth <= maxGrowth ? 0 : 1;
} finally {
  for (const program of programs.toReversed()) await program.stop();
  await hostile.close();
  rmSync(folder, { recursive: true });
}

async function startHub(): Promise<Program> {
  writeFileSync(join(folder, 'world.json'), JSON.stringify(buildSoakWorld()));
  const good = join(folder, 'good.json');
  programs.push(
    startProgram(folder, ['simulator', '--world', './world.json', '--speed', '3', '--write-clusters', good]),
  );
  await waitFor(async () => existsSync(good) || undefined);
  const entries = z.array(z.unknown()).parse(JSON.parse(readFileSync(good, 'utf8')));
  writeFileSync(join(folder, 'clusters.json'), JSON.stringify([...entries, hostile.entry]));
  const hub = startProgram(folder, ['serve'], {
    PORT: String(port),
    DATABASE_URL: 'file:./hub.db',
    CLUSTERS_FILE: 'clusters.json',
    // A short interval increases the exposure to the hostile cluster.
    SCAN_INTERVAL: '10s',
    // Disable the rate limit, because a single client generates all the load.
    REQUESTS_PER_MINUTE: '0',
  });
  programs.push(hub);
  return hub;
}

/**
 * Counts the completed replication steps. It reads the database, because a saturated server accepts only a few
 * connections per second, and a request would wait for minutes behind those of the subscribers.
 */
function countCopies(): number {
  const database = new Database(join(folder, 'hub.db'), { readonly: true });
  try {
    const statement = database.prepare("SELECT count(*) FROM replication_steps WHERE phase = 'DONE'");
    return z.int().parse(statement.pluck().get());
  } finally {
    database.close();
  }
}

/**
 * Sends list queries for `duration` seconds at `overallRate` per second, or as fast as possible by default.
 */
function fire(duration: number, overallRate?: number): Promise<autocannon.Result> {
  let iteration = 0;
  const headers = { 'content-type': 'application/json', accept: 'application/json' };
  return autocannon({
    url,
    connections: 64,
    duration,
    ...(overallRate && { overallRate }),
    verifyBody: (body) => !String(body).includes('"errors":'),
    requests: [
      {
        method: 'POST',
        headers,
        setupRequest: (request) => {
          iteration += 1;
          return { ...request, path: '/graphql', body: lists[iteration % lists.length] };
        },
      },
    ],
  });
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}
