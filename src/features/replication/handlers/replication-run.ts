import {
  toNewStep,
  toRemoveStepSpec,
  type CloneStepSpec,
  type RemovalTarget,
  type StepSpec,
} from '../../../guests/index.ts';
import type { ClusterObservation } from '../../../inventory/observation.ts';
import {
  createToken,
  guardStore,
  recount,
  type PlanFailure,
  type RunHandler,
  type RunRow,
  type StepData,
} from '../../../jobs/index.ts';
import { chunk } from '../../../store/chunk.ts';
import type { Plan, PlannedRemoval, PlanRequest } from '../plan/types.ts';
import { partitionRemovals } from '../removals.ts';
import { retryReplication, storedRequestSchema } from '../requests.ts';
import type {
  PlannedStepSpec,
  PlannerResult,
  ReplicationRuntime,
  ReplicationRunContext,
} from '../runtime.ts';
import { savePlanDecisions, scanAndPlan, type ClusterPlan } from '../scan.ts';
import {
  assignUntrackedClones,
  findLeftoverSteps,
  findUntrackedClones,
  isSamePlacement,
  reopenStep,
  type Reopening,
  type UntrackedClone,
} from './leftovers.ts';
import { toReplicaStepSpec } from './replica-step.ts';

/** Creates the handler of REPLICATION runs, which plan their own steps and then remove the replicas they replaced. */
export function createReplicationRunHandler(engine: ReplicationRuntime): RunHandler {
  return {
    pausable: true,
    plan: (context, run) => planRun({ ...context, engine }, run),
    followUp: (context, run) => planReplacedRemovals({ ...context, engine }, run),
    retry: (run, trigger) => retryReplication(engine, run, trigger),
  };
}

/**
 * Surveys the cluster and writes the run's steps, all in one transaction: what is planned, what earlier runs left half
 * made, and what is to be removed; and with them why nothing is made elsewhere. A run without steps that is found later was not prepared yet, so it is safe to repeat.
 */
async function planRun(context: ReplicationRunContext, run: RunRow): Promise<PlanFailure | undefined> {
  const seen = await loadRunPlan(context, run);
  const { blocker } = seen.plan;
  if (blocker?.code === 'NO_GUESTS_VISIBLE')
    return { ...blocker, final: seen.observation.failure?.code === blocker.code };
  if (!seen.observation.reachable || blocker?.code === 'NO_QUORUM') {
    const fault = seen.observation.failure ?? blocker;
    return {
      code: fault?.code ?? 'UNREACHABLE',
      message: fault?.message ?? 'The cluster cannot be reached.',
    };
  }
  if (blocker !== undefined) {
    await context.journal.transaction((database) => savePlanDecisions(database, seen.plan));
    return undefined;
  }
  const leftovers = await findLeftoverSteps(context);
  const request = readManualRequest(run);
  const reopened = leftovers.map((leftover) =>
    reopenStep(leftover, { runId: run.id, plan: seen.plan, request }),
  );
  const drafted = await buildStepSpecs(context, seen, reopened);
  const takenUp = await runPlanners(context, seen.observation, request);
  const orders = [...drafted, ...takenUp.flatMap((part) => part.steps)];
  await writePlannedRun(context, run, { plan: seen.plan, reopened, orders, takenUp });
  logPlan(context, run, { seen, steps: orders.length });
  return undefined;
}

/** What the plan came to, and how often each reason stood in the way. */
function logPlan(
  { engine, cluster }: ReplicationRunContext,
  run: RunRow,
  { seen, steps }: { seen: ClusterPlan; steps: number },
): void {
  const reasons: Record<string, number> = {};
  for (const { reason } of seen.plan.placements) {
    if (reason !== undefined) reasons[reason.code] = (reasons[reason.code] ?? 0) + 1;
  }
  for (const remark of seen.plan.remarks)
    engine.logger.warn({ runId: run.id, clusterId: cluster.id }, remark);
  engine.logger.info(
    { runId: run.id, clusterId: cluster.id, steps, reasons },
    'Template replication planned',
  );
}

/** Removals that became possible by what the run made: the old ones that were replaced. */
async function planReplacedRemovals(context: ReplicationRunContext, run: RunRow): Promise<number> {
  const seen = await loadRunPlan(context, run);
  const orders = await buildRemoveSpecs(
    context,
    seen.plan.removals.filter(({ why }) => why === 'REPLACED'),
  );
  await writePlannedRun(context, run, { plan: seen.plan, reopened: [], orders, takenUp: [] });
  return orders.length;
}

