import { cloning } from './renewing.ts';
import { testWorkflows } from './support/test-workflows.ts';

testWorkflows(cloning);
