/**
 * `npm run -s bench -- servers [--servers 4]`: measures how cached REST reads scale across servers that share one
 * PostgreSQL database. The servers share a CPU here, so they are loaded one at a time to imitate separate
 * hosts with separate CPU caches. The CPU time of idle servers is included. The result is the projected
 * throughput with one CPU per server, relative to a single server.
 */
import { parseArgs } from 'node:util';
import { z } from 'zod';
import { chunk } from '../src/store/chunk.ts';
import { openStore } from '../src/store/store.ts';
import { startPostgres } from '../test/support/postgres.ts';
import { measure, type BenchRequest } from './support/measure.ts';
import { median } from './support/median.ts';
import { pin, startPinned, type PinnedServer } from './support/pinned-server.ts';
import { hubServer, serverFlags } from './support/server-command.ts';

const { values } = parseArgs({ options: { servers: { type: 'string', default: '4' } } });
const count = z.coerce.number().int().positive().parse(values.servers);
const [rounds, seconds, warmUpSeconds] = [5, 2, 8];
/** Required fraction of linear scaling. */
const minShare = 3.5 / 4;

const request: BenchRequest = { method: 'GET', path: '/api/templates?node=pve1' };
const postgres = await startPostgres();
const servers: PinnedServer[] = [];
try {
  const databaseUrl = await postgres.createDatabase('servers');
  await writeTemplates(databaseUrl);
  pin(process.pid, 1);
  for (let index = 0; index < count; index += 1)
    servers.push(await startPinned(hubServer, databaseUrl, serverFlags));
  for (const server of servers) await queryAll([server], request, warmUpSeconds);
  const times: number[] = [];
  for (let round = 0; round < rounds; round += 1) {
    const alone = await queryAll(servers.slice(0, 1), request, seconds);
    times.push((await queryAll(servers, request, seconds)) / alone);
  }
  const typical = median(times);
  process.stdout.write(`SERVERS count=${count} times=${typical.toFixed(2)}\n`);
  process.exitCode = typical >= minShare * count ? 0 : 1;
} finally {
  await Promise.all(servers.map((server) => server.stop()));
  await postgres.stop();
}

/** Returns the combined requests per second that the servers would handle with one CPU each. */
async function queryAll(
  targets: readonly PinnedServer[],
  benchRequest: BenchRequest,
  time: number,
): Promise<number> {
  const before = await readCpu(targets);
  let completed = 0;
  for (const server of targets)
    completed += (await measure(server, benchRequest, { connections: 64, duration: time })).requests;
  return (completed / ((await readCpu(targets)) - before)) * targets.length;
}

/** Returns the total CPU time of the servers in seconds. */
async function readCpu(targets: readonly PinnedServer[]): Promise<number> {
  const used = await Promise.all(targets.map((server) => server.readUsage()));
  return used.reduce((sum, { cpuMicroseconds }) => sum + cpuMicroseconds, 0) / 1e6;
}

async function writeTemplates(url: string): Promise<void> {
  const store = await openStore({ url });
  const data = Array.from({ length: 2_000 }, (_, index) => ({
    name: `template-${index}`,
    vmid: 100 + index,
    node: `pve${index % 16}`,
  }));
  for (const batch of chunk(data)) await store.prisma.template.createMany({ data: batch });
  await store.close();
}