function loadRunPlan(
  { engine, cluster, lease, signal }: ReplicationRunContext,
  run: RunRow,
): Promise<ClusterPlan> {
  return scanAndPlan({ engine, cluster, request: readManualRequest(run), lease, signal });
}

/** What somebody asked for; undefined of a run that is about everything. */
function readManualRequest(run: RunRow): PlanRequest | undefined {
  const { asked, ...request } = storedRequestSchema.parse(JSON.parse(run.request));
  return asked ? request : undefined;
}

async function buildStepSpecs(
  context: ReplicationRunContext,
  seen: ClusterPlan,
  reopened: readonly Reopening[],
): Promise<PlannedStepSpec[]> {
  const { random } = context.engine;
  const active = reopened.filter((one) => one.active);
  const steps = seen.plan.steps.filter(
    (planned) => !active.some(({ step }) => isSamePlacement(planned, step)),
  );
  const { adopted, surplus, rest } = assignUntrackedClones(steps, await findUntrackedClones(context, seen));
  return [
    ...adopted.map(({ step, stray }) =>
      adopt(toReplicaStepSpec(step, seen.policy, stray.guest.marker.token), stray),
    ),
    ...rest.map((step) => toReplicaStepSpec(step, seen.policy, createToken(random))),
    ...surplus.map((stray) =>
      toRemoveStepSpec(toRemovalTarget(stray), createToken(random), { halfMade: true }),
    ),
    ...(await buildRemoveSpecs(context, seen.plan.removals)),
  ];
}

/** What other parts of the house have to do, or could not remove earlier. */
async function runPlanners(
  { engine, cluster, lease, signal }: ReplicationRunContext,
  observation: ClusterObservation,
  request: PlanRequest | undefined,
): Promise<PlannerResult[]> {
  const { random, hooks } = engine;
  const { id: clusterId, client } = cluster;
  const store = guardStore(engine.store, lease);
  const pass = { store, random, client, clusterId, observation, request, signal };
  return Promise.all(hooks.planners.map((plan) => plan(pass)));
}

function adopt(order: CloneStepSpec, { guest }: UntrackedClone): PlannedStepSpec {
  return { ...order, vmid: guest.address.vmid, adoptedIn: 'CLONING' };
}

function toRemovalTarget({ guest }: UntrackedClone): RemovalTarget {
  const { address, config, marker } = guest;
  const { vmid, node, kind: guestKind } = address;
  return { vmid, node, guestKind, name: config.name ?? `VM ${vmid}`, sourceVmid: marker.source };
}

/** What something stands in the way of stays, and is looked at again in the next pass. */
async function buildRemoveSpecs(
  { engine, cluster, signal }: ReplicationRunContext,
  removals: readonly PlannedRemoval[],
): Promise<StepSpec[]> {
  const { remove, keep } = await partitionRemovals({ client: cluster.client, signal }, removals);
  for (const { vmid, why, reason } of keep)
    engine.logger.info(
      { clusterId: cluster.id, vmid, why, code: reason.code },
      `${why === 'RETIRED_ORIGINAL' ? 'original' : 'replica'} stays: ${reason.message}`,
    );
  return remove.map((removal) => toRemoveStepSpec(removal, createToken(engine.random)));
}

interface PlannedRun {
  plan: Plan;
  reopened: readonly Reopening[];
  orders: readonly PlannedStepSpec[];
  /** What else is written with them. */
  takenUp: readonly Pick<PlannerResult, 'onCreated'>[];
}

async function writePlannedRun(
  { journal, cluster, engine }: ReplicationRunContext,
  run: RunRow,
  { plan, reopened, orders, takenUp }: PlannedRun,
): Promise<void> {
  const clusterId = cluster.id;
  const rows = orders.map((order) => toRow(order, { runId: run.id, clusterId, now: engine.clock.now() }));
  await journal.transaction(async (database) => {
    for (const { step, change } of reopened)
      await database.replicationStep.update({ where: { id: step.id }, data: change });
    // A token belongs to one row: that of a step which ended long ago gives way to the one that goes on with its guest.
    const tokens = rows.map(({ token }) => token);
    await database.replicationStep.deleteMany({ where: { token: { in: tokens } } });
    for (const data of chunk(rows)) await database.replicationStep.createMany({ data });
    await recount(database, run.id);
    await savePlanDecisions(database, plan);
    for (const part of takenUp) await part.onCreated?.(database);
  });
}

function toRow(
  { adoptedIn, ...order }: PlannedStepSpec,
  place: { runId: number; clusterId: string; now: number },
): StepData {
  const { now, ...ids } = place;
  const data = { ...toNewStep(order), ...ids };
  return adoptedIn ? { ...data, phase: adoptedIn, startedAt: new Date(now) } : data;
}
