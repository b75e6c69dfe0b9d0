import { missingDisks } from './accidents.ts';
import { testWorkflows } from './support/test-workflows.ts';

testWorkflows(missingDisks);
