import { randomUUID } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import type { Prisma } from '../../prisma/types.ts';
import { createTemplateHub } from '../../src/app/main.ts';
import { createHistoryPruner, pruneHistory } from '../../src/store/history-pruner.ts';
import type { Store } from '../../src/store/store.ts';
import { createLogger } from '../../src/telemetry/logger.ts';
import { pruneDeliveries } from '../../src/webhooks/outbox.ts';
import { createTestConfig } from '../support/config.ts';
import { createTestDatabase, openTestStore } from '../support/database.ts';
import { ManualClock } from '../support/manual-clock.ts';

const hour = 3_600_000;
const now = Date.UTC(2026, 0, 1);
const old = new Date(now - 100 * hour);
const retention = { historyMs: 10 * hour, auditMs: 200 * hour };
const clusterId = 'lab';

let folder: string;
let url: string;
let store: Store;

beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'hub-history-'));
  url = await createTestDatabase(join(folder, 'hub.db'));
  store = await openTestStore({ url });
  await store.prisma.cluster.createMany({
    data: [clusterId, 'remote'].map((id) => ({ id, name: id, host: id })),
  });
});

afterEach(async () => {
  await store.close();
  rmSync(folder, { recursive: true });
});

const prune = () => pruneHistory(store.prisma, { ...retention, now });
const byId = { orderBy: { id: 'asc' } } as const;
const readRuns = async () => (await store.prisma.replicationRun.findMany(byId)).map(({ id }) => id);
const readChanges = async () => (await store.prisma.templateChange.findMany(byId)).map(({ id }) => id);

async function addRun(overrides: Partial<Prisma.ReplicationRunCreateManyInput> = {}): Promise<number> {
  const data = { clusterId, kind: 'REMOVAL', trigger: 'TIMER', status: 'FINISHED', finishedAt: old } as const;
  return (await store.prisma.replicationRun.create({ data: { ...data, ...overrides } })).id;
}

/** Adds an expired run with one step and returns the run's ID. */
async function addStep(overrides: Partial<Prisma.ReplicationStepCreateManyInput>): Promise<number> {
  const runId = await addRun();
  const data = { runId, clusterId, sourceVmid: 100, targetNode: 'pve2', method: 'LOCAL', name: 'debian' };
  await store.prisma.replicationStep.create({
    data: { ...data, phase: 'DONE', token: randomUUID(), ...overrides },
  });
  return runId;
}

async function addChange(overrides: Partial<Prisma.TemplateChangeCreateManyInput> = {}): Promise<number> {
  const data = { at: old, kind: 'OUTDATED', vmid: 100, name: 'debian' } as const;
  return (await store.prisma.templateChange.create({ data: { ...data, ...overrides } })).id;
}

function addTemplate(vmid: number, overrides: Partial<Prisma.TemplateCreateManyInput> = {}) {
  return store.prisma.template.create({ data: { clusterId, vmid, name: 'debian', ...overrides } });
}

function addAuditEvent(ageMs: number) {
  return store.prisma.auditEvent.create({
    data: { at: new Date(now - ageMs), actor: 'admin', action: 'scan' },
  });
}

it('pruning deletes expired runs and their steps but keeps the latest replication run', async () => {
  await addStep({ vmid: 200 });
  await addRun({ kind: 'REPLICATION' });
  const kept = [
    await addRun({ kind: 'REPLICATION' }),
    await addRun({ finishedAt: new Date(now) }),
    await addRun({ status: 'RUNNING', createdAt: old, finishedAt: null }),
  ];
  await prune();
  expect(await readRuns()).toEqual(kept);
  expect(await store.prisma.replicationStep.count()).toBe(0);
});

it('pruning keeps the latest build run of each family', async () => {
  await addRun({ kind: 'BUILD', family: 'debian' });
  const kept = [
    await addRun({ kind: 'REPLICATION' }),
    await addRun({ kind: 'BUILD', family: 'debian' }),
    await addRun({ kind: 'BUILD', family: 'rocky' }),
  ];
  await addRun({ kind: 'BUILD' });
  await prune();
  expect(await readRuns()).toEqual(kept);
});

it('pruning keeps a run that still has a guest to clean up', async () => {
  await addTemplate(203);
  await addStep({ phase: 'FAILED' });
  await addStep({ kind: 'REMOVE', phase: 'FAILED', vmid: 204 });
  const kept = [
    await addStep({ phase: 'ROLLING_BACK' }),
    await addStep({ phase: 'FAILED', vmid: 201 }),
    await addStep({ kind: 'TRANSFER', phase: 'CANCELLED', vmid: 202 }),
    await addStep({ kind: 'REMOVE', phase: 'FAILED', vmid: 203 }),
  ];
  await prune();
  expect(await readRuns()).toEqual(kept);
});

it('pruning keeps the most recent steps that created or removed each tracked template', async () => {
  await addTemplate(200);
  await addTemplate(201, { state: 'MISSING' });
  await addTemplate(300, { clusterId: 'remote' });
  await addStep({ vmid: 200 });
  await addStep({ vmid: 300 });
  const kept = [
    await addStep({ vmid: 200 }),
    await addStep({ kind: 'REMOVE', vmid: 200 }),
    await addStep({ vmid: 201 }),
    await addStep({ kind: 'TRANSFER', remoteClusterId: 'remote', remoteVmid: 300 }),
  ];
  await prune();
  expect(await readRuns()).toEqual(kept);
});

