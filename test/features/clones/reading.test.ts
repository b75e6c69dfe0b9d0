import { expect, test } from 'vitest';
import { shareReading } from '../../../src/features/clones/reading.ts';
import { FakeCluster, fakeTemplate } from '../../inventory/support/fake-cluster.ts';

function openReader(signal?: AbortSignal) {
  const cluster = new FakeCluster();
  cluster.guests = [fakeTemplate(900, 'pve1')];
  return {
    clock: cluster.clock,
    read: shareReading({ ...cluster.client, isRoot: true }, signal),
    countReads: () => cluster.takeCalls().filter((path) => path.endsWith('/config')).length,
  };
}

test('concurrent callers share one reading, which is dropped after a minute', async () => {
  const { clock, read, countReads } = openReader();
  await Promise.all([read(), read()]);
  expect(countReads()).toBe(1);
  await clock.advance(59_999);
  await read();
  expect(countReads()).toBe(0);
  await clock.advance(1);
  await read();
  expect(countReads()).toBe(1);
});

test('the timer that drops a reading does not outlive the server', async () => {
  const stopping = new AbortController();
  const { clock, read } = openReader(stopping.signal);
  await read();
  expect(clock.nextWake).toBe(clock.now() + 60_000);
  stopping.abort();
  expect(clock.nextWake).toBeUndefined();
});
