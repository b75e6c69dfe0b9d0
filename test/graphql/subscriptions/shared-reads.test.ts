import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { shareReads } from '../../../src/graphql/subscriptions/shared-reads.ts';
import { isUnchanged } from '../../../src/store/revision.ts';

test('shares a database read only within one event loop tick if the table versions are unknown', async () => {
  let version = 0;
  const revision = { current: () => ({ get: () => (version += 1) }) } as const;
  let reads = 0;
  const share = shareReads({ revision }, ['templates'], async (key: string) => `${key} ${(reads += 1)}`);
  const read = async (key: string) => share(key).value;
  expect(await Promise.all([read('a'), read('a'), read('b')])).toEqual(['a 1', 'a 1', 'b 2']);
  await nextTurn();
  expect(await read('a')).toBe('a 3');
});

test('returns the table versions of a shared read so that callers can detect a later write', async () => {
  let written = 0;
  const revision = {
    current: () => {
      const now = written;
      return { get: () => now };
    },
  };
  const share = shareReads({ revision }, ['runs'], async () => `state ${written}`);
  expect(await share('run').value).toBe('state 0');
  written = 1;
  const { versions, value } = share('run');
  expect(await value).toBe('state 0');
  expect(isUnchanged(['runs'], versions, revision.current())).toBe(false);
  await nextTurn();
  expect(await share('run').value).toBe('state 1');
});