it('pruning keeps the record of a permanently rejected copy until a later copy succeeds', async () => {
  await addTemplate(100);
  const rejected = await addStep({ phase: 'FAILED', rejectedAt: old });
  await prune();
  expect(await readRuns()).toEqual([rejected]);
  await addStep({ vmid: 200 });
  await prune();
  expect(await readRuns()).not.toContain(rejected);
});

it('pruning keeps the runs of a class until the class is deleted', async () => {
  const { id: classId } = await store.prisma.class.create({ data: { name: 'Linux', clusterId } });
  const run = await addRun({ kind: 'CLASS_DEPLOY', classId });
  await prune();
  expect(await readRuns()).toEqual([run]);
  await store.prisma.class.updateMany({ data: { state: 'DELETED' } });
  await prune();
  expect(await readRuns()).toEqual([]);
});

it('pruning keeps the history entries that record when a replica became outdated', async () => {
  const outdated = await addTemplate(200, { state: 'OUTDATED' });
  await addChange();
  await addChange({ templateId: (await addTemplate(201)).id });
  const kept = [
    await addChange({ templateId: outdated.id }),
    await addChange({ at: new Date(now) }),
    await addChange(),
  ];
  await prune();
  expect(await readChanges()).toEqual(kept);
});

it('pruning keeps expired template changes until they are delivered to webhooks', async () => {
  await addChange();
  const [pending, unqueued, newest] = [await addChange(), await addChange(), await addChange()];
  const deliveries = { create: { changeId: pending } };
  await store.prisma.webhook.create({
    data: { url: 'http://127.0.0.1/', secret: 'unused', cursor: pending, deliveries },
  });
  await prune();
  expect(await readChanges()).toEqual([pending, unqueued, newest]);
  await store.prisma.webhookDelivery.updateMany({ data: { deliveredAt: old } });
  await prune();
  expect(await readChanges()).toEqual([unqueued, newest]);
});

it('pruning keeps expired events until they are delivered to webhooks', async () => {
  const { hubEvent, webhook, webhookDelivery } = store.prisma;
  const add = () => hubEvent.create({ data: { at: new Date(0), kind: 'CLUSTER_RECOVERED' } });
  await add();
  const [pending, unqueued] = [await add(), await add()];
  const deliveries = { create: { changeId: 0, eventId: pending.id } };
  await webhook.create({
    data: { url: 'http://127.0.0.1/', secret: 'unused', eventCursor: pending.id, deliveries },
  });
  await pruneDeliveries(store, now);
  expect(await hubEvent.findMany(byId)).toEqual([pending, unqueued]);
  await webhookDelivery.updateMany({ data: { deliveredAt: old } });
  await pruneDeliveries(store, now);
  expect(await hubEvent.findMany()).toEqual([unqueued]);
});

it('the change feed still reports new writes after its entries for deleted rows are pruned', async () => {
  const start = await store.changes.findEnd();
  await addStep({});
  const beforePruning = await store.changes.findEnd();
  await prune();
  const change = await addChange();
  await prune();
  const until = await store.changes.findEnd();
  for (const after of [start, beforePruning]) {
    const entries = await store.changes.read({ after, until, limit: 10 });
    expect(entries).toMatchObject([{ kind: 'TemplateChange', key: String(change) }]);
  }
});

it('pruning deletes nothing if the retention periods are 0', async () => {
  const run = await addRun();
  await addAuditEvent(1000 * hour);
  await pruneHistory(store.prisma, { historyMs: 0, auditMs: 0, now });
  expect(await readRuns()).toEqual([run]);
  expect(await store.prisma.auditEvent.count()).toBe(1);
});

it('the history pruner runs hourly and continues after a failure', async () => {
  const clock = new ManualClock(now);
  const logger = { warn: vi.fn<() => void>() };
  const pruner = createHistoryPruner({ store, clock, logger, ...retention });
  onTestFinished(() => pruner.stop());
  await addAuditEvent(retention.auditMs);
  await store.prisma.$executeRaw`ALTER TABLE audit_events RENAME TO unavailable`;
  pruner.start();
  await expect.poll(() => clock.sleeping).toBe(1);
  await store.prisma.$executeRaw`ALTER TABLE unavailable RENAME TO audit_events`;
  await clock.advance(hour);
  await expect.poll(() => clock.sleeping).toBe(1);
  expect(await store.prisma.auditEvent.count()).toBe(0);
  expect(logger.warn).toHaveBeenCalledOnce();
});

it('keeps a run that left volumes behind, but not one that only skipped volumes', async () => {
  const volumes = [{ clusterId, node: 'pve2', volume: 'local-lvm:vm-500-disk-0', vmid: 500 }];
  const kept = await addStep({ parameters: JSON.stringify({ leftVolumes: volumes }) });
  await addStep({ parameters: JSON.stringify({ leftVolumes: [], skippedVolumes: volumes }) });
  await prune();
  expect(await readRuns()).toEqual([kept]);
});

it('an idle server prunes the history and the audit log using separate retention periods', async () => {
  await addRun();
  await addAuditEvent(300 * hour);
  const recent = await addAuditEvent(100 * hour);
  const settings = { historyRetention: retention.historyMs, auditRetention: retention.auditMs };
  const hub = await createTemplateHub({
    config: createTestConfig({ databaseUrl: url, clusters: [], offline: true, ...settings }),
    logger: createLogger({ level: 'fatal', format: 'json' }),
    clock: new ManualClock(now),
  });
  try {
    await hub.start();
    await expect.poll(readRuns).toEqual([]);
    expect(await store.prisma.auditEvent.findMany()).toEqual([recent]);
  } finally {
    await hub.stop();
  }
});
