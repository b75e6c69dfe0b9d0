/**
 * Divides the variants of the workflows between the gate and the nightly stage. The gate runs one variant of each
 * workflow: the one that is listed here, or else its first, which uses a VM in a single cluster.
 */
import type { TestPart } from '../../scripts/test-selection.ts';
import { core } from './core.ts';
import { findingClones } from './finding-clones.ts';
import { linking, rebuilding, updating } from './renewing.ts';
import { storageMaintenance } from './storage-maintenance.ts';
import { listCases, type TestCase, type Workflow } from './support/workflow.ts';

/** The variants in which the gate also checks the headline after every commit. The nightly stage does so in all of its own. */
export const watchedVariants = [
  'replicate at startup (qemu, <name>-replica)',
  'rebuild under the same VMID and name (qemu, <name>-replica)',
  'rebuild under a new VMID, then delete (lxc, <name>)',
  'edit and rebuild an original that a link transfers (qemu, <name>-replica)',
];

/** They spread containers, VMIDs, name patterns, storages and links over each kind of workflow. */
export const gateVariants = [
  ...watchedVariants,

  // Ordinary days
  'request copies with replicate (qemu, <name>)',
  'make a linked clone on each node (qemu, <name>)',
  'delete, then rebuild under a new VMID (qemu, <name>)',
  'clone a replica, customize and convert (lxc, <name>-replica)',
  'rename and move an original (qemu, <name>)',
  'delete an original, and reuse its VMID for something else (lxc, <name>-replica)',
  'build one dated template each night, with a family (qemu, <name>)',
  'move every replica, base and previous image to another storage (lxc, <name>-replica)',

  // Accidents
  'another pool gets our name before ours is rebuilt, with a new VMID (lxc, <name>-replica)',
  'another pool gets our name while ours is deleted, with a new VMID, over a link (qemu, <name>-replica)',
  'a rebuild has no disk, with the same VMID, over a link (qemu, <name>)',
  'a nightly version has no disk, with a new VMID (qemu, <name>-replica)',
  'an older backup replaces a lost original, and we adopt the newer image, with a new VMID (lxc, <name>-replica)',
  'an older backup is restored beside the replica of a rebuild, with the same VMID (lxc, <name>)',

  // Shared names
  'build on another node a day later, and rename the old template (lxc, <name>)',
  'build on each node in turn, and again a day later (qemu, <name>)',
  'copy a template by hand while the server is stopped (lxc, <name>-replica)',
  'delete a bad build beside the old template, over a link (qemu, <name>)',

  // Recovery
  'recover from a rebuild with a tiny disk (lxc, <name>)',
  'recover an original that was deleted by mistake (lxc, <name>)',
];

/**
 * Lists the cases that a part runs, or all of them if no part is chosen. The nightly stage repeats no case of the gate.
 */
export function selectVariants(workflows: readonly Workflow[], part: TestPart | undefined): TestCase[] {
  const cases = listCases(workflows);
  if (part === undefined) return cases;
  const byWorkflow = Map.groupBy(cases, ({ workflow }) => workflow.variantOf ?? workflow.title);
  const chosen = [...byWorkflow.values()].flatMap(
    (variants) => variants.find(({ title }) => gateVariants.includes(title)) ?? variants.slice(0, 1),
  );
  if (part === 'nightly') return cases.filter((testCase) => !chosen.includes(testCase));
  return chosen.map((testCase) =>
    watchedVariants.includes(testCase.title) || testCase.workflow.isAccident
      ? testCase
      : { ...testCase, workflow: { ...testCase.workflow, watchesCommits: false } },
  );
}

/**
 * The workflows besides the core's that meet a difference between Proxmox VE versions: privileges, linked clones on
 * LVM-thin, moved disks, remote migration and the reuse of VMIDs (see `firstVersionWith`).
 */
const versionDependent: readonly Workflow[] = [
  ...updating,
  ...findingClones,
  ...storageMaintenance,
  ...linking,
  ...rebuilding,
];

/**
 * Lists the cases that a part runs on each older Proxmox VE version, in the gate's variant. The gate has the core's
 * workflows, and the nightly stage those that depend on the version.
 */
export function selectForOlderVersion(part: TestPart | undefined): TestCase[] {
  const workflows = [...(part === 'nightly' ? [] : core), ...(part === 'gate' ? [] : versionDependent)];
  return selectVariants(workflows, 'gate');
}
