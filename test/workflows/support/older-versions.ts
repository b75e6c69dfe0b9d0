import { expect, test } from 'vitest';
import { readTestPart } from '../../../scripts/test-selection.ts';
import { selectForOlderVersion } from '../gate.ts';
import { openSimulatedLab } from './simulated-lab.ts';
import { runWorkflow } from './workflow.ts';

/** Defines a test for the chosen workflows on a Proxmox VE version other than the default. */
export function testWorkflowsOn(version: string): void {
  const cases = selectForOlderVersion(readTestPart(process.env));
  test.each(cases.map((testCase) => [testCase.title, testCase] as const))(
    `%s on ${version}`,
    async (_title, { workflow, variant }) => {
      const run = runWorkflow(workflow, variant, (settings) => openSimulatedLab({ ...settings, version }));
      await expect(run).resolves.toBeUndefined();
    },
  );
}
