import { parseUpid } from '../../../proxmox/upid.ts';
import type { StepRow } from '../rows.ts';
import { awaitTask, isSuccess } from './await-task.ts';
import { bookOriginal, findFailureCode } from './book-original.ts';
import { vmidOf } from './vmid-of.ts';
import type { StepContext } from './context.ts';
import { beginDeletion } from './delete-guest.ts';
import { StepFailure } from './failure.ts';
import { findRunningTasks } from './find-task.ts';
import { describeHidden, lookAt, type PresentGuest } from './look.ts';
import { findVolumesLeft, noteVolumes } from './loose-volumes.ts';
import { refuseTaken } from './refuse-taken.ts';
import { beginOriginalDeletion } from './removing-original.ts';
import { formatRemoveState, readRemoveRecipe, readRemoveState } from '../step-state.ts';
import { failWithoutEffect } from './task-failure.ts';

/** Looks at a guest that somebody else has locked. */
const patience = 3;

const types = ['qmdestroy', 'vzdestroy', 'qmstop', 'vzstop', 'qmclone', 'vzclone', 'qmigrate', 'vzmigrate'];

/**
 * REMOVING: deletes a guest that we made, or an original that its family gives up. That it is gone is the only success.
 */
export async function remove(context: StepContext, step: StepRow): Promise<StepRow> {
  try {
    return await goOn(context, step);
  } catch (error) {
    const { original } = readRemoveRecipe(step);
    const code = findFailureCode(error);
    const at = new Date(context.clock.now());
    if (original && code !== undefined)
      await context.journal.transaction((database) =>
        bookOriginal(database, step, { original, outcome: 'FAILED', code, at }),
      );
    throw error;
  }
}

async function goOn(context: StepContext, step: StepRow): Promise<StepRow> {
  const result = step.upid === null ? undefined : await awaitTask(context, step, step.upid);
  const sight = await lookAt(context.client, vmidOf(step), context.signal);
  if (sight.state === 'absent') return finish(context, step);
  if (sight.state === 'hidden') throw new StepFailure('leave', describeHidden(vmidOf(step)));
  const { stop, halfMade, original } = readRemoveRecipe(step);
  if (!original) await checkMarker(context, step, sight);
  if (await context.extensions.get(step.kind)?.isKept?.(context.store.prisma, step))
    throw notOurs(step, 'somebody attached it to a class to keep it');
  if (result !== undefined && (!isSuccess(result) || parseUpid(result.upid).type.endsWith('destroy')))
    failWithoutEffect(result, {
      missing: `guest ${sight.address.vmid} is still there`,
      otherwise: 'leave',
    });
  if (sight.config.lock !== undefined && (await outwait(context, sight))) return step;
  if (original) return beginOriginalDeletion(context, step, { guest: sight, original });
  const told = halfMade ? await tellWhatStays(context, step, sight) : step;
  return beginDeletion(context, told, { guest: sight, stop, halfMade });
}

async function tellWhatStays(context: StepContext, step: StepRow, guest: PresentGuest): Promise<StepRow> {
  const left = await findVolumesLeft(context, guest);
  if (left.length === 0) return step;
  const parameters = formatRemoveState(noteVolumes(readRemoveState(step), left));
  return context.journal.writeStep(step, { parameters });
}

/**
 * Waits for the end of a lock; true: look again. A task of a kind that we begin ourselves is waited for to its end,
 * anybody else's for a while: what is still locked then stays, and is taken up by the next pass.
 */
async function outwait(context: StepContext, { address }: PresentGuest): Promise<boolean> {
  const { client, clock, signal, settings } = context;
  const { node, vmid } = address;
  for (let looks = 0; looks < patience; looks += 1) {
    await clock.sleep(settings.lookMs, signal);
    const searches = types.map((type) => findRunningTasks(client, { node, type, vmid, signal }));
    if ((await Promise.all(searches)).flat().length > 0) return true;
    const sight = await lookAt(client, vmid, signal);
    if (sight.state !== 'present' || sight.config.lock === undefined) return true;
  }
  return false;
}

function finish(context: StepContext, step: StepRow): Promise<StepRow> {
  const now = new Date(context.clock.now());
  const { advice, recipe } = readRemoveState(step);
  const done = {
    phase: 'DONE',
    upid: null,
    finishedAt: now,
    errorCode: advice === undefined ? null : 'LOOSE_VOLUMES',
    errorMessage: advice ?? null,
    errorDetail: null,
  } as const;
  const { original } = recipe;
  const detail = original && `The original of ${original.version}, which ${original.family} has given up`;
  return context.journal.writeStep(step, done, async (database, written) => {
    const { clusterId, runId } = step;
    const vmid = vmidOf(step);
    if (original) await bookOriginal(database, step, { original, outcome: 'DONE', at: now });
    const rows = await database.template.findMany({ where: { clusterId, vmid } });
    for (const { id, name, node } of rows) {
      await database.template.delete({ where: { id } });
      await database.templateChange.create({
        data: { at: now, kind: 'REMOVED', clusterId, vmid, name, node, runId, detail },
      });
    }
    await context.extensions.get(step.kind)?.unregister?.(database, written);
  });
}

/** Only what we made, and only what was meant: the id may have been given to another guest meanwhile. */
async function checkMarker(context: StepContext, step: StepRow, guest: PresentGuest): Promise<void> {
  const { marker } = guest;
  const { classId, made, halfMade } = readRemoveRecipe(step);
  if (marker === undefined) throw notOurs(step, 'it carries no marker of ours');
  if (step.sourceVmid !== 0 && marker.source !== step.sourceVmid)
    throw notOurs(step, 'its marker names another source');
  if (made !== undefined && marker.token !== made) throw notOurs(step, 'another copy has its id by now');
  if (classId !== undefined && marker.classId !== classId)
    throw notOurs(step, 'its marker names another class');
  const { client, signal } = context;
  const taken = await refuseTaken({ client, signal, halfMade }, guest);
  if (taken) throw new StepFailure('leave', taken);
}

function notOurs(step: StepRow, why: string): StepFailure {
  return new StepFailure('leave', {
    code: 'NOT_OURS',
    message: `Guest ${vmidOf(step)} is not removed: ${why}.`,
  });
}
