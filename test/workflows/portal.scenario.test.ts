import { portal } from './portal.ts';
import { testWorkflows } from './support/test-workflows.ts';
import { nameVariant } from './support/workflow.ts';

// On a directory, unlike on LVM-thin, the students' linked clones hold the copies of their base.
testWorkflows(
  portal.flatMap((workflow) => [
    workflow,
    { ...workflow, ...nameVariant(workflow, 'on a directory'), storage: 'directory' },
  ]),
);
