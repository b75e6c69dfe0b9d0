import { housekeeping } from './housekeeping.ts';
import { testWorkflows } from './support/test-workflows.ts';

testWorkflows(housekeeping);
