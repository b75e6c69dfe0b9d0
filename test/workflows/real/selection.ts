/** Decides which variants of the workflows run on a real cluster. */
import { allWorkflows } from '../all.ts';
import { listCases, type TestCase } from '../support/workflow.ts';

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
  const matching = listCases(allWorkflows).filter(({ title }) => title.includes(only));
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
