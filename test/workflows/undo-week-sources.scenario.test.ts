import { testWorkflows } from './support/test-workflows.ts';
import { otherSources } from './undo-week.ts';

testWorkflows(otherSources);
