import { nightly } from './housekeeping.ts';
import { testWorkflows } from './support/test-workflows.ts';

testWorkflows(nightly);
