import { testWorkflows } from './support/test-workflows.ts';
import { removalRules } from './undo-week.ts';

testWorkflows(removalRules);
