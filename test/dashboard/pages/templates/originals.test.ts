import { expect, test } from 'vitest';
import { patchOriginals, reuseOriginals } from '../../../../src/dashboard/pages/templates/originals.ts';
import { createActivity, createOriginal, createStep } from '../../support/rows.ts';

const copying = { id: 'step-1', phase: 'CLONING', percent: 10 } as const;
const moving = createOriginal({ vmid: 9000 }, [
  { node: 'lab1' },
  { node: 'lab2', status: 'BEING_MADE', step: copying },
]);
const still = createOriginal({ vmid: 9001 }, [{ node: 'lab1' }, { node: 'lab2' }]);
const cached = { rows: [moving, still], total: 2 };

test('only the place that a copy goes to is another one when it goes on', () => {
  const patched = patchOriginals(cached, createActivity({ steps: [createStep({ percent: 40 })] }));
  expect(patched?.rows[0]?.placements[1]?.step?.percent).toBe(40);
  expect(patched?.rows[0]?.placements[0]).toBe(moving.placements[0]);
  expect(patched?.rows[1]).toBe(still);
});

test('a row that is told anew keeps what of it is equal', () => {
  const told = createOriginal({ vmid: 9000 }, [{ node: 'lab2' }, { node: 'lab1' }]);
  const patched = patchOriginals(cached, createActivity({ templates: [told, structuredClone(still)] }));
  expect(patched?.rows[0]?.placements.map(({ status }) => status)).toEqual(['PRESENT', 'PRESENT']);
  expect(patched?.rows[0]?.placements[0]).toBe(moving.placements[0]);
  expect(patched?.rows[1]).toBe(still);
});

test('news of others change nothing, new originals are asked for, and those that are gone go', () => {
  const other = createStep({ databaseId: 7, percent: 40 });
  expect(patchOriginals(cached, createActivity({ steps: [other] }))).toBe(cached);
  const replica = { ...createOriginal({ vmid: 9100 }), isReplica: true };
  expect(patchOriginals(cached, createActivity({ templates: [replica] }))).toBe(cached);
  expect(
    patchOriginals(cached, createActivity({ templates: [createOriginal({ vmid: 9002 })] })),
  ).toBeUndefined();
  const gone = patchOriginals(cached, createActivity({ removedTemplateIds: [moving.id] }));
  expect(gone).toEqual({ rows: [still], total: 1 });
});

test('an answer that says the same leaves the rows as they are', () => {
  const { rows } = reuseOriginals(cached, structuredClone(cached));
  expect(rows.map((row, index) => row === cached.rows[index])).toEqual([true, true]);
});
