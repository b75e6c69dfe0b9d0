import { beforeEach, expect, test } from 'vitest';
import { createTemplateCache, type TemplateCache } from '../../../src/inventory/scan/cache.ts';
import { confirmObservation } from '../../../src/inventory/scan/confirmation.ts';
import { checkLocks, willReleaseLock } from '../../../src/inventory/scan/locks.ts';
import { observeCluster } from '../../../src/inventory/scan/scanner.ts';
import { FakeCluster, fakeTemplate, localStorage } from '../support/fake-cluster.ts';

let cluster: FakeCluster;
let cache: TemplateCache;

beforeEach(() => {
  cluster = new FakeCluster();
  cache = createTemplateCache();
  cluster.storages = ['pve1', 'pve2', 'pve3'].map((node) => localStorage(node));
});

function setLock(lock: string | undefined, node = 'pve1') {
  cluster.guests = [fakeTemplate(100, node, { lock, config: lock ? { lock } : {} })];
}

/** @param task - The type and the ID, as in a UPID. */
function startTask(node: string, task: string) {
  const startTime = Math.floor(cluster.clock.now() / 1000)
    .toString(16)
    .toUpperCase();
  cluster.tasks.push({ node, upid: `UPID:${node}:00000001:00000001:${startTime}:${task}:root@pam:` });
}

function scan() {
  const { client, clock } = cluster;
  return observeCluster({ client, clock, cache, clusterId: 'lab', known: [] });
}

test.each([
  ['a running task', {}, 60, true],
  ['a finished task', { running: false }, 60, false],
  ["another guest's task", { id: '101' }, 60, false],
  ['a task that has run for almost a day', {}, 86_399, true],
  ['a task that has run for a day', {}, 86_400, false],
])('whether %s will release a lock', (_title, changes, seconds, expected) => {
  const task = { type: 'vzdump', id: '100', running: true, startTime: 0, ...changes };
  expect(willReleaseLock(task, { vmid: 100, lock: 'backup' }, seconds * 1000)).toBe(expected);
});

test.each([
  ['backup', 'pve1', 'vzdump:', true],
  ['backup', 'pve2', 'vzdump:', false],
  ['migrate', 'pve2', 'qmigrate:100', true],
  ['migrate', 'pve2', 'qmigrate:101', false],
])('the %s lock of a template on pve1, while %s runs %s', async (lock, node, task, isLockTemporary) => {
  setLock(lock);
  // This lock makes the scan list the tasks of pve2 in any case.
  cluster.guests.push(fakeTemplate(200, 'pve2', { lock: 'backup', config: { lock: 'backup' } }));
  startTask(node, task);
  const observation = await scan();
  expect(observation.templates[0]).toMatchObject({ isLockTemporary });
  const options = { client: cluster.client, observation, cache, nodes: ['pve1'], sources: [] };
  expect((await confirmObservation(options)).templates[0]).toMatchObject({ isLockTemporary });
});

test.each([
  ['has ended', () => setLock(undefined), true],
  ['has moved the template', () => setLock(undefined, 'pve2'), true],
  ['cannot be checked', () => cluster.faults.set('/nodes/', 'FORBIDDEN'), false],
])('a lock whose task %s since the template was read', async (_title, change, isLockTemporary) => {
  setLock('migrate');
  const observation = await scan();
  change();
  const { templates } = await checkLocks(observation, { client: cluster.client, cache });
  expect(templates).toMatchObject([{ isLockTemporary }]);
});

test.each([
  ['is listed', 'backup', true, false],
  ['is not listed', undefined, true, true],
  ['is not listed, and that no task holds', undefined, false, false],
])('whether a lock that %s calls for another scan', async (_title, lock, hasTask, expected) => {
  cluster.guests = [fakeTemplate(100, 'pve1', { lock, config: { lock: 'backup' } })];
  if (hasTask) startTask('pve1', 'vzdump:100');
  await scan();
  expect(cache.lastScan === undefined).toBe(expected);
});

test('the check makes no request unless a template is locked', async () => {
  setLock(undefined);
  const observation = await scan();
  cluster.takeCalls();
  await checkLocks(observation, { client: cluster.client, cache });
  expect(cluster.takeCalls()).toEqual([]);
});
