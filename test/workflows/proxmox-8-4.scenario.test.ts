import { testWorkflowsOn } from './support/older-versions.ts';

testWorkflowsOn('8.4.21');
