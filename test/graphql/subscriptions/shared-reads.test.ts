import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { shareReads } from '../../../src/graphql/subscriptions/shared-reads.ts';
import { isUnchanged } from '../../../src/store/revision.ts';

test('shareReads deduplicates reads within one event loop tick, even if the table versions keep changing', async () => {
  let version = 0;
  const revision = { current: () => ({ get: () => (version += 1) }) } as const;
  let reads = 0;
  const share = shareReads({ revision }, ['templates'], async (key: string) => `${key} ${(reads += 1)}`);
  const read = async (key: string) => share(key).value;
  expect(await Promise.all([read('a'), read('a'), read('b')])).toEqual(['a 1', 'a 1', 'b 2']);
  await nextTurn();
  expect(await read('a')).toBe('a 3');
});

test('shareReads returns the table versions with each result so that callers can detect stale data', async () => {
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
