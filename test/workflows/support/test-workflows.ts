import { expect, test } from 'vitest';
import { readTestPart } from '../../../scripts/test-selection.ts';
import { selectVariants } from '../gate.ts';
import { openSimulatedLab, type SimulatedLabSettings } from './simulated-lab.ts';
import { runWorkflow, type Workflow } from './workflow.ts';

/** Defines a test for each variant of each workflow. In `.ci/run`, the gate and the nightly stage divide them. */
export function testWorkflows(workflows: readonly (Workflow & SimulatedLabSettings)[]): void {
  const cases = selectVariants(workflows, readTestPart(process.env));
  // Vitest would shorten `$title`.
  test.each(cases.map((testCase) => [testCase.title, testCase] as const))(
    '%s',
    async (_title, { workflow, variant }) => {
      await expect(runWorkflow(workflow, variant, openSimulatedLab)).resolves.toBeUndefined();
    },
  );
}
