import { undoing } from './names.ts';
import { testWorkflows } from './support/test-workflows.ts';

testWorkflows(undoing);
