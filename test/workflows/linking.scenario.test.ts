import { linking } from './renewing.ts';
import { testWorkflows } from './support/test-workflows.ts';

testWorkflows(linking);
