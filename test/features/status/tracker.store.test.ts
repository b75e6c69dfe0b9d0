import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Prisma } from '../../../prisma/types.ts';
import {
  createProblemService,
  createProblemTracker,
  listProblems,
} from '../../../src/features/status/index.ts';
import { trackProblems } from '../../../src/features/status/tracker.ts';
import { announceDelayMs } from '../../../src/features/status/transitions.ts';
import type { Store } from '../../../src/store/store.ts';
import { createEventMessage } from '../../../src/webhooks/message.ts';
import { describeEvent, parseEventProblem } from '../../../src/webhooks/notification.ts';
import { openTemporaryStore } from '../../inventory/support/temporary-store.ts';
import { ManualClock } from '../../support/manual-clock.ts';
import { waitUntil } from '../../support/time-limit.ts';

let store: Store;
let remove: () => Promise<void>;
let clock: ManualClock;

beforeEach(async () => {
  ({ store, remove } = await openTemporaryStore());
  clock = new ManualClock();
  await store.prisma.cluster.create({
    data: { id: 'lab', name: 'Lab', host: '127.0.0.1', status: 'ONLINE', paused: true },
  });
});
afterEach(() => remove());

const setPaused = (paused: boolean) => store.prisma.cluster.updateMany({ data: { paused } });
const readEvents = () => store.prisma.hubEvent.findMany({ orderBy: { id: 'asc' } });

/** Runs two trackers on the same database, and advances the clock while both are idle. */
async function runServers(...advances: number[]): Promise<void> {
  const stopping = new AbortController();
  const options = { store, clock, settled: async () => undefined };
  const servers = [1, 2].map(() => createProblemTracker(options).run(stopping.signal));
  for (const ms of [...advances, 0]) {
    await waitUntil(() => clock.sleeping === 2);
    await clock.advance(ms);
  }
  stopping.abort();
  await Promise.all(servers);
}

test('two servers announce the start and the end of a problem once, also across restarts', async () => {
  const since = new Date(clock.now());
  await runServers(announceDelayMs - 1000);
  expect(await readEvents()).toEqual([]);
  await runServers(1000);
  expect(await readEvents()).toHaveLength(1);
  await runServers(announceDelayMs);
  expect(await listProblems(store, clock)).toMatchObject([{ code: 'PAUSED', since }]);

  const transaction = vi.spyOn(store, 'transaction');
  await trackProblems(store, clock);
  expect(transaction).not.toHaveBeenCalled();

  await store.prisma.cluster.updateMany({ data: { status: 'UNREACHABLE' } });
  await runServers();
  expect(await readEvents()).toHaveLength(1);
  await store.prisma.cluster.updateMany({ data: { status: 'ONLINE', paused: false } });
  await runServers();
  const events = await readEvents();
  const problem = { since: since.toISOString(), commands: ['template-hub replicate resume lab'] };
  expect(
    events.map((event): unknown => JSON.parse(createEventMessage({ id: 1, webhookId: 1 }, event).body)),
  ).toMatchObject(
    ['PROBLEM_OPENED', 'PROBLEM_RESOLVED'].map((event) => ({
      event,
      data: { clusterId: 'lab', code: 'PAUSED', problem },
    })),
  );
  expect(
    events.map((event) => createEventMessage({ id: 1, webhookId: 1, format: 'NTFY' }, event).body),
  ).toEqual([
    expect.stringMatching(/\n\n# .*Template Hub host:\ntemplate-hub replicate resume lab$/),
    expect.stringMatching(/^Resolved: /),
  ]);
  expect(await store.prisma.problemRecord.count()).toBe(0);
});

test('a problem can be acknowledged before it is recorded, until it recurs', async () => {
  const service = createProblemService({ store, clock });
  const key = (await listProblems(store, clock))[0]?.key ?? '';
  await expect(service.acknowledge('unknown', null)).rejects.toMatchObject({ code: 'PROBLEM_NOT_FOUND' });
  const acknowledgedUntil = new Date(clock.now() + 10 * announceDelayMs);
  await service.acknowledge(key, acknowledgedUntil);
  await runServers(announceDelayMs);
  expect(await listProblems(store, clock)).toMatchObject([{ acknowledged: true, acknowledgedUntil }]);
  await service.unacknowledge(key);
  expect(await listProblems(store, clock)).toMatchObject([{ acknowledged: false }]);

  await service.acknowledge(key, null);
  await setPaused(false);
  await trackProblems(store, clock);
  await setPaused(true);
  expect(await listProblems(store, clock)).toMatchObject([{ acknowledged: false }]);
  expect(await readEvents()).toEqual([]);
});

const setNode = (state: 'ONLINE' | 'OFFLINE' | 'UNKNOWN') =>
  store.prisma.node.updateMany({ data: { state } });
const setCluster = (data: Prisma.ClusterUpdateManyMutationInput) => store.prisma.cluster.updateMany({ data });
const exclude = () => setCluster({ filePolicy: JSON.stringify({ nodes: { exclude: ['pve3'] } }) });

test.each<[string, () => Promise<unknown>, boolean[], string[]]>([
  ['returns', () => setNode('ONLINE'), [true], []],
  ['becomes unknown', () => setNode('UNKNOWN'), [], ['WARNING']],
  ['is excluded', exclude, [false], ['INFO']],
  ['is removed', () => store.prisma.node.deleteMany(), [false], []],
  ['loses its cluster', () => setCluster({ configured: false }), [false], []],
])('an offline node that %s', async (_, change, recoveries, severities) => {
  await setPaused(false);
  await store.prisma.node.create({ data: { clusterId: 'lab', name: 'pve3', state: 'OFFLINE' } });
  await runServers(announceDelayMs);
  await change();
  await runServers(announceDelayMs);
  const [opened, ...later] = await readEvents();
  expect(later.map((event) => parseEventProblem(event).recovered)).toEqual(recoveries);
  expect(later.map((event) => describeEvent(event).text.startsWith('Resolved'))).toEqual(recoveries);
  expect(later.map(({ message }) => message)).not.toContain(opened?.message);
  expect((await listProblems(store, clock)).map(({ severity }) => severity)).toEqual(severities);
});
