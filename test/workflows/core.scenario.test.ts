import { core } from './core.ts';
import { testWorkflows } from './support/test-workflows.ts';

testWorkflows(core);
