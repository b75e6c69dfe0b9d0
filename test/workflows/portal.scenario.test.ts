import { portal } from './portal.ts';
import { testWorkflows } from './support/test-workflows.ts';
import { nameVariant } from './support/workflow.ts';

// On a directory and on ZFS, unlike on LVM-thin, the students' linked clones hold the copies of their base.
testWorkflows(
  portal.flatMap((workflow) => [
    workflow,
    { ...workflow, ...nameVariant(workflow, 'on a directory'), storage: 'directory' },
    { ...workflow, ...nameVariant(workflow, 'on ZFS'), storage: 'zfs' },
  ]),
);
