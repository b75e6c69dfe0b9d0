import type { StepRow } from '../../replication/rows.ts';
import { clone } from '../../replication/step/cloning.ts';
import type { StepContext } from '../../replication/step/context.ts';
import { judge } from '../../replication/step/judge.ts';
import { lookAt } from '../../replication/step/look.ts';
import { vmidOf } from '../../replication/step/vmid-of.ts';
import { lookThere, type There } from './there.ts';

/** CLONING: as everywhere, unless the clone is on its way already, or there: then a database was lost meanwhile. */
export async function cloneForTransfer(context: StepContext, step: StepRow, there: There): Promise<StepRow> {
  const isGone = step.upid === null && (await hasLeft(context, step, there));
  return isGone ? context.journal.writeStep(step, { phase: 'MIGRATING' }) : clone(context, step);
}

async function hasLeft(context: StepContext, step: StepRow, there: There): Promise<boolean> {
  const { judgement } = await lookThere(there);
  if (judgement === 'OURS' || judgement === 'LOCKED') return true;
  const sight = await lookAt(context.client, vmidOf(step), context.signal);
  return judge(sight, step) === 'LOCKED' && sight.state === 'present' && sight.config.lock === 'migrate';
}
