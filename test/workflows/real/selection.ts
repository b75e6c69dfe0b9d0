/** Decides which variants of the workflows run on a real cluster. */
import { accidents } from '../accidents.ts';
import { core } from '../core.ts';
import { findingClones } from '../finding-clones.ts';
import { housekeeping, nightly } from '../housekeeping.ts';
import { sharedNames } from '../names.ts';
import { portal } from '../portal.ts';
import { recovering } from '../recovering.ts';
import { cloning, linking, rebuilding, slow, updating } from '../renewing.ts';
import { storageMaintenance } from '../storage-maintenance.ts';
import { listVariants, type Variant, type Workflow } from '../support/workflow.ts';
import { undoWeek } from '../undo-week.ts';

export interface TestCase {
  readonly title: string;
  readonly workflow: Workflow;
  readonly variant: Variant;
}

/** The longest come first, so that the run does not end with one of them alone. */
const workflows = [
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
  ...core,
];

/**
 * @param options.only - Text that a title must contain.
 * @returns The cases to run, and a line for each thing that cannot be tested here.
 */
export function selectCases({
  only = '',
  hasContainers,
  hasBackups,
  hasSecondStorage = false,
}: {
  only?: string;
  hasContainers: boolean;
  hasBackups: boolean;
  hasSecondStorage?: boolean;
}) {
  const matching = workflows
    .flatMap((workflow) => listVariants(workflow).map((variant) => ({ workflow, variant })))
    .map(({ workflow, variant }): TestCase => {
      const title = `${workflow.title} (${variant.kind}, ${variant.namePattern})`;
      return { title, workflow, variant };
    })
    .filter(({ title }) => title.includes(only));
  const explainOmission = ({ workflow, variant }: TestCase) => {
    if (workflow.needsSimulatorFor) return `${workflow.title}: needs ${workflow.needsSimulatorFor}`;
    if (workflow.hasSecondStorage && !hasSecondStorage)
      return `${workflow.title}: needs a second storage in PROXMOX_TEST_SECOND_STORAGE`;
    if (workflow.hasBackup && variant.kind === 'qemu') return 'all backups of VMs: need to start QEMU';
    if (workflow.hasBackup && !hasBackups)
      return 'all backups of containers: need "backup" on a file storage';
    if (variant.kind === 'qemu' || hasContainers) return undefined;
    return 'all containers: need "rootdir" on the storage, and "vztmpl" on any storage';
  };
  return {
    cases: matching.filter((testCase) => explainOmission(testCase) === undefined),
    omissions: [...new Set(matching.flatMap((testCase) => explainOmission(testCase) ?? []))],
  };
}
