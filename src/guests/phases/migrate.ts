import { StepFailure, type StepContext, type StepRow } from '../../jobs/index.ts';
import { migrateGuest, type MigrateParameters } from '../../proxmox/endpoints/guest-tasks.ts';
import type { TaskResult } from '../../proxmox/tasks/polling.ts';
import { computeBytesAfterClone } from '../copy-progress.ts';
import type { PresentGuest } from '../inspection.ts';
import { findOwnGuest } from '../ownership.ts';
import { formatCloneState, nextPhase, readCloneState } from '../step-state.ts';
import { awaitTask, describeTaskFailure, failWithoutEffect, findRunningTasks, isSuccess } from '../tasks.ts';
import { listTargetStorages, PoolWatch } from '../thin-pools.ts';
import { findUnreferencedVolumes, addLeftoverVolumes, markProven } from '../volumes.ts';
import { recordPartialVolumes } from './volume-holder.ts';

/**
 * Handles the MIGRATING phase: moves the guest to its target node. Success is determined by the guest's
 * location, not by the task's exit status.
 */
export async function migratePhase(context: StepContext, step: StepRow): Promise<StepRow> {
  const watch = new PoolWatch(context, step);
  const result = step.upid === null ? undefined : await awaitTask(context, step, step.upid, watch.poll);
  const guest = await findOwnGuest(context, step, ['qmigrate', 'vzmigrate']);
  if (guest === undefined) {
    await watch.poll();
    return step;
  }
  if (guest.address.node === step.targetNode) {
    assertCloudInitDriveKept(guest);
    return finishMigration(context, await watch.confirm(step, guest), result);
  }
  // Proxmox rolled the migration back, or it had no effect.
  if (result !== undefined) {
    await recordPartialVolumes(context, step);
    failWithoutEffect(result, { missing: `guest ${guest.address.vmid} is still on ${guest.address.node}` });
  }
  const { client, journal, signal } = context;
  const { kind, node, vmid } = guest.address;
  // An earlier process may have started a migration that has not locked the guest yet. Wait for that task.
  const type = kind === 'qemu' ? 'qmigrate' : 'vzmigrate';
  const [running] = await findRunningTasks(client, { node, type, vmid, signal });
  if (running) return journal.writeStep(step, { upid: running.upid });
  const bytesDone = computeBytesAfterClone(step);
  const request = describeMigration(step);
  const storages = listTargetStorages(guest.config, request.targetStorage);
  await watch.begin(step, { node: step.targetNode, storages });
  const upid = await migrateGuest(client, guest.address, { ...request, signal });
  return journal.writeStep(step, { upid, bytesDone });
}

/**
 * Fails the step if the migration has renamed the guest's cloud-init drive. Proxmox renames a migrated volume if the
 * target already has one with the same name, for example from an interrupted migration. It recognizes a cloud-init
 * drive only by its name, so a renamed drive becomes an ordinary CD drive.
 *
 * @see `sync_offline_local_volumes` and `drive_is_cloudinit` in qemu-server
 */
function assertCloudInitDriveKept({ address: { vmid, node }, config }: PresentGuest): void {
  if (!config.disks.some(({ cdrom, volume }) => cdrom && volume?.includes(`vm-${vmid}-disk-`))) return;
  const message = `Guest ${vmid} lost its cloud-init drive in the migration, because ${node} already had a volume with that name.`;
  throw new StepFailure('roll-back', { code: 'MIGRATION_PROBLEMS', message });
}

/** Advances to the next phase and reports any volumes that the migration left behind. */
async function finishMigration(
  context: StepContext,
  step: StepRow,
  result: TaskResult | undefined,
): Promise<StepRow> {
  if (result !== undefined && !isSuccess(result)) {
    const { message } = describeTaskFailure(result);
    context.logger.warn(
      { stepId: step.id, vmid: step.vmid },
      `The migration task reported an error, but the guest reached its target node: ${message}`,
    );
  }
  const state = readCloneState(step);
  const unreferenced = state.recipe.cloneTarget ? [] : await findUnreferencedVolumes(context, step);
  const left = markProven(unreferenced, state.partial?.volumes);
  const parameters = formatCloneState(addLeftoverVolumes(state, left));
  const phase = nextPhase('MIGRATING', state.recipe);
  const change = { phase, upid: null, attempts: 0, bytesDone: step.bytesTotal };
  return context.journal.writeStep(step, { ...change, parameters });
}

export function describeMigration(step: StepRow): MigrateParameters {
  const { recipe } = readCloneState(step);
  return {
    target: step.targetNode,
    targetStorage: recipe.migrateStorage,
    bwlimit: recipe.bandwidthLimit,
  };
}
