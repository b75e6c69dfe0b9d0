import {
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
import { describeHidden, inspectVmid, type PresentGuest } from '../inspection.ts';
import { checkRepurposed } from '../ownership.ts';
import { type ResultWriter, completeStep } from '../phases/register.ts';
import {
  formatRemoveState,
  readRemoveOptions,
  readRemoveState,
  requireVmid,
  type RetiredOriginal,
} from '../step-state.ts';
import { awaitTask, failWithoutEffect, findRunningTasks, isSuccess } from '../tasks.ts';
import { findLeftoverVolumes, addVolumeAdvice } from '../volumes.ts';
import { beginDeletion } from './deletion.ts';

/** Looks at a guest that somebody else has locked. */
const maxLockPolls = 3;

const lockingTaskTypes = [
  'qmdestroy',
  'vzdestroy',
  'qmstop',
  'vzstop',
  'qmclone',
  'vzclone',
  'qmigrate',
  'vzmigrate',
];

/** The parts of a removal that belong to features. */
export interface RemovalHooks {
  /** Whether a user has claimed the guest since the removal was queued. */
  isClaimed(database: Database, step: StepRow): Promise<boolean>;
  /**
   * Authorizes the deletion of an original immediately before the call, and returns its current address.
   * @throws {StepFailure} If the original must be kept.
   */
  authorizeOriginal(context: StepContext, step: StepRow, original: RetiredOriginal): Promise<GuestAddress>;
  onFailed(context: StepContext, step: StepRow, code: string): Promise<void>;
  readonly onRemoved: readonly ResultWriter[];
}

/** Creates the handler of REMOVE steps, which delete a managed guest or the original of a retired version. */
export function createRemoveStepHandler(hooks: RemovalHooks): StepHandler {
  return {
    phases: {
      PLANNED: beginRemoval,
      REMOVING: (context, step) => removePhase(context, step, hooks),
      TAKING_BACK: cancelRemoval,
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
  const message = `Guest ${step.vmid ?? ''} stays: what had to be done before failed: ${error}`;
  throw new StepFailure('leave', { code: 'PREDECESSOR_FAILED', message });
}

/** A removal can be cancelled only before it starts, so there is nothing to undo except its claim on the VMID. */
function cancelRemoval({ clock, journal }: StepContext, step: StepRow): Promise<StepRow> {
  return journal.writeStep(step, { phase: 'CANCELLED', vmid: null, finishedAt: new Date(clock.now()) });
}

/** REMOVING: succeeds only once the guest no longer exists. */
async function removePhase(context: StepContext, step: StepRow, hooks: RemovalHooks): Promise<StepRow> {
  try {
    return await advanceRemoval(context, step, hooks);
  } catch (error) {
    if (error instanceof StepFailure || isProxmoxError(error))
      await hooks.onFailed(context, step, error.code);
    throw error;
  }
}

async function advanceRemoval(context: StepContext, step: StepRow, hooks: RemovalHooks): Promise<StepRow> {
  const result = step.upid === null ? undefined : await awaitTask(context, step, step.upid);
  const sight = await inspectVmid(context.client, requireVmid(step), context.signal);
  if (sight.state === 'absent') return finish(context, step, hooks);
  if (sight.state === 'hidden') throw new StepFailure('leave', describeHidden(requireVmid(step)));
  const { stop, halfMade, original } = readRemoveOptions(step);
  if (!original) await checkMarker(context, step, sight);
  if (await hooks.isClaimed(context.store.prisma, step))
    throw notManaged(step, 'somebody attached it to a class to keep it');
  if (result !== undefined && (!isSuccess(result) || parseUpid(result.upid).type.endsWith('destroy')))
    failWithoutEffect(result, {
      missing: `guest ${sight.address.vmid} is still there`,
      otherwise: 'leave',
    });
  if (sight.config.lock !== undefined && (await awaitLock(context, sight))) return step;
  if (original) {
    const authorize = () => hooks.authorizeOriginal(context, step, original);
    return beginDeletion(context, step, {
      guest: sight,
      stop: false,
      halfMade: false,
      original: { ...original, authorize },
    });
  }
  const told = halfMade ? await recordLeftoverVolumes(context, step, sight) : step;
  return beginDeletion(context, told, { guest: sight, stop, halfMade });
}

async function recordLeftoverVolumes(
  context: StepContext,
  step: StepRow,
  guest: PresentGuest,
): Promise<StepRow> {
  const left = await findLeftoverVolumes(context, guest);
  if (left.length === 0) return step;
  const parameters = formatRemoveState(addVolumeAdvice(readRemoveState(step), left));
  return context.journal.writeStep(step, { parameters });
}

/**
 * Waits for the end of a lock; true: look again. A task of a kind that we begin ourselves is waited for to its end,
 * anybody else's for a while: what is still locked then stays, and is taken up by the next pass.
 */
async function awaitLock(context: StepContext, { address }: PresentGuest): Promise<boolean> {
  const { client, clock, signal, settings } = context;
  const { node, vmid } = address;
  for (let looks = 0; looks < maxLockPolls; looks += 1) {
    await clock.sleep(settings.lookMs, signal);
    const searches = lockingTaskTypes.map((type) => findRunningTasks(client, { node, type, vmid, signal }));
    if ((await Promise.all(searches)).flat().length > 0) return true;
    const sight = await inspectVmid(client, vmid, signal);
    if (sight.state !== 'present' || sight.config.lock === undefined) return true;
  }
  return false;
}

function finish(context: StepContext, step: StepRow, hooks: RemovalHooks): Promise<StepRow> {
  const { advice, recipe } = readRemoveState(step);
  const { original } = recipe;
  const detail = original && `The original of ${original.version}, which ${original.family} has given up`;
  const write: ResultWriter = async (database, written, now) => {
    const { clusterId, runId } = step;
    const vmid = requireVmid(step);
    const rows = await database.template.findMany({ where: { clusterId, vmid } });
    for (const { id, name, node } of rows) {
      await database.template.delete({ where: { id } });
      await database.templateChange.create({
        data: { at: now, kind: 'REMOVED', clusterId, vmid, name, node, runId, detail },
      });
    }
    for (const onRemoved of hooks.onRemoved) await onRemoved(database, written, now);
  };
  return completeStep(context, step, { advice, write });
}

/** Only what we made, and only what was meant: the id may have been given to another guest meanwhile. */
async function checkMarker(context: StepContext, step: StepRow, guest: PresentGuest): Promise<void> {
  const { marker } = guest;
  const { classId, made, halfMade } = readRemoveOptions(step);
  if (marker === undefined) throw notManaged(step, 'it carries no marker of ours');
  if (step.sourceVmid !== 0 && marker.source !== step.sourceVmid)
    throw notManaged(step, 'its marker names another source');
  if (made !== undefined && marker.token !== made) throw notManaged(step, 'another copy has its id by now');
  if (classId !== undefined && marker.classId !== classId)
    throw notManaged(step, 'its marker names another class');
  const { client, signal } = context;
  const taken = await checkRepurposed({ client, signal, halfMade }, guest);
  if (taken) throw new StepFailure('leave', taken);
}

function notManaged(step: StepRow, why: string): StepFailure {
  return new StepFailure('leave', {
    code: 'NOT_OURS',
    message: `Guest ${requireVmid(step)} is not removed: ${why}.`,
  });
}
