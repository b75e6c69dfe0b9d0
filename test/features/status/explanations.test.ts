import { expect, test } from 'vitest';
import { listCommands } from '../../../src/domain/remedy-commands.ts';
import { isDestructive } from '../../../src/domain/remedy.ts';
import { createRunRemedy, markDestructive } from '../../../src/features/status/causes.ts';
import { addCause, requireFix } from '../../../src/features/status/explanations.ts';

const retry = createRunRemedy('lab', 'Retry');

test('a lack of space names the storage and its node', () => {
  const cause = { type: 'storage', storage: 'tank', node: 'pve2' } as const;
  expect(addCause('It failed', { code: 'NO_SPACE', cause })).toContain('tank on pve2');
});

test('a removed storage has a cause and a fix', () => {
  expect(addCause('It stays', { code: 'STORAGE_REMOVED' })).toContain('storage');
  expect(requireFix(retry, { code: 'STORAGE_REMOVED' }, 'lab').caution).toContain('storage');
});

test.each([null, 'FROM_A_LATER_VERSION'])('the code %s refers to the details', (code) => {
  expect(addCause('It failed', { code })).toContain('details');
  expect(requireFix(retry, { code }, 'lab')).toEqual(retry);
});

test('a retry that deletes keeps its warning next to the fix', () => {
  const remedy = requireFix(markDestructive(retry, 'This deletes 100'), { code: 'PROTECTED' }, 'lab');
  expect(remedy.caution).toMatch(/protection.*deletes 100/);
  expect(remedy.steps.map(isDestructive)).toEqual([true]);
});

test('the doctor examines the cluster that lacks the privilege', () => {
  const remedy = requireFix(
    retry,
    { code: 'FORBIDDEN', cause: { type: 'privileges', clusterId: 'edge', missing: [] } },
    'lab',
  );
  expect(listCommands({ remedies: [remedy] })[0]).toBe('template-hub doctor --cluster edge');
});
