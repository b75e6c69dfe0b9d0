/** Tests that a server with default settings copies only the guest that it has planned to copy. */
import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import type { ControlStepInput } from '../../src/simulator/control/schema.ts';
import {
  minute,
  nodes,
  openFollowedCluster,
  second,
  type FollowedCluster,
} from '../app/support/followed-cluster.ts';
import { buildTemplate, original, token } from '../campaigns/fault/sweep/world.ts';
import { otherIdentity } from '../support/environment/request-watch.ts';

const waiting = { vmid: 8000, name: 'waiting' };
const deletion: ControlStepInput = { do: 'remove-guest', vmid: waiting.vmid, task: true };

function replaceWith(guest: { name: string; image: string; template: boolean }): ControlStepInput[] {
  const built = buildTemplate({ ...waiting, name: guest.name }, { image: guest.image });
  const config = { ...built.config, ...otherIdentity };
  return [deletion, { do: 'add-guest', guest: { ...built, config, template: guest.template } }];
}

const stepSchema = z.object({
  sourceVmid: z.int().nullable(),
  phase: z.string(),
  errorCode: z.string().nullable(),
});
const runsSchema = z.object({
  nodes: z.array(z.object({ outcome: z.string().nullable(), steps: z.array(stepSchema) })),
});

/** Returns the first run that was to copy the waiting template, with only the steps for that template. */
async function readFirstRun(cluster: FollowedCluster) {
  const source = '{ result: replicationRuns { nodes { outcome steps { sourceVmid phase errorCode } } } }';
  return (await cluster.query(source, runsSchema)).nodes
    .map((run) => ({ ...run, steps: run.steps.filter(({ sourceVmid }) => sourceVmid === waiting.vmid) }))
    .findLast(({ steps }) => steps.length > 0);
}

/** Leaves the copies of `waiting` planned, behind those of a large template. */
async function planCopies(link?: object): Promise<FollowedCluster> {
  const cluster = await openFollowedCluster({ link });
  await cluster.change({ do: 'add-guest', guest: buildTemplate(waiting) });
  await cluster.startLongRun({ gibibytes: 4, others: [waiting.vmid] });
  expect(new Set((await readFirstRun(cluster))?.steps.map(({ phase }) => phase))).toEqual(
    new Set(['PLANNED']),
  );
  return cluster;
}

/** Lets time pass until no run has been open for two minutes, and returns the warnings that were seen at any time. */
async function watchWarnings(cluster: FollowedCluster): Promise<string[]> {
  const seen = new Set<string>();
  for (let idleMs = 0; idleMs < 2 * minute;) {
    await cluster.wait(30 * second);
    for (const code of await cluster.readWarnings()) seen.add(code);
    const isBusy = (await cluster.readRuns()).some(({ status }) => status !== 'FINISHED');
    idleMs = isBusy ? 0 : idleMs + 30 * second;
  }
  return [...seen];
}

describe.each([
  ['replicas', undefined],
  [
    'replicas and a transfer',
    { from: 'lab', to: 'edge', token, templates: { include: { names: [waiting.name] } } },
  ],
])('%s that are waiting', (_name, link) => {
  test.each<[string, ControlStepInput[], string]>([
    ['was deleted', [deletion], 'SOURCE_GONE'],
    [
      "is now a stranger's VM",
      replaceWith({ name: 'payroll', image: 'payroll', template: false }),
      'SOURCE_CHANGED',
    ],
    [
      'is being installed again',
      replaceWith({ ...waiting, image: 'half', template: false }),
      'SOURCE_CHANGED',
    ],
  ])('are dropped without a warning if the original %s', async (_change, steps, errorCode) => {
    const cluster = await planCopies(link);
    await cluster.change(...steps);

    expect(await watchWarnings(cluster)).toEqual([]);

    expect(cluster.requests.filter(({ path }) => path.endsWith(`/${waiting.vmid}/clone`))).toEqual([]);
    const run = await readFirstRun(cluster);
    expect(run?.outcome).toBe('BLOCKED');
    for (const step of run?.steps ?? []) expect(step).toMatchObject({ phase: 'CANCELLED', errorCode });
  });
});

test('waiting replicas are dropped if their original is registered as a class base', async () => {
  const cluster = await planCopies();
  const succeeded = z.object({ userErrors: z.array(z.never()) });
  const source = `clusterId: "lab", sourceVmid: ${original.vmid}`;
  for (const call of [
    `createClass(input: { name: "Networks", students: 0, ${source} })`,
    `registerClassTemplate(input: { classId: 1, vmid: ${waiting.vmid}, ${source} })`,
  ])
    await cluster.query(`mutation { result: ${call} { userErrors { message } } }`, succeeded);

  expect(await watchWarnings(cluster)).toEqual([]);

  expect(cluster.listTemplates(waiting.name)).toHaveLength(1);
});

test('the next plan copies an original that was rebuilt while its copies waited', async () => {
  const cluster = await planCopies();
  await cluster.change(...replaceWith({ ...waiting, image: 'rebuilt', template: true }));

  expect(await watchWarnings(cluster)).toEqual([]);

  expect((await readFirstRun(cluster))?.steps.map(({ phase }) => phase)).toEqual(['CANCELLED', 'CANCELLED']);
  expect(cluster.listTemplates(waiting.name)).toMatchObject(
    nodes.map((node) => ({ node, image: 'rebuilt/scsi0' })),
  );
});

test('a clone is discarded if its source was replaced just before the request', async () => {
  const cluster = await openFollowedCluster();
  cluster.beforeRequest(
    `/${waiting.vmid}/clone`,
    replaceWith({ name: 'payroll', image: 'payroll', template: true }),
  );
  await cluster.change({ do: 'add-guest', guest: buildTemplate(waiting) });
  await cluster.wait(minute);

  expect(await watchWarnings(cluster)).toEqual([]);

  expect(cluster.listTemplates(waiting.name)).toEqual([]);
  expect(cluster.listNodes('payroll')).toEqual(nodes);
});
