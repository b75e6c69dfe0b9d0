/**
 * Compares read throughput with a bare node:http + better-sqlite3 server and, for nested queries, with
 * mercurius and graphql-jit. All servers read the same 50,000 rows. Servers run on CPU 0 and clients on CPU
 * 1. Results are ratios of requests per second of server CPU time.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { benchCases, type BenchCase } from './read/cases.ts';
import { writeDataset } from './read/dataset.ts';
import { measure, type Measured } from './read/measure.ts';
import { pin, startPinned, type PinnedServer } from './read/pinned-server.ts';
import { hubServer, serverFlags } from './support/server-command.ts';

const seconds = Number(process.env['BENCH_SECONDS'] ?? 4);
/** Number of rounds that the measuring time is split into. */
const rounds = 7;
/** JIT warm-up before the first case. */
const warmUpSeconds = 8;
const only = process.env['BENCH_ONLY'];
const scripts = {
  bare: join(import.meta.dirname, 'read', 'bare-server.mjs'),
  hub: hubServer,
  mercurius: join(import.meta.dirname, 'mercurius', 'server.mjs'),
};
type ServerName = keyof typeof scripts;
const serverNames = ['hub', 'bare', 'mercurius'] as const satisfies readonly ServerName[];

const folder = mkdtempSync(join(tmpdir(), 'template-hub-bench-'));
try {
  installMercurius();
  pin(process.pid, 1);
  const database = join(folder, 'hub.db');
  await writeDataset(database);
  const cases = benchCases.filter(({ name }) => only === undefined || name.includes(only));
  report(await measureAll(database, cases));
} finally {
  rmSync(folder, { recursive: true });
}

type Results = ReadonlyMap<string, Measured>;

/** Measures each case, alternating between the servers so that system noise affects them equally. */
async function measureAll(
  database: string,
  cases: readonly BenchCase[],
): Promise<Record<ServerName, Results>> {
  const results = { hub: new Map<string, Measured>(), bare: new Map(), mercurius: new Map() };
  const servers = await startServers(database);
  for (const benchCase of cases) {
    const targets = serverNames.flatMap((name, index) => {
      const [request, server] = [benchCase[name], servers[index]];
      return request && server ? [{ name, request, server, turns: new Array<Measured>() }] : [];
    });
    for (const { request, server } of targets) await measure(server, request, { seconds: 0.1 });
    for (let round = 1; round <= rounds; round += 1) {
      const options = { seconds: seconds / rounds, warmUp: 0, firstIteration: round * 1_000_000 };
      for (const { request, server, turns: samples } of targets)
        samples.push(await measure(server, request, options));
    }
    for (const { name, turns: samples } of targets) {
      const measured = pickFastest(samples);
      results[name].set(benchCase.name, measured);
      print(name, benchCase.name, measured);
    }
  }
  await Promise.all(servers.map((server) => server.stop()));
  return results;
}

/** Picks the round with the lowest CPU time, because system noise can only add time. */
function pickFastest(samples: readonly Measured[]): Measured {
  const [fastest] = samples.toSorted((benchCase, other) => benchCase.cpuMicroseconds - other.cpuMicroseconds);
  if (!fastest) throw new TypeError('No rounds were measured');
  return { ...fastest, rss: Math.max(...samples.map(({ rss }) => rss)) };
}

async function startServers(database: string): Promise<PinnedServer[]> {
  const servers: PinnedServer[] = [];
  for (const name of serverNames) servers.push(await startServer(name, database));
  return servers;
}

/** Starts a server and warms it up. */
async function startServer(name: ServerName, database: string): Promise<PinnedServer> {
  const server =
    name === 'hub'
      ? await startPinned(scripts.hub, `file:${database}`, serverFlags)
      : await startPinned(scripts[name], database);
  const [first] = benchCases.flatMap((benchCase) => benchCase[name] ?? []);
  if (first) await measure(server, first, { seconds: warmUpSeconds });
  return server;
}

function print(server: ServerName, name: string, { cpuMicroseconds, p99, rss }: Measured): void {
  const cpu = cpuMicroseconds.toFixed(0).padStart(6);
  const memory = (rss / 1e6).toFixed(0);
  process.stdout.write(
    `${server.padEnd(10)} ${name.padEnd(18)} ${cpu} µs CPU  p99 ${p99} ms  ${memory} MB\n`,
  );
}

function report(results: Record<ServerName, Results>): void {
  const ratio = (name: string, baseline: ServerName = 'bare'): string => {
    const hubRate = results.hub.get(name)?.perCpuSecond ?? Number.NaN;
    return (hubRate / (results[baseline].get(name)?.perCpuSecond ?? Number.NaN)).toFixed(2);
  };
  for (const { name, mercurius } of benchCases) {
    if (results.hub.has(name))
      process.stdout.write(`${name.padEnd(18)} ${ratio(name, mercurius ? 'mercurius' : 'bare')}\n`);
  }
  const rss = Math.max(...[...results.hub.values()].map((measured) => measured.rss));
  const figures = [
    `hot_list=${ratio('hot_list')}`,
    `cold_list=${ratio('cold_list')}`,
    `hot_one=${ratio('hot_one')}`,
    `cold_one=${ratio('cold_one')}`,
    `cold_nested_vs_mercurius=${ratio('cold_nested', 'mercurius')}`,
    `rest_list=${ratio('rest_list')}`,
    `p99_ms=${results.hub.get('hot_list')?.p99 ?? Number.NaN}`,
    `rss_mb=${(rss / 1e6).toFixed(0)}`,
  ];
  process.stdout.write(`READ ${figures.join(' ')}\n`);
}

/** Installs mercurius, which has its own lockfile because it requires graphql 16. */
function installMercurius(): void {
  const cwd = join(import.meta.dirname, 'mercurius');
  if (existsSync(join(cwd, 'node_modules', 'mercurius'))) return;
  const { status } = spawnSync('npm', ['ci', '--ignore-scripts', '--no-audit', '--no-fund'], {
    cwd,
    stdio: 'inherit',
  });
  if (status !== 0) throw new Error('npm ci in bench/mercurius failed');
}
