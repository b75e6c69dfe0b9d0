import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createClient } from 'graphql-sse';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { z } from 'zod';
import { createTokenService } from '../../../../src/access/token-service.ts';
import { createFamilyService } from '../../../../src/features/families/service.ts';
import { systemClock } from '../../../../src/lib/clock.ts';
import { startHub, type StartedHub } from '../../../server/start-hub.ts';

const apiToken = 'the-administrator-of-the-environment';
const folder = mkdtempSync(join(tmpdir(), 'activity-'));
const databaseUrl = `file:${join(folder, 'hub.db')}`;

let hub: StartedHub;
beforeAll(async () => {
  hub = await startHub({ databaseUrl, settings: { apiToken } });
  await hub.store.prisma.node.create({ data: { clusterId: 'cluster1', name: 'pve1', state: 'ONLINE' } });
});
afterAll(async () => {
  await hub.close();
  rmSync(folder, { recursive: true });
});

const query = `subscription ($after: String) { activity(after: $after) {
  cursor complete clusters { clusterId paused } templates { databaseId vmid isReplica placements { node } }
  removedTemplateIds families { name channels { name version } } runs { databaseId status } steps { databaseId phase } changes { kind vmid }
} }`;

const activitySchema = z.object({
  cursor: z.string(),
  complete: z.boolean(),
  clusters: z.array(z.object({ clusterId: z.string(), paused: z.boolean() })),
  templates: z.array(z.object({ databaseId: z.int(), vmid: z.int(), isReplica: z.boolean() })),
  removedTemplateIds: z.array(z.string()),
  families: z.array(z.object({ name: z.string(), channels: z.array(z.unknown()) })),
  runs: z.array(z.object({ databaseId: z.int(), status: z.string() })),
  steps: z.array(z.object({ databaseId: z.int(), phase: z.string() })),
  changes: z.array(z.object({ kind: z.string(), vmid: z.int() })),
});
type Activity = z.output<typeof activitySchema>;

/** Subscribes to activity events. The caller must close the generator. */
async function* watchActivity({ after, token = apiToken }: { after?: string; token?: string } = {}) {
  const headers = { authorization: `Bearer ${token}` };
  const client = createClient({ url: `${hub.url}/graphql`, retryAttempts: 0, headers });
  for await (const { data, errors } of client.iterate({ query, variables: { after } })) {
    expect(errors).toBeUndefined();
    yield activitySchema.parse(data?.['activity']);
  }
}

async function readNext(stream: AsyncGenerator<Activity, void>): Promise<Activity> {
  const { value } = await stream.next();
  if (!value) throw new TypeError('the stream has ended');
  return value;
}

const emptyEvent = {
  complete: true,
  clusters: [],
  templates: [],
  removedTemplateIds: [],
  families: [],
  runs: [],
  steps: [],
  changes: [],
};

/** Creates an original without replicas in cluster1. */
async function addOriginal(vmid: number) {
  const location = { clusterId: 'cluster1', clusterIp: '10.220.15.249', node: 'pve1' };
  return hub.store.prisma.template.create({ data: { name: `original ${vmid}`, vmid, ...location } });
}

test('the activity subscription emits one event for each database write', async () => {
  const { prisma } = hub.store;
  const stream = watchActivity();
  const first = await readNext(stream);
  expect(first).toMatchObject({ ...emptyEvent, complete: false });
  await prisma.cluster.update({ where: { id: 'cluster2' }, data: { paused: true } });
  expect(await readNext(stream)).toMatchObject({
    ...emptyEvent,
    clusters: [{ clusterId: 'cluster2', paused: true }],
    // A pause changes which copies are planned.
    templates: expect.arrayContaining([expect.objectContaining({ vmid: 404 })]),
  });
  await prisma.cluster.update({ where: { id: 'cluster2' }, data: { paused: false } });
  expect((await readNext(stream)).clusters).toEqual([{ clusterId: 'cluster2', paused: false }]);
  await stream.return();
});

test('the activity subscription emits the affected templates when a step, replica or node changes', async () => {
  const { prisma } = hub.store;
  const original = await addOriginal(9100);
  const { id: _id, proxmoxName: _generated, ...columns } = original;
  const created = { isReplica: true, sourceVmid: 9100, vmid: 9101, node: 'pve2' };
  const replica = await prisma.template.create({ data: { ...columns, ...created } });
  const stream = watchActivity();
  await readNext(stream);
  const step = { clusterId: 'cluster1', sourceVmid: 9100, targetNode: 'pve3', method: 'LOCAL', name: 'x' };
  const run = await prisma.replicationRun.create({
    data: { clusterId: 'cluster1', trigger: 'TIMER', steps: { create: { ...step, token: 'activity' } } },
    include: { steps: true },
  });
  expect(await readNext(stream)).toMatchObject({
    ...emptyEvent,
    templates: [{ databaseId: original.id }],
    runs: [{ databaseId: run.id, status: 'QUEUED' }],
    steps: [{ databaseId: run.steps[0]?.id, phase: 'PLANNED' }],
  });
  await prisma.template.update({ where: { id: replica.id }, data: { state: 'OUTDATED' } });
  const changed = await readNext(stream);
  expect(changed.templates.map(({ databaseId }) => databaseId)).toEqual([original.id, replica.id]);
  await prisma.template.delete({ where: { id: replica.id } });
  const id = Buffer.from(`Template:${replica.id}`).toString('base64');
  expect(await readNext(stream)).toMatchObject({ ...emptyEvent, removedTemplateIds: [id] });
  await prisma.node.updateMany({ data: { state: 'OFFLINE' } });
  const { clusters, templates } = await readNext(stream);
  expect(clusters).toMatchObject([{ clusterId: 'cluster1' }]);
  const originals = { clusterId: 'cluster1', isReplica: false };
  expect(templates).toHaveLength(await prisma.template.count({ where: originals }));
  await stream.return();
});

