import { findingClones } from './finding-clones.ts';
import { testWorkflows } from './support/test-workflows.ts';
import { nameVariant } from './support/workflow.ts';

// On a directory, containers have no linked clones.
testWorkflows(
  findingClones.flatMap((workflow) => [
    workflow,
    { ...workflow, ...nameVariant(workflow, 'on a directory'), storage: 'directory' },
  ]),
);
