import { expect, test } from 'vitest';
import { createProblem } from '../../../src/domain/problem.ts';
import { parseCause } from '../../../src/domain/reason.ts';
import { adviseOnSpace } from '../../../src/features/status/missing-space.ts';
import type { TemplateRow } from '../../../src/inventory/template-rows.ts';
import { templateRow } from '../../inventory/support/template-row.ts';

test.each([
  ['a cause that an earlier version stored', {}, 6],
  ['a planned copy', { neededBytes: 20 }, 26],
  ['a margin above the reserve', { neededPercent: 12 }, 8],
])('says how much is missing for %s', (_name, needs, bytes) => {
  expect(advise(needs, []).summary).toContain(` ${bytes}.0 B `);
});

test.each<[string, Partial<TemplateRow>[], number[]]>([
  ['too small', [{ diskBytes: 5n }], []],
  ['large enough together', [{ diskBytes: 3n }, { diskBytes: 3n }], [100, 101]],
  ['on another node', [{ node: 'pve2' }], []],
  ['on another storage', [{ cloneStorageNames: 'slow' }], []],
  ['on the same shared storage', [{ node: 'pve2', onSharedStorage: true }], [100]],
])('previous images that are %s', (_name, images, vmids) => {
  const steps = advise({}, images).remedies.flatMap((remedy) => remedy.steps);
  expect(steps).toMatchObject(vmids.length > 0 ? [{ mutation: 'removeReplicas', input: { vmids } }] : []);
});

test('counts the copies that wait for space on the same node', () => {
  const { summary, remedies } = advise({}, [{ diskBytes: 8n }], ['pve1', 'pve1', 'pve2']);
  expect(summary).toContain(' 22.0 B ');
  expect(remedies).toEqual([]);
});

/** The storage has 4 of 100 bytes free, and a reserve of 10. A copy of 8 bytes waits for each of `targets`. */
function advise(needs: object, images: Partial<TemplateRow>[], targets: string[] = []) {
  const cause = parseCause(JSON.stringify({ type: 'storage', storage: 'fast', ...needs }));
  const problem = createProblem(
    { clusterId: 'lab', node: 'pve1' },
    { kind: 'BLOCKED', code: 'NO_SPACE', subject: 'replicas', title: 'Full', summary: 'Full', cause },
  );
  const image = { node: 'pve1', cloneStorageNames: 'fast', diskBytes: 50n, sourceGeneration: 'a' };
  return adviseOnSpace(problem, {
    measures: { 'pve1/fast': { total: 100, available: 4 } },
    reservePercent: 10,
    waitingCopies: targets.map((node) => ({
      nodes: [node],
      cause: { type: 'storage', storage: 'fast', neededBytes: 8 },
    })),
    previousImages: images.map((change, index) => templateRow({ ...image, vmid: 100 + index, ...change })),
  });
}
