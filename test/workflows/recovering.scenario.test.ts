import { recovering } from './recovering.ts';
import { testWorkflows } from './support/test-workflows.ts';

testWorkflows(recovering);
