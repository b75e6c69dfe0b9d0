import { competingPools } from './names.ts';
import { testWorkflows } from './support/test-workflows.ts';

testWorkflows(competingPools);
