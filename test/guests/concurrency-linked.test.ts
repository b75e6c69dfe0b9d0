import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { selectLinkedClones, toSchedulable } from '../../src/guests/concurrency.ts';
import { buildStep } from '../features/replication/support/rows.ts';

function step(id: number, storages: string[], guestKind: 'QEMU' | 'LXC' = 'QEMU') {
  return toSchedulable(buildStep({ id, guestKind }, { full: false, storages }));
}

test('the scheduler allows at most four concurrent linked clone operations per storage', async () => {
  const storage = fc.constantFrom('nas', 'pve1/data', 'pve2/data');
  const list = fc.array(fc.array(storage, { minLength: 1, maxLength: 2 }), { maxLength: 20 });
  await fc.assert(
    fc.property(list, list, (waiting, working) => {
      const ready = waiting.map((storages, id) => step(id, storages));
      const running = selectLinkedClones({
        ready: working.map((storages, id) => step(100 + id, storages)),
        running: [],
      });
      const chosen = selectLinkedClones({ ready, running });
      for (const key of ['nas', 'pve1/data', 'pve2/data']) {
        const count = [...running, ...chosen].filter(({ storages }) => storages.includes(key)).length;
        expect(count).toBeLessThanOrEqual(4);
      }
    }),
  );
});

test('the scheduler creates linked clones of the same container one at a time', () => {
  const ready = [step(1, ['a'], 'LXC'), step(2, ['b'], 'LXC')];
  expect(selectLinkedClones({ ready, running: [] }).map(({ row }) => row.id)).toEqual([1]);
});
