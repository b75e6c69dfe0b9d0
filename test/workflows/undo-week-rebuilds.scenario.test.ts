import { testWorkflows } from './support/test-workflows.ts';
import { manyRebuilds } from './undo-week.ts';

testWorkflows(manyRebuilds);
