/** Decides which variants of the workflows run on a real cluster. */
import { allWorkflows } from '../all.ts';
import { core } from '../core.ts';
import { findingClones } from '../finding-clones.ts';
import { doesNotBoot } from '../recovering.ts';
import { sameVmid } from '../renewing.ts';
import { storageMaintenance } from '../storage-maintenance.ts';
import { listCases, type TestCase, type Workflow } from '../support/workflow.ts';

/** The workflows that prove a type of storage, each with one name pattern, in the order of a complete run. */
export const storageSuite: readonly Workflow[] = allWorkflows
  .filter((workflow) =>
    [...core, ...storageMaintenance, doesNotBoot, sameVmid, ...findingClones].includes(workflow),
  )
  .map((workflow) => ({ ...workflow, namePattern: workflow.namePattern ?? '<name>-replica' }));

/** What the command line selects. By default, that is every case. */
export interface Selection {
  /** Text that a title must contain. */
  readonly only?: string;
  readonly isStorageSuite?: boolean;
}

/** Returns the cases to run, and a line for each thing that cannot be tested here. */
export function selectCases({
  only = '',
  isStorageSuite = false,
  hasContainers,
  hasBackups,
  hasSecondStorage = false,
}: Selection & {
  hasContainers: boolean;
  hasBackups: boolean;
  hasSecondStorage?: boolean;
}) {
  const workflows = isStorageSuite ? storageSuite : allWorkflows;
  const matching = listCases(workflows).filter(({ title }) => title.includes(only));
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
