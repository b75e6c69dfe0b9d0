import { expect, test } from 'vitest';
import { patchOriginals, reuseOriginals } from '../../../../src/dashboard/pages/templates/originals.ts';
import { createActivity, createOriginal, createOrphan, createStep } from '../../support/rows.ts';

const copying = { id: 'step-1', phase: 'CLONING', percent: 10, cloneSourceNode: null } as const;
const moving = createOriginal({ vmid: 9000 }, [
  { node: 'lab1' },
  { node: 'lab2', status: 'IN_PROGRESS', step: copying },
]);
const still = {
  ...createOriginal({ vmid: 9001 }, [{ node: 'lab1' }, { node: 'lab2' }]),
  versionedName: 'noble',
};
const cached = { rows: [moving, still], total: 2 };

test('patchOriginals applies the progress of a step only to the affected template and node', () => {
  const patched = patchOriginals(cached, createActivity({ steps: [createStep({ percent: 40 })] }));
  expect(patched?.rows[0]?.placements[1]?.step?.percent).toBe(40);
  expect(patched?.rows[0]?.placements[0]).toBe(moving.placements[0]);
  expect(patched?.rows[1]).toBe(still);
});

test('patchOriginals preserves the object identity of unchanged placements when a template is updated', () => {
  const updated = createOriginal({ vmid: 9000 }, [{ node: 'lab2' }, { node: 'lab1' }]);
  const patched = patchOriginals(cached, createActivity({ templates: [updated, structuredClone(still)] }));
  expect(patched?.rows[0]?.placements.map(({ status }) => status)).toEqual(['PRESENT', 'PRESENT']);
  expect(patched?.rows[0]?.placements[0]).toBe(moving.placements[0]);
  expect(patched?.rows[1]).toBe(still);
});

test('patchOriginals requests a refetch when an original template is added', () => {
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

test('patchOriginals requests a refetch when a name may pass to another original', () => {
  const displaced = { ...createOriginal({ vmid: 8000 }), displacedByVmid: 9000 };
  const patch = (event: Parameters<typeof createActivity>[0]) =>
    patchOriginals({ rows: [displaced, moving, still], total: 3 }, createActivity(event));
  expect(patch({ templates: [{ ...moving, state: 'MISSING' }] })).toBeUndefined();
  expect(patch({ templates: [{ ...moving, versionedName: 'bad' }] })).toBeUndefined();
  expect(patch({ templates: [{ ...still, versionedName: 'debian-12' }] })).toBeUndefined();
  expect(patch({ templates: [{ ...still, versionedName: 'jammy' }] })).toBeDefined();
  expect(patch({ steps: [createStep({ percent: 40 })] })).toBeDefined();
});

test('patchOriginals lists a replica only while it is orphaned', () => {
  const orphan = createOrphan(100, 'lab2');
  expect(patchOriginals(cached, createActivity({ templates: [orphan] }))).toBeUndefined();
  const attached = createActivity({ templates: [{ ...orphan, state: 'PRESENT' }] });
  expect(patchOriginals({ rows: [orphan, still], total: 2 }, attached)).toEqual({ rows: [still], total: 1 });
});

test('reuseOriginals keeps the cached row objects if a refetch returns unchanged data', () => {
  const { rows } = reuseOriginals(cached, structuredClone(cached));
  expect(rows.map((row, index) => row === cached.rows[index])).toEqual([true, true]);
});
