import { slow } from './renewing.ts';
import { testWorkflows } from './support/test-workflows.ts';

testWorkflows(slow);
