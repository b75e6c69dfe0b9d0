import { parseUpid } from '../../../proxmox/upid.ts';
import type { StepRow } from '../../replication/rows.ts';
import { awaitTask } from '../../replication/step/await-task.ts';
import type { StepContext } from '../../replication/step/context.ts';
import { takeBack } from '../../replication/step/taking-back.ts';
import { noteStale } from './note-stale.ts';
import { lookThere, type There } from './there.ts';

/**
 * TAKING_BACK: a transfer under way is let to its end, for one that is stopped leaves something at the target that only an
 * administrator can remove. What has arrived is finished, not sent again some day; else the clone is removed.
 */
export async function takeBackTransfer(context: StepContext, step: StepRow, there: There): Promise<StepRow> {
  const isSending = step.upid !== null && parseUpid(step.upid).type.endsWith('migrate');
  if (isSending && step.upid !== null) await awaitTask(context, step, step.upid);
  const { sight, judgement } = await lookThere(there);
  if (judgement === 'OURS') {
    const arrived = await noteStale(context, step, { there, sight });
    return context.journal.writeStep(arrived, { phase: 'CONVERTING', vmid: null, upid: null, attempts: 0 });
  }
  return takeBack(context, isSending ? await context.journal.writeStep(step, { upid: null }) : step);
}
