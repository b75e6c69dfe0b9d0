import { expect, test } from 'vitest';
import { keptMs } from './previous-images.ts';
import { listRemovedVmids, UndoPromise } from './undo-promise.ts';

/** Covers images of one name at time 0. Each has one copy, and the first has the VMID 100. */
function coverImages(count: number) {
  const clock = { now: 0 };
  const promise = new UndoPromise(() => clock.now);
  const disks = Array.from({ length: count }, (_, index) => ({ vmid: 100 + index, label: `image-${index}` }));
  for (const { label } of disks) promise.cover({ label, name: 'noble' });
  const mayLose = (lost: number) => promise.findBreach(disks, disks.slice(lost)) === undefined;
  return { clock, promise, disks, mayLose };
}

test.each([
  [1, 0, true],
  [1, 1, false],
  [10, 1, false],
  [11, 1, true],
  [11, 2, false],
])('of %i images, %i may go early: %s', (count, lost, expected) => {
  expect(coverImages(count).mayLose(lost)).toBe(expected);
});

test('the latest date that was ever shown counts', async () => {
  const { clock, promise, disks, mayLose } = coverImages(1);
  for (const time of [keptMs + 1000, 0]) {
    const shown = [{ keptUntil: new Date(time).toISOString(), copy: { vmid: 100 } }];
    await promise.readDates(async (_source, shape) => shape.parse(shown), disks);
  }
  clock.now = keptMs + 999;
  expect(mayLose(1)).toBe(false);
  clock.now += 1;
  expect(mayLose(1)).toBe(true);
});

test('people give up only the images that they remove', () => {
  const { promise, disks, mayLose } = coverImages(2);
  promise.noteRemoval(listRemovedVmids('template-hub replicate remove 100 --cluster lab'), disks);
  expect([mayLose(1), mayLose(2)]).toEqual([true, false]);
});
