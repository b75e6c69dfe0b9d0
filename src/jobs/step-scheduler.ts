import {
  Stopped,
  type ConcurrencyGroup,
  type JobHandlers,
  type RunContext,
  type StepContext,
} from './handlers.ts';
import { guardClient } from './lease.ts';
import { findNextRun, isDue } from './queue.ts';
import { isFinal, type RunRow, type StepRow } from './rows.ts';
import { runStep } from './step-executor.ts';
import { readPredecessors } from './step-state.ts';

/** Between two looks at the run's row, for what other servers wrote there. */
interface Execution {
  context: RunContext;
  run: RunRow;
  cancelled: AbortSignal;
  /** Aborted when the steps are let go of, by whatever reason. */
  signal: AbortSignal;
  /** Steps that this process works on now. */
  active: Map<number, StepRow>;
  /** The first step that had to be let go: the whole run is. */
  broken?: { error: unknown };
}

/**
 * Executes a run's steps within the policy's limits, those that an earlier process began first. False: nothing of the run
 * can be done for now (replication is held, or all that is left waits for its next try or is on its way to another
 * cluster) and others may pass. Rejects when this server has to let go of the run.
 */
export async function executeSteps(
  context: RunContext,
  run: RunRow,
  cancelled: AbortSignal,
): Promise<boolean> {
  const { wakeSignal } = context.cluster;
  const letGo = new AbortController();
  const signal = AbortSignal.any([context.signal, letGo.signal]);
  const execution: Execution = { context, run, cancelled, signal, active: new Map() };
  try {
    for (;;) {
      const left = await startReadySteps(execution);
      if (left.state === 'NONE' || left.state === 'HELD') return left.state === 'NONE';
      if (left.state === 'RESTING' && (await hasWaitingRun(context, run))) {
        context.cluster.deferredRuns.set(run.id, left.nextTry);
        return false;
      }
      if (left.state === 'AWAY' && (await hasWaitingRun(context, run))) {
        const { clock, intervals } = context.engine;
        context.cluster.deferredRuns.set(run.id, clock.now() + intervals.pollMs);
        return false;
      }
      await wakeSignal.wait(computeWaitMs(context, left.nextTry), context.signal);
    }
  } finally {
    // Proxmox goes on by itself, for hours: whoever takes the run up again adopts the tasks.
    letGo.abort(new Stopped('the run is let go of'));
    await drain(execution);
  }
}

/** Whether another run could be worked on meanwhile. */
async function hasWaitingRun({ engine, cluster }: RunContext, { id }: RunRow): Promise<boolean> {
  return (await findNextRun(engine, cluster, { besides: id })) !== undefined;
}

/** Steps that were begun end by themselves: at their next wait they see that the signal is aborted. */
async function drain(execution: Execution): Promise<void> {
  const { context, active } = execution;
  while (active.size > 0) await context.cluster.wakeSignal.wait(1_000, new AbortController().signal);
}

/** What is left to be done of a run. */
interface RemainingWork {
  state: 'NONE' | 'SOME' | 'RESTING' | 'HELD' | 'AWAY';
  /** When the first step that waits for its next try has waited enough, epoch milliseconds; infinite where none waits. */
  nextTry: number;
}

/** Begins what may begin now, and says what is left to be done. */
async function startReadySteps(execution: Execution): Promise<RemainingWork> {
  const { context, run, active, cancelled } = execution;
  const { engine } = context;
  if (execution.broken !== undefined) throw execution.broken.error;
  context.signal.throwIfAborted();
  const steps = await readSteps(context, run);
  const open = steps.filter((step) => !isFinal(step));
  const now = engine.clock.now();
  for (const step of open.filter(({ id }) => !active.has(id)))
    if (cancelled.aborted || (step.phase !== 'PLANNED' && isDue(step, now))) startStep(execution, step);
  const { pausable } = engine.handlers.runs[run.kind];
  const held = pausable && !cancelled.aborted && (await engine.scheduler.isPaused(run.clusterId));
  if (!cancelled.aborted && !held) await startPlannedSteps(execution, steps);
  const nextTry = findNextRetry(open, now);
  return {
    state: classifyRemainingWork(engine.handlers, { open, held, active: active.size, nextTry }),
    nextTry,
  };
}

function classifyRemainingWork(
  { steps }: JobHandlers,
  facts: {
    open: readonly StepRow[];
    held: boolean;
    active: number;
    nextTry: number;
  },
): RemainingWork['state'] {
  const { open, held, active, nextTry } = facts;
  const isDetached = (step: StepRow) => steps[step.kind].isDetached?.(step) ?? false;
  const isWaiting = open.every((step) => step.phase === 'PLANNED' || isDetached(step));
  if (active > 0) return isWaiting && open.some(isDetached) ? 'AWAY' : 'SOME';
  if (open.length === 0) return 'NONE';
  // What is half made is not held: it is finished.
  if (held && open.every(({ phase }) => phase === 'PLANNED')) return 'HELD';
  return Number.isFinite(nextTry) ? 'RESTING' : 'SOME';
}

