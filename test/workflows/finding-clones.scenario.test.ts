import { findingClones } from './finding-clones.ts';
import { testWorkflows } from './support/test-workflows.ts';

testWorkflows(findingClones);
