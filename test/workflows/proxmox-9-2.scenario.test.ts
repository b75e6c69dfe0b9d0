import { testWorkflowsOn } from './support/older-versions.ts';

testWorkflowsOn('9.2.11');
