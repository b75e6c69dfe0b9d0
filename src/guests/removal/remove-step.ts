import { isMarkedFor } from '../../inventory/lineage/marker.ts';
import {
  finalPhases,
  findPredecessorError,
  startedColumns,
  StepFailure,
  type ConcurrencyGroup,
  type StepContext,
  type StepHandler,
  type StepRow,
} from '../../jobs/index.ts';
import { isProxmoxError } from '../../proxmox/errors.ts';
import type { GuestAddress } from '../../proxmox/guests/address.ts';
import { parseUpid } from '../../proxmox/tasks/upid.ts';
import type { Database } from '../../store/database.ts';
import { getOwnGuestLookup } from '../expected-address.ts';
import { describeHidden, inspectProvenVmid, type PresentGuest } from '../inspection.ts';
import { describeBeingCloned, hasStaleLock, isBeingCloned, isDeletionStub } from '../locks.ts';
import { readMarkedClass } from '../marked-class.ts';
import { checkRepurposed, hasFingerprint, toStaleLockFailure } from '../ownership.ts';
import { type ResultWriter, completeStep, recordDeletedTemplate } from '../phases/register.ts';
import { requireVmid, type LeftoverVolume } from '../step-state.ts';
import { awaitTask, describeTaskFailure, failWithoutEffect, isSuccess } from '../tasks.ts';
import { findUnattachedVolumes, addLeftoverVolumes } from '../volumes.ts';
import { beginDeletion } from './deletion.ts';
import { readRemoveOptions, readRemoveState, type RetiredOriginal } from './remove-state.ts';
import { findUndeletedDisks } from './undeleted-disks.ts';

/** Maximum number of times to poll a guest whose lock appears to be stale. */
const maxLockPolls = 3;

/** Callbacks through which feature modules add their own checks to a removal. */
export interface RemovalHooks {
  /** Returns whether a user has attached the guest to a class since the removal was queued. */
  isClaimed(database: Database, step: StepRow): Promise<boolean>;
  /**
   * Authorizes the deletion of an original just before the delete request is sent, and returns the original's
   * current address.
   *
   * @throws {StepFailure} If the original must be kept.
   */
  authorizeOriginal(context: StepContext, step: StepRow, original: RetiredOriginal): Promise<GuestAddress>;
  /**
   * Checks again, just before a stop or delete request, that the guest may still be removed (see `authorizeRemoval` in
   * `features/removals`).
   *
   * @throws {StepFailure} If the guest must be kept.
   */
  assertRemovable(context: StepContext, step: StepRow, guest: PresentGuest): Promise<void>;
  onFailed(context: StepContext, step: StepRow, code: string): Promise<void>;
  readonly onRemoved: readonly ResultWriter[];
}

/** Creates the handler of REMOVE steps, which delete a managed guest or the original of a retired version. */
export function createRemoveStepHandler(hooks: RemovalHooks): StepHandler {
  return {
    phases: {
      PLANNED: beginRemoval,
      REMOVING: (context, step) => removePhase(context, step, hooks),
      ROLLING_BACK: cancelRemoval,
    },
    uninterruptible: ['REMOVING'],
    createsGuest: false,
    concurrencyGroup: () => removalGroup,
  };
}

const removalGroup: ConcurrencyGroup = ({ ready, running, limits }) =>
  ready.slice(0, Math.max(0, limits.perCluster - running.length));

async function beginRemoval(context: StepContext, step: StepRow): Promise<StepRow> {
  const error = await findPredecessorError(context, step);
  if (error === undefined)
    return context.journal.writeStep(step, { phase: 'REMOVING', ...startedColumns(context, step) });
  const message = `Guest ${step.vmid ?? ''} was not removed because a prerequisite step failed: ${error}`;
  throw new StepFailure('leave', { code: 'PREDECESSOR_FAILED', message });
}

/**
 * Cancels a removal step, keeping its VMID for a retry. A removal can be cancelled only before it starts, so
 * there is nothing to undo.
 */
