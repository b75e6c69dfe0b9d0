import { portal } from './portal.ts';
import { testWorkflows } from './support/test-workflows.ts';

testWorkflows(portal);
// On a directory, unlike on LVM-thin, the students' linked clones hold the copies of their base.
testWorkflows(
  portal.map((workflow) => ({
    ...workflow,
    title: `${workflow.title}, on a directory`,
    storage: 'directory',
  })),
);
