import { otherPools } from './accidents.ts';
import { testWorkflows } from './support/test-workflows.ts';

testWorkflows(otherPools);