function cancelRemoval({ clock, journal }: StepContext, step: StepRow): Promise<StepRow> {
  return journal.writeStep(step, { phase: 'CANCELLED', finishedAt: new Date(clock.now()) });
}

/** Handles the REMOVING phase, which succeeds only once the guest no longer exists. */
async function removePhase(context: StepContext, step: StepRow, hooks: RemovalHooks): Promise<StepRow> {
  try {
    return await advanceRemoval(context, step, hooks);
  } catch (error) {
    if (!(error instanceof StepFailure || isProxmoxError(error))) throw error;
    await hooks.onFailed(context, step, error.code);
    if (error.code === 'LOCK_TIMEOUT' || error.code === 'LOCKED') await deferIfBeingCloned(context, step);
    throw error;
  }
}

/**
 * Leaves an automatic removal to a later run if a clone has started since it was planned. Other removals are retried
 * instead, because no later plan would select them again.
 */
async function deferIfBeingCloned(context: StepContext, step: StepRow): Promise<void> {
  const { cause } = readRemoveOptions(step);
  if (cause === undefined || cause === 'REQUESTED') return;
  const vmid = requireVmid(step);
  if (await isBeingCloned(context, { node: step.targetNode, vmid }))
    throw new StepFailure('replan', describeBeingCloned(vmid));
}

async function advanceRemoval(context: StepContext, step: StepRow, hooks: RemovalHooks): Promise<StepRow> {
  const result = step.upid === null ? undefined : await awaitTask(context, step, step.upid);
  const inspection = await inspectProvenVmid(context, getOwnGuestLookup(step));
  if (inspection.state === 'absent') {
    const undeleted = await findUndeletedDisks(context, step, result);
    return finish(context, await recordLeftoverVolumes(context, step, undeleted), hooks);
  }
  if (inspection.state === 'hidden') throw new StepFailure('leave', describeHidden(requireVmid(step)));
  if (isDeletionStub(inspection)) {
    if (await awaitLockRelease(context, inspection)) return step;
    const taskFailure = result && !isSuccess(result) ? describeTaskFailure(result).message : undefined;
    throw toStaleLockFailure(inspection, { taskFailure });
  }
  const { stop, halfMade, original } = readRemoveOptions(step);
  if (!original && !(await matchesFingerprint(context, step, inspection)))
    await checkMarker(context, step, inspection);
  if (await hooks.isClaimed(context.store.prisma, step))
    throw notManaged(step, 'a user has attached it to a class');
  if (result !== undefined && (!isSuccess(result) || parseUpid(result.upid).type.endsWith('destroy')))
    failWithoutEffect(result, {
      missing: `guest ${inspection.address.vmid} still exists`,
      otherwise: 'leave',
    });
  if (inspection.config.lock !== undefined && (await awaitLockRelease(context, inspection))) return step;
  await checkNotBeingCloned(context, step);
  const assertRemovable = () => hooks.assertRemovable(context, step, inspection);
  if (original) {
    const authorize = () => hooks.authorizeOriginal(context, step, original);
    return beginDeletion(context, step, {
      guest: inspection,
      stop: false,
      halfMade: false,
      original: { ...original, authorize },
      assertRemovable,
    });
  }
  const unattached = halfMade ? await findUnattachedVolumes(context, inspection) : [];
  const updated = await recordLeftoverVolumes(context, step, unattached);
  return beginDeletion(context, updated, { guest: inspection, stop, halfMade, assertRemovable });
}

/**
 * Prevents the removal of a guest that another step is cloning. Proxmox sets no `lock` option on the source of a VM
 * clone (`clone_vm` in qemu-server), so the guest's configuration does not show this.
 */
async function checkNotBeingCloned({ store }: StepContext, step: StepRow): Promise<void> {
  const vmid = requireVmid(step);
  const cloningStep = await store.prisma.replicationStep.findFirst({
    where: {
      clusterId: step.clusterId,
      cloneSourceVmid: vmid,
      OR: [
        { phase: { in: ['CLONING', 'PREPARING'] } },
        // A recovery has no other source, and may have to start again.
        { kind: 'RECOVER', phase: { notIn: [...finalPhases] } },
      ],
    },
  });
  if (cloningStep === null) return;
  const message = `Cannot remove guest ${vmid} while it is being copied. Try again after run ${cloningStep.runId} has finished.`;
  throw new StepFailure('leave', { code: 'BEING_COPIED', message });
}

