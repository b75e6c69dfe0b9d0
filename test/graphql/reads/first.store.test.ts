import { afterAll, beforeAll, expect, test } from 'vitest';
import { z } from 'zod';
import { startHub, type StartedHub } from '../../server/start-hub.ts';

const runsPerClass = 22;
let hub: StartedHub;

beforeAll(async () => {
  hub = await startHub({ empty: true });
  const { prisma } = hub.store;
  for (const clusterId of ['a', 'b']) {
    await prisma.cluster.create({ data: { id: clusterId, name: clusterId, host: clusterId, port: 8006 } });
    await prisma.template.createMany({
      data: [102, 101, 100].map((vmid) => ({ clusterId, vmid, name: 't' })),
    });
    const { id: classId } = await prisma.class.create({ data: { clusterId, name: clusterId } });
    const run = { clusterId, classId, trigger: 'TIMER', status: 'FINISHED' } as const;
    await prisma.replicationRun.createMany({ data: Array.from({ length: runsPerClass }, () => run) });
  }
  for (const { id: runId, clusterId } of await prisma.replicationRun.findMany()) {
    const step = { runId, clusterId, sourceVmid: 100, method: 'LOCAL', phase: 'DONE' } as const;
    const data = ['x', 'y', 'z'].map((name) => ({ ...step, name, targetNode: name, token: name + runId }));
    await prisma.replicationStep.createMany({ data });
  }
});
afterAll(() => hub.close());

const parents = z.array(z.object({ list: z.array(z.unknown()) }).transform(({ list }) => list));
const lists = parents.or(z.object({ nodes: parents }).transform(({ nodes }) => nodes));

test.each([
  ['clusters { list: templates(first: $first) { vmid cluster { name } } }', 3, 3],
  ['replicationRuns(first: 2) { nodes { list: steps(first: $first) { name } } }', 3, 3],
  ['classes { nodes { list: runs(first: $first) { id } } }', 20, runsPerClass],
])('`first` limits the list of each parent in %s', async (selection, defaultLength, total) => {
  const ask = (first?: number | null) => hub.query(`query ($first: Int) { result: ${selection} }`, { first });
  const read = async (first?: number | null) => lists.parse((await ask(first)).data?.['result']);
  const all = await read(1000);
  expect(all.map(({ length }) => length)).toEqual([total, total]);
  for (const first of [undefined, null, 0, 2])
    expect(await read(first)).toEqual(all.map((list) => list.slice(0, first ?? defaultLength)));
  expect((await ask(-1)).errors?.[0]?.extensions['code']).toBe('BAD_USER_INPUT');
});
