import { accidents } from './accidents.ts';
import { core } from './core.ts';
import { findingClones } from './finding-clones.ts';
import { housekeeping, nightly } from './housekeeping.ts';
import { sharedNames } from './names.ts';
import { portal } from './portal.ts';
import { recovering } from './recovering.ts';
import { cloning, linking, rebuilding, slow, updating } from './renewing.ts';
import { storageMaintenance } from './storage-maintenance.ts';
import { undoWeek } from './undo-week.ts';

/**
 * The order of a run on a real cluster. The core comes first, so that even an interrupted run tests it. The longest
 * workflows follow, so that the run does not end with one of them alone.
 */
export const allWorkflows = [
  ...core,
  ...storageMaintenance,
  ...portal,
  ...updating,
  ...recovering,
  ...undoWeek,
  ...accidents,
  ...sharedNames,
  ...rebuilding,
  ...cloning,
  ...findingClones,
  ...housekeeping,
  ...nightly,
  ...linking,
  ...slow,
];
