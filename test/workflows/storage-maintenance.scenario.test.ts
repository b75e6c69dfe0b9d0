import { storageMaintenance } from './storage-maintenance.ts';
import { testWorkflows } from './support/test-workflows.ts';

// Moves have been recorded on real directories, and on no other type of storage.
testWorkflows(storageMaintenance.map((workflow) => ({ ...workflow, storage: 'directory' })));
