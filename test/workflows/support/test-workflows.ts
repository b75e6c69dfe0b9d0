import { describe, expect, test } from 'vitest';
import { openSimulatedLab, type SimulatedLabSettings } from './simulated-lab.ts';
import { listVariants, runWorkflow, type Workflow } from './workflow.ts';

/** Defines a test for each variant of each workflow. */
export function testWorkflows(workflows: readonly (Workflow & SimulatedLabSettings)[]): void {
  // Vitest would shorten `$title`.
  describe.each(workflows.map((workflow) => [workflow.title, workflow] as const))(
    '%s',
    (_title, workflow) => {
      test.each(listVariants(workflow))('$kind, $namePattern', async (variant) => {
        await expect(runWorkflow(workflow, variant, openSimulatedLab)).resolves.toBeUndefined();
      });
    },
  );
}
