import { expect, test } from 'vitest';
import { createRandom } from '../../features/replication/support/random.ts';
import { AckTracker } from './server-kills/ack-tracker.ts';
import { killServers } from './server-kills/kill-servers.ts';

test('servers that get SIGKILL while clients write lose nothing that was answered as done', async () => {
  const report = await killServers({ kills: 3, random: createRandom(1) });
  expect(report).toMatchObject({ kills: 3, integrity: 3, lost: [] });
  expect(report.acknowledged).toBeGreaterThan(10);
}, 300_000);

test('what was answered as done has to be there; what was only sent may be', () => {
  const book = new AckTracker();
  book.acknowledge('token a', 'GOOD');
  book.acknowledge('token b', 'GOOD');
  book.send('token b', 'REVOKED');
  book.send('token c', 'GOOD');
  const found = new Map([['token b', 'REVOKED']]);
  expect(book.compare(found)).toEqual(['token a is GONE, not GOOD']);
  // What was seen once does not change by itself.
  expect(book.compare(new Map([['token c', 'GOOD']]))).toEqual([
    'token b is GONE, not REVOKED',
    'token c is GOOD, not GONE',
  ]);
});
