import { describe, expect, test } from 'vitest';
import { openSimulatedLab } from '../support/simulated-lab.ts';
import { listCases, runWorkflow } from '../support/workflow.ts';
import { storageSuite } from './selection.ts';

describe.each([
  ['lvmthin', 'zfs'],
  ['zfs', 'lvmthin'],
] as const)('on %s, with %s as the second storage', (storage, secondKind) => {
  // Vitest would shorten `$title`.
  test.each(listCases(storageSuite).map((testCase) => [testCase.title, testCase] as const))(
    '%s',
    async (_title, { workflow, variant }) => {
      const run = runWorkflow(workflow, variant, (settings) =>
        openSimulatedLab({ ...settings, storage, secondKind }),
      );
      await expect(run).resolves.toBeUndefined();
    },
  );
});
