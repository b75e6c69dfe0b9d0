import type { Plan, PlannedStep, PlanRequest } from '../plan/plan.ts';
import { formatBasis, hasChanged, parseBasis } from '../plan/refused-before.ts';
import type { StepRow } from '../rows.ts';
import { judge } from '../step/judge.ts';
import { formatMakeState, readMakeState } from '../step-state.ts';
import type { StepChange } from '../step/journal.ts';
import type { Leftover } from './find-halves.ts';

/** What becomes of a leftover step: a change of its row, and whether it stands for a planned step from now on. */
export interface Reopening {
  step: StepRow;
  change: StepChange;
  /** It stands for the planned step of its pair, which is not begun then. */
  active: boolean;
}

/**
 * Decides about what earlier runs left: nothing is there any more; it turned into a template all the same; or it is gone
 * on with in this run, finished or taken back. Where the plan cannot tell now whether it is wanted, it stays. Pure.
 */
export function reopen(
  { step, sight }: Leftover,
  { runId, plan, request }: { runId: number; plan: Plan; request?: PlanRequest },
): Reopening {
  // Until it is known what is there, nothing else is begun for the same pair. What we may not see may never be known:
  // somebody who asks for another try gets a copy under another id.
  if (sight === undefined) return { step, change: {}, active: true };
  if (sight.state === 'hidden') return { step, change: {}, active: request?.retry !== true };
  const judgement = judge(sight, step);
  if (judgement === 'ABSENT' || judgement === 'FOREIGN')
    return { step, change: { vmid: null }, active: false };
  const finished = judgement === 'OURS' && sight.state === 'present' && sight.config.template;
  if (finished && sight.address.node === step.targetNode)
    return { step, change: { ...done, bytesDone: step.bytesTotal }, active: false };
  const wish = findWish(step, plan);
  if (wish === 'UNKNOWN') return { step, change: {}, active: false };
  const state = readMakeState(step);
  const fresh = { runId, attempts: 0, notBefore: null, upid: null, finishedAt: null, refusedAt: null };
  if (wish === 'WANTED' && state.verdict === undefined)
    return { step, change: { ...fresh, ...renew(step, plan), phase: 'CLONING' }, active: true };
  // Planned in another way by now, it is not made again in the old one: the plan's own step is begun beside it.
  const again = wish === 'WANTED' && !isOtherWay(step, plan);
  const parameters = formatMakeState({ ...state, verdict: again ? 'RETRY' : 'CANCEL', rounds: 0 });
  // What was refused and is not wanted again for that reason stays refused; it copies nothing any more.
  const memory = again ? renew(step, plan) : { refusedAt: step.refusedAt, bytesTotal: 0n };
  const change = { ...fresh, ...memory, phase: 'TAKING_BACK', parameters } as const;
  return { step, change, active: again || wish !== 'WANTED' };
}

/** It goes on from what is the case now; what is made in another way than is planned now keeps what that was planned from. */
function renew(step: StepRow, plan: Plan): StepChange {
  const planned = plan.steps.find((one) => isSamePair(one, step));
  if (planned === undefined || isOtherWay(step, plan)) return {};
  return { basis: formatBasis(planned.basis), bytesTotal: BigInt(planned.bytes) };
}

/** Whether the plan has another source of the bytes, other storages or other calls for it. */
function isOtherWay(step: StepRow, { steps }: Plan): boolean {
  const planned = steps.find((one) => isSamePair(one, step));
  if (planned === undefined || step.basis === null) return false;
  return hasChanged(parseBasis(step.basis), { way: planned.basis.way });
}

/** Only replicas are wanted by a plan: what is half made of anything else is made anew when somebody asks again. */
function findWish(step: StepRow, { steps, placements }: Plan): 'WANTED' | 'UNWANTED' | 'UNKNOWN' {
  if (step.kind !== 'REPLICA') return 'UNWANTED';
  if (steps.some((planned) => isSamePair(planned, step))) return 'WANTED';
  const placement = placements.find(
    ({ sourceVmid, node }) => sourceVmid === step.sourceVmid && node === step.targetNode,
  );
  if (placement === undefined) return 'UNWANTED';
  const settled = placement.status === 'PRESENT' || placement.status === 'NOT_WANTED';
  return settled || placement.reason?.code === 'REFUSED_BEFORE' ? 'UNWANTED' : 'UNKNOWN';
}

const done = { phase: 'DONE', errorCode: null, errorMessage: null, errorDetail: null } as const;

export function isSamePair(
  planned: PlannedStep,
  step: Pick<StepRow, 'kind' | 'sourceVmid' | 'targetNode'>,
): boolean {
  return (
    step.kind === planned.kind &&
    planned.sourceVmid === step.sourceVmid &&
    planned.targetNode === step.targetNode
  );
}
