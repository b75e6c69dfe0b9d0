import { expect, test } from 'vitest';
import { findingClones } from './finding-clones.ts';
import { openSimulatedLab } from './support/simulated-lab.ts';
import { testWorkflows } from './support/test-workflows.ts';
import { runWorkflow } from './support/workflow.ts';

testWorkflows(findingClones);

test.each(findingClones)(
  'on a directory, where containers have no linked clones: $title',
  async (workflow) => {
    const run = runWorkflow(workflow, { kind: 'lxc', namePattern: '<name>-replica' }, (settings) =>
      openSimulatedLab({ ...settings, storage: 'directory' }),
    );
    await expect(run).resolves.toBeUndefined();
  },
);