test('the activity subscription resumes from a cursor after a server restart', async () => {
  const stream = watchActivity();
  const { cursor } = await readNext(stream);
  await stream.return();
  const { id } = await addOriginal(9200);
  await hub.close();
  hub = await startHub({ databaseUrl, settings: { apiToken }, empty: true });
  const at = new Date();
  await hub.store.prisma.templateChange.create({
    data: { at, kind: 'DISCOVERED', vmid: 9200, name: 'x', templateId: id, clusterId: 'cluster1' },
  });
  const again = watchActivity({ after: cursor });
  const missed = await readNext(again);
  await again.return();
  expect(missed).toMatchObject({
    ...emptyEvent,
    templates: [{ databaseId: id }],
    changes: [{ kind: 'DISCOVERED', vmid: 9200 }],
  });
  const last = watchActivity({ after: missed.cursor });
  expect(await readNext(last)).toEqual({ ...emptyEvent, cursor: missed.cursor });
  await last.return();
});

test('an activity event is marked as incomplete if the cursor is unknown or too many rows changed', async () => {
  const lost = watchActivity({ after: 'unknown cursor' });
  const { cursor, complete } = await readNext(lost);
  expect(complete).toBe(false);
  const many = Array.from({ length: 501 }, (_, index) => ({ name: 'one of many', vmid: 20_000 + index }));
  await hub.store.prisma.template.createMany({ data: many });
  expect(await readNext(lost)).toMatchObject({ ...emptyEvent, complete: false });
  await lost.return();
  await hub.store.prisma.template.deleteMany({ where: { name: 'one of many' } });
  const after = watchActivity({ after: cursor });
  expect(await readNext(after)).toMatchObject({ ...emptyEvent, complete: false });
  await after.return();
});

test('a cluster-restricted subscriber receives no activity from other clusters', async () => {
  const { prisma } = hub.store;
  const tokens = createTokenService({ store: hub.store, clock: systemClock });
  const expiresAt = new Date(Date.now() + 60_000);
  const created = await tokens.create({ name: 'one', role: 'VIEWER', clusterIds: ['cluster2'], expiresAt });
  const stream = watchActivity({ token: created.text });
  await readNext(stream);
  await addOriginal(9300);
  await prisma.template.create({ data: { name: 'no cluster', vmid: 9301 } });
  await prisma.cluster.update({ where: { id: 'cluster1' }, data: { paused: true } });
  // Wait longer than the poll interval, so that any leaked change would arrive as a separate event.
  await systemClock.sleep(600);
  await prisma.replicationRun.create({ data: { clusterId: 'cluster2', trigger: 'TIMER' } });
  expect(await readNext(stream)).toMatchObject({ ...emptyEvent, runs: [{ status: 'QUEUED' }] });
  await stream.return();
});

test('family changes are sent only to subscribers who can access the family', async () => {
  const { prisma } = hub.store;
  const tokens = createTokenService({ store: hub.store, clock: systemClock });
  const expiresAt = new Date(Date.now() + 60_000);
  const created = await tokens.create({ name: 'two', role: 'VIEWER', clusterIds: ['cluster2'], expiresAt });
  await addOriginal(9400);
  const [stream, restricted] = [watchActivity(), watchActivity({ token: created.text })];
  await Promise.all([readNext(stream), readNext(restricted)]);

  const service = createFamilyService({ store: hub.store, clock: systemClock });
  const version = { pattern: 'original (?<version>.+)' };
  await service.save({ family: { name: 'x', originals: { vmids: [9400] }, version } });
  expect((await readNext(stream)).families).toMatchObject([{ name: 'x' }]);
  const promotion = { family: 'x', version: '9400', channel: 'stable', force: true, actor: 'anna' };
  await service.promote(promotion);
  const channels = [{ name: 'latest' }, { name: 'stable', version: '9400' }];
  expect(await readNext(stream)).toMatchObject({ ...emptyEvent, families: [{ name: 'x', channels }] });
  // The restricted subscriber must not have received any of the family events.
  await prisma.replicationRun.create({ data: { clusterId: 'cluster2', trigger: 'TIMER' } });
  expect(await readNext(restricted)).toMatchObject({ ...emptyEvent, runs: [{ status: 'QUEUED' }] });
  await readNext(stream);
  await service.remove({ name: 'x' });
  expect((await readNext(stream)).complete).toBe(false);
  await Promise.all([stream.return(), restricted.return()]);
});