async function recordLeftoverVolumes(
  context: StepContext,
  step: StepRow,
  leftovers: readonly LeftoverVolume[],
): Promise<StepRow> {
  if (leftovers.length === 0) return step;
  const parameters = JSON.stringify(addLeftoverVolumes(readRemoveState(step), leftovers));
  return context.journal.writeStep(step, { parameters });
}

/**
 * Waits for a guest to be unlocked, and returns true if the caller should inspect the guest again. There is
 * no time limit while a running task holds the lock. Any other lock is polled briefly, and the removal is then
 * left to the next run.
 */
async function awaitLockRelease(context: StepContext, guest: PresentGuest): Promise<boolean> {
  for (let polls = 0; polls < maxLockPolls; polls += 1) {
    await context.waitFor(`the task that has locked guest ${guest.address.vmid}`);
    if (!(await hasStaleLock(context, guest))) return true;
  }
  return false;
}

function finish(context: StepContext, step: StepRow, hooks: RemovalHooks): Promise<StepRow> {
  const { advice, recipe } = readRemoveState(step);
  const { original } = recipe;
  const detail = original
    ? `Original of retired version ${original.version} of family ${original.family}`
    : recipe.detail;
  const write: ResultWriter = async (database, written, now) => {
    await recordDeletedTemplate(database, step, { now, detail });
    for (const onRemoved of hooks.onRemoved) await onRemoved(database, written, now);
  };
  return completeStep(context, step, { advice, write });
}

/**
 * Verifies that this is the managed guest that was queued for removal, because its VMID may have been reused.
 */
async function checkMarker(context: StepContext, step: StepRow, guest: PresentGuest): Promise<void> {
  const { marker } = guest;
  const { classId, markerToken, halfMade } = readRemoveOptions(step);
  if (marker === undefined) throw notManaged(step, 'its notes do not say that Template Hub created it');
  if (step.sourceVmid !== 0 && marker.source !== step.sourceVmid)
    throw notManaged(step, 'its notes refer to a different source');
  if (markerToken !== undefined && marker.token !== markerToken)
    throw notManaged(step, 'its VMID now belongs to a different copy');
  if (markerToken === undefined && (await isNewerCopy(context.store.prisma, step, marker.token)))
    throw notManaged(step, 'its VMID now belongs to a copy that was created after the removal was requested');
  if (classId !== undefined && !isMarkedFor(marker, await readMarkedClass(context.store.prisma, classId)))
    throw notManaged(step, 'its notes refer to a different class');
  const { client, signal } = context;
  const repurposed = await checkRepurposed({ client, signal, halfMade }, guest);
  if (repurposed) throw new StepFailure('leave', repurposed);
}

async function matchesFingerprint(
  { store }: StepContext,
  step: StepRow,
  guest: PresentGuest,
): Promise<boolean> {
  if (guest.config.template || !hasFingerprint(guest, readRemoveOptions(step).fingerprint)) return false;
  // If a later reset has created this container again, the new container has the same fingerprint. So the match counts
  // only if no later step has finished with this VMID.
  const { clusterId, vmid, id } = step;
  return (
    (await store.prisma.replicationStep.count({
      where: { clusterId, vmid, id: { gt: id }, phase: 'DONE' },
    })) === 0
  );
}

/** Returns whether the guest was created by a step that was queued later than the removal step. */
async function isNewerCopy(database: Database, removal: StepRow, token: string): Promise<boolean> {
  return (await database.replicationStep.count({ where: { token, id: { gt: removal.id } } })) > 0;
}

function notManaged(step: StepRow, reason: string): StepFailure {
  return new StepFailure('leave', {
    code: 'NOT_MANAGED',
    message: `Cannot remove guest ${requireVmid(step)}: ${reason}.`,
  });
}
