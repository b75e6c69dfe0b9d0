import { expect, test } from 'vitest';
import { createRandom } from '../../features/replication/support/random.ts';
import { AckTracker } from './server-kills/ack-tracker.ts';
import { killServers } from './server-kills/kill-servers.ts';

test('writes that the server has acknowledged are preserved when it is killed with SIGKILL', async () => {
  const report = await killServers({ kills: 3, random: createRandom(1) });
  expect(report).toMatchObject({ kills: 3, integrity: 3, lost: [] });
  expect(report.acknowledged).toBeGreaterThan(10);
});

test('AckTracker reports a lost write only if the write was acknowledged', () => {
  const tracker = new AckTracker();
  tracker.acknowledge('token a', 'GOOD');
  tracker.acknowledge('token b', 'GOOD');
  tracker.send('token b', 'REVOKED');
  tracker.send('token c', 'GOOD');
  const found = new Map([['token b', 'REVOKED']]);
  expect(tracker.compare(found)).toEqual(['token a is GONE, not GOOD']);
  // The observed state becomes the expected state.
  expect(tracker.compare(new Map([['token c', 'GOOD']]))).toEqual([
    'token b is GONE, not REVOKED',
    'token c is GOOD, not GONE',
  ]);
});