function findNextRetry(open: readonly StepRow[], now: number): number {
  const tries = open.flatMap(({ notBefore }) => notBefore?.getTime() ?? []);
  return Math.min(Number.POSITIVE_INFINITY, ...tries.filter((at) => at > now));
}

/** Until the next look at what other servers wrote, or until the next try: milliseconds. */
function computeWaitMs({ engine }: RunContext, nextTry: number): number {
  return Math.max(0, Math.min(engine.intervals.pollMs, nextTry - engine.clock.now()));
}

async function startPlannedSteps(execution: Execution, steps: readonly StepRow[]): Promise<void> {
  const { context, run, active } = execution;
  const now = context.engine.clock.now();
  const waiting = steps.filter(({ id, phase }) => phase === 'PLANNED' && !active.has(id));
  if (waiting.length === 0) return;
  const { handlers, scheduler } = context.engine;
  const limits = await scheduler.readLimits(run.clusterId);
  const states = new Map(steps.map((step) => [step.token, step]));
  const ready = waiting.filter((step) => isDue(step, now) && isUnblocked(step, states));
  // What is half made and waits for its next try keeps its place.
  const resting = steps.filter((step) => !isFinal(step) && step.phase !== 'PLANNED' && !active.has(step.id));
  const working = steps.filter(({ id }) => active.has(id));
  for (const step of selectSteps(handlers, { ready, running: [...working, ...resting], limits }))
    startStep(execution, step);
}

/** Applies the limit of each step's kind, then the limits of its concurrency group. */
function selectSteps(
  { steps: handlers }: JobHandlers,
  { ready, running, limits }: Parameters<ConcurrencyGroup>[0],
): StepRow[] {
  const admitted: StepRow[] = [];
  for (const step of ready) {
    const listActive = () => [...running, ...admitted].filter(({ kind }) => kind === step.kind);
    if (handlers[step.kind].canStart?.(step, listActive()) ?? true) admitted.push(step);
  }
  const getGroup = (step: StepRow) => handlers[step.kind].concurrencyGroup(step);
  const active = Map.groupBy(running, getGroup);
  return [...Map.groupBy(admitted, getGroup)].flatMap(([group, steps]) =>
    group({ ready: steps, running: active.get(group) ?? [], limits }),
  );
}

function startStep(execution: Execution, step: StepRow): void {
  const { context, active } = execution;
  active.set(step.id, step);
  traceStep(execution, step)
    .catch((error: unknown) => {
      execution.broken ??= { error };
    })
    .finally(() => {
      active.delete(step.id);
      context.cluster.wakeSignal.notify();
    });
}

function traceStep({ context, cancelled, signal }: Execution, step: StepRow): Promise<void> {
  const { id, kind, vmid, sourceVmid } = step;
  const details = { 'template_hub.source_vmid': sourceVmid ?? undefined };
  return context.engine.tracing.withSpan(
    { name: `step ${kind}`, about: { step: id, vmid }, details },
    async (tell) => {
      const handler = context.engine.handlers.steps[kind];
      const ended = await runStep({
        context: { ...toStepContext(context), signal },
        step,
        cancelled,
        handler,
      });
      tell({ about: { vmid: ended.vmid }, details: { 'template_hub.phase': ended.phase } });
    },
  );
}

function toStepContext({ engine, cluster, lease, journal, progress, signal }: RunContext): StepContext {
  const { store, clock, random, logger, tracing, step: settings } = engine;
  return {
    client: guardClient(cluster.client, lease),
    store,
    journal,
    progress,
    lease,
    clock,
    random,
    logger,
    tracing,
    settings,
    signal,
  };
}

export function readSteps({ engine }: RunContext, { id }: RunRow): Promise<StepRow[]> {
  return engine.store.prisma.replicationStep.findMany({ where: { runId: id }, orderBy: { id: 'asc' } });
}

/**
 * Whether a step has to wait for no other of its run any more. A predecessor that failed lets its followers begin too:
 * they fail by themselves, with its reason.
 */
function isUnblocked(step: StepRow, byToken: ReadonlyMap<string, StepRow>): boolean {
  return readPredecessors(step).every((token) => {
    const predecessor = byToken.get(token);
    return predecessor === undefined || isFinal(predecessor);
  });
}
