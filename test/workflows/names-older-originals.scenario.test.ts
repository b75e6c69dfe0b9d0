import { olderOriginals } from './names.ts';
import { testWorkflows } from './support/test-workflows.ts';

testWorkflows(olderOriginals);
