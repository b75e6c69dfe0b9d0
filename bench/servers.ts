/**
 * What several servers on one PostgreSQL are worth: `npm run -s bench -- servers [--servers 4]`. The first one answers a list
 * from memory, then all of them, one after another: here they share a processor, and those of as many machines have caches of
 * their own. What the others need of it while they are not asked counts. The figure is how many requests as many processors
 * answer, in units of one server alone.
 */
import { parseArgs } from 'node:util';
import { z } from 'zod';
import { chunk } from '../src/store/chunk.ts';
import { openStore } from '../src/store/store.ts';
import { startPostgres } from '../test/support/postgres.ts';
import { benchCases } from './read/cases.ts';
import { measure, type BenchRequest } from './read/measure.ts';
import { pin, startPinned, type PinnedServer } from './read/pinned-server.ts';
import { median } from './support/median.ts';
import { hubServer, serverFlags } from './support/server-command.ts';

const { values } = parseArgs({ options: { servers: { type: 'string', default: '4' } } });
const count = z.coerce.number().int().positive().parse(values.servers);
const [rounds, seconds, warmUpSeconds] = [5, 2, 8];
/** Of what as many machines would do, so much is to be left. */
const minShare = 3.5 / 4;

const request = benchCases.find(({ name }) => name === 'hot_list')?.hub;
if (!request) throw new Error('the list is not among the cases');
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

/** @returns what these servers answer in a second, each on a processor of its own. */
async function queryAll(asked: readonly PinnedServer[], what: BenchRequest, time: number): Promise<number> {
  const before = await readCpu(asked);
  let answered = 0;
  for (const server of asked)
    answered += (await measure(server, what, { seconds: time, warmUp: 0 })).requests;
  return (answered / ((await readCpu(asked)) - before)) * asked.length;
}

/** Seconds of processor time since their starts. */
async function readCpu(asked: readonly PinnedServer[]): Promise<number> {
  const used = await Promise.all(asked.map((server) => server.readUsage()));
  return used.reduce((sum, { cpuMicroseconds }) => sum + cpuMicroseconds, 0) / 1e6;
}

async function writeTemplates(url: string): Promise<void> {
  const store = await openStore({ url });
  const data = Array.from({ length: 2_000 }, (_, index) => ({
    name: `template-${index}`,
    vmid: 100 + index,
    node: `pve${index % 16}`,
  }));
  for (const some of chunk(data)) await store.prisma.template.createMany({ data: some });
  await store.close();
}
