/** Tests what an evaluation of several clusters means for the rest of the process, and for its shutdown. */
import { ok } from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { createTemplateHub } from '../../src/app/main.ts';
import { abandonEvaluations, readEvaluation } from '../../src/features/placements/index.ts';
import { createSilentLogger } from '../../src/telemetry/logger.ts';
import { createTestConfig } from '../support/config.ts';
import { createTestDatabase } from '../support/database.ts';
import { ManualClock } from '../support/manual-clock.ts';
import { reusePrisma } from '../support/reused-prisma.ts';
import { watchStatements } from '../support/watch-statements.ts';

const clusterIds = Array.from({ length: 20 }, (_, index) => `lab${index + 10}`);
/** Five clusters are read at once. */
const readsPerEvaluation = clusterIds.length / 5;
const families = [{ name: 'debian', originals: { names: ['*'] }, version: { pattern: '(?<version>.+)' } }];

async function openFleet() {
  const folder = mkdtempSync(join(tmpdir(), 'hub-shutdown-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const databaseUrl = await createTestDatabase(join(folder, 'hub.db'));
  const config = createTestConfig({ databaseUrl, clusters: [] });
  const clock = new ManualClock();
  const logger = createSilentLogger();
  const hub = await createTemplateHub({ config, logger, clock, createPrisma: reusePrisma });
  await hub.store.prisma.cluster.createMany({ data: clusterIds.map((id) => ({ id, name: id, host: id })) });
  const evaluate = () => readEvaluation({ store: hub.store, clock });
  return { hub, config, evaluate, errors: vi.spyOn(logger, 'error') };
}

/** Counts the reads of the clusters' state, each of which has one query for blockers. `started` resolves at the first. */
function watchReads() {
  const { promise: started, resolve } = Promise.withResolvers<void>();
  const reads = { count: 0, started };
  const stop = watchStatements((text) => {
    if (!/FROM \S*plan_blockers/.test(text)) return;
    reads.count += 1;
    resolve();
  });
  onTestFinished(stop);
  return reads;
}

test('other work runs between two clusters', async () => {
  const { hub, evaluate } = await openFleet();
  onTestFinished(() => hub.stop());
  let turns = 0;
  let next = setImmediate(function count() {
    turns += 1;
    next = setImmediate(count);
  });
  onTestFinished(() => clearImmediate(next));
  expect((await evaluate()).clusters).toHaveLength(clusterIds.length);
  expect(turns).toBeGreaterThanOrEqual(clusterIds.length - 1);
});

test('no caller gets a part of an abandoned evaluation, then or later', async () => {
  const { hub, evaluate } = await openFleet();
  onTestFinished(() => hub.stop());
  const reads = watchReads();
  const evaluation = evaluate();
  await reads.started;
  abandonEvaluations(hub.store);
  await expect(evaluation).rejects.toMatchObject({ code: 'SHUTTING_DOWN' });
  await expect(evaluate()).rejects.toMatchObject({ code: 'SHUTTING_DOWN' });
  expect(reads.count).toBe(1);
});

test('a server that stops abandons its first evaluation, and logs no error', async () => {
  const { hub, errors } = await openFleet();
  const reads = watchReads();
  await hub.start();
  await reads.started;
  await hub.stop();
  expect(reads.count).toBeLessThan(readsPerEvaluation);
  expect(errors).not.toHaveBeenCalled();
});

test('a server that stops during a reload abandons the evaluation, and starts no new services', async () => {
  const { hub, config, errors } = await openFleet();
  const { jobs } = hub;
  const reads = watchReads();
  await hub.start();
  const reloaded = hub.reload({ ...config, families }).catch((error: unknown) => error);
  await reads.started;
  await hub.stop();
  expect(reads.count).toBeLessThan(readsPerEvaluation);
  expect(await reloaded).toMatchObject({ code: 'SHUTTING_DOWN' });
  expect(hub.jobs).toBe(jobs);
  expect(errors).not.toHaveBeenCalled();
});

test('a failed stop during a reload keeps the configuration, and fails no later reload or shutdown', async () => {
  const { hub, config } = await openFleet();
  onTestFinished(() => hub.stop());
  await hub.start();
  const { jobs } = hub;
  ok(jobs);
  const failure = new Error('Failed to stop');
  const stop = jobs.stop.bind(jobs);
  vi.spyOn(jobs, 'stop').mockImplementation(() => stop().then(() => Promise.reject(failure)));

  await expect(hub.reload({ ...config, families })).rejects.toBe(failure);
  expect(hub.jobs).not.toBe(jobs);
  expect(await hub.store.prisma.family.count()).toBe(0);

  expect(await hub.reload({ ...config, families })).toHaveLength(1);
  expect(await hub.store.prisma.family.count()).toBe(1);
});

test('a command that stops finishes its evaluation', async () => {
  const { hub, errors } = await openFleet();
  const reads = watchReads();
  hub.jobs?.events.emit('assigned', clusterIds);
  await reads.started;
  await hub.stop();
  expect(reads.count).toBe(readsPerEvaluation);
  expect(errors).not.toHaveBeenCalled();
});
