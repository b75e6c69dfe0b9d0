/** Turns a plan into the steps of a run, and stores them. */
import {
  findLeftoverReplicas,
  renameFinishedCopies,
  toCloneRemoval,
  toNewStep,
  toRemoveStepSpec,
} from '../../../guests/index.ts';
import type { ClusterObservation } from '../../../inventory/observation.ts';
import { signProvenMarkers } from '../../../inventory/proof/verification.ts';
import {
  reopenSteps,
  guardClient,
  guardStore,
  updateRunTotals,
  type RunRow,
  type StepData,
} from '../../../jobs/index.ts';
import { createToken } from '../../../lib/token.ts';
import { chunk } from '../../../store/chunk.ts';
import {
  createAliasAvoider,
  forgetUnneededFailures,
  isInScope,
  savePlanBlockers,
  type FoundBlocker,
} from '../../placements/index.ts';
import { listEarlyRetries, listPlanBlockers, toRemovalBlocker } from '../plan/findings.ts';
import type { Plan, PlannedRemoval } from '../plan/types.ts';
import { partitionPlannedRemovals } from '../removals.ts';
import { readManualRequest } from '../requests.ts';
import type { ClusterPlan, PlannedStepSpec, PlannerResult, ReplicationRunContext } from '../runtime.ts';
import {
  assignUntrackedClones,
  findLeftoverSteps,
  isSamePlacement,
  listOfflineNodes,
  listReplicaNames,
  reopenStep,
  type Reopening,
} from './leftovers.ts';
import { createStepToken, toReplicaStepSpec } from './replica-step.ts';

/** Stores why the requested copies are blocked, for a paused cluster whose run gets no steps. */
export function saveBlockersOnly({ journal }: ReplicationRunContext, run: RunRow, plan: Plan): Promise<void> {
  return journal.transaction((database) =>
    savePlanBlockers(database, run.clusterId, listPlanBlockers(plan), isRequestedCopy(run)),
  );
}

/**
 * Signs the lineage markers whose authenticity is so far known only from the database, so that the markers remain
 * valid if the database is lost.
 */
export async function signMarkers(
  { engine, cluster, lease, signal }: ReplicationRunContext,
  observation: ClusterObservation,
): Promise<void> {
  const client = guardClient(cluster.client, lease);
  await signProvenMarkers({ ...engine, client, reader: cluster.reader, signal }, observation);
}

/** Decides whether this run resumes, rolls back or releases each guest that an earlier run has left. */
export async function reopenLeftoverSteps(
  context: ReplicationRunContext,
  run: RunRow,
  { plan, observation }: ClusterPlan,
): Promise<Reopening[]> {
  const facts = {
    runId: run.id,
    plan,
    request: readManualRequest(run),
    offline: listOfflineNodes(observation),
    nodes: observation.nodes,
    storages: observation.storages,
  };
  return (await findLeftoverSteps(context)).map((leftover) => reopenStep(leftover, facts));
}

/**
 * Plans the removal of untracked clones that no copy needs. This check is repeated at the end of a run, because a
 * clone that was still being copied when the run was planned could not be recognized then: Proxmox starts a clone
 * with a placeholder configuration, and writes the description, which holds the lineage marker, only after it has
 * copied a disk.
 *
 * @see `clone_vm` in qemu-server, `src/PVE/API2/Qemu.pm`
 */
export async function planLateCloneRemovals(
  { engine: { store, random }, cluster: { client }, signal }: ReplicationRunContext,
  { id: runId }: RunRow,
  { observation, policy, plan }: ClusterPlan,
): Promise<PlannedStepSpec[]> {
  if (plan.blocker) return [];
  const names = listReplicaNames(observation, policy);
  const clones = await findLeftoverReplicas({ store, client, observation, signal }, names);
  if (clones.length === 0) return [];
  const attempted = await store.prisma.replicationStep.findMany({ where: { runId, kind: 'REMOVE' } });
  const { surplus } = assignUntrackedClones(plan.steps, clones);
  return surplus
    .filter(({ address }) => !attempted.some(({ vmid }) => vmid === address.vmid))
    .map((clone) => toCloneRemoval(clone, random));
}

export async function buildStepSpecs(
  { engine: { store, clock, random }, cluster: { client }, signal }: ReplicationRunContext,
  scan: ClusterPlan,
  reopened: readonly Reopening[],
): Promise<PlannedStepSpec[]> {
  const { observation, policy } = scan;
  const active = reopened.filter((reopening) => reopening.active);
  const steps = scan.plan.steps.filter(
    (planned) => !active.some(({ step }) => isSamePlacement(planned, step)),
  );
  const assignName = createAliasAvoider({ store, clock }, observation.clusterId);
  await renameFinishedCopies({ store, client, observation, signal, assignName });
  const names = listReplicaNames(observation, policy);
  const clones = await findLeftoverReplicas({ store, client, observation, signal }, names);
  const { adopted, surplus, rest } = assignUntrackedClones(steps, clones);
  return [
    ...adopted.map(({ step, untracked: { marker, address } }): PlannedStepSpec => ({
      ...toReplicaStepSpec(step, marker.token),
      vmid: address.vmid,
      adoptedIn: 'CLONING',
    })),
    ...rest.map((step) => toReplicaStepSpec(step, createStepToken(step, random))),
    ...scan.plan.updates.map((update) => ({ ...update, token: createToken(random) })),
    ...surplus.map((clone) => toCloneRemoval(clone, random)),
  ];
}

/** Collects the steps that other features add to the run. */
export async function runPlanners(
  { engine, cluster, lease, signal }: ReplicationRunContext,
  run: RunRow,
  { observation, postponed }: ClusterPlan,
): Promise<PlannerResult[]> {
  const { random, planning } = engine;
  const { id: clusterId, client } = cluster;
  const store = guardStore(engine.store, lease);
  const request = readManualRequest(run);
  const plannerContext = { store, random, client, clusterId, observation, request, postponed, signal };
  return Promise.all(planning.planners.map((plan) => plan(plannerContext)));
}

/**
 * Builds the removal steps. A blocked removal gets no step. It is reported in the status, and the next run checks
 * it again.
 */
export async function planRemovalSteps(
  { engine, cluster, signal }: ReplicationRunContext,
  removals: readonly PlannedRemoval[],
): Promise<PlannerResult> {
  const { remove, keep } = await partitionPlannedRemovals({ client: cluster.client, signal }, removals);
  return {
    steps: remove.map((removal) => toRemoveStepSpec(removal, createToken(engine.random))),
    findings: keep.map(toRemovalBlocker),
  };
}

interface PlannedRun {
  plan: Plan;
  reopened: readonly Reopening[];
  specs: readonly PlannedStepSpec[];
  /** Findings to save and hooks to call in the transaction that creates the steps. */
  contributions: readonly Pick<PlannerResult, 'onCreated' | 'findings'>[];
  /** Whether the findings cover the whole cluster and its links. */
  isComplete: boolean;
}

export async function writePlannedRun(
  { journal, cluster, engine }: ReplicationRunContext,
  run: RunRow,
  { plan, reopened, specs, contributions, isComplete }: PlannedRun,
): Promise<void> {
  const clusterId = cluster.id;
  const rows = specs.map((spec) => toRow(spec, { runId: run.id, clusterId, now: engine.clock.now() }));
  await journal.transaction(async (database) => {
    await reopenSteps(database, reopened);
    // Step tokens are unique, so a step that adopts a guest must replace the step that created the guest.
    const tokens = rows.map(({ token }) => token);
    await database.replicationStep.deleteMany({ where: { token: { in: tokens } } });
    for (const data of chunk(rows)) await database.replicationStep.createMany({ data });
    await updateRunTotals(database, run.id);
    // A copy on demand is also excluded until someone requests it, but the failure of that request must stay visible.
    const unneeded = plan.placements.filter(
      ({ status, reason }) => status === 'EXCLUDED' && reason?.code !== 'ON_DEMAND',
    );
    await forgetUnneededFailures(database, clusterId, unneeded);
    const skipped = plan.placements.filter(({ reason }) => reason !== undefined);
    const found = [
      ...listPlanBlockers(plan),
      ...listEarlyRetries({ placements: skipped }),
      ...contributions.flatMap((part) => part.findings ?? []),
    ];
    await savePlanBlockers(database, clusterId, found, isComplete ? () => true : isRequestedCopy(run));
    for (const part of contributions) await part.onCreated?.(database);
  });
}

/** Returns a predicate that matches the stored blockers of the copies within a run's requested scope. */
function isRequestedCopy(run: RunRow) {
  const request = readManualRequest(run);
  return ({ subject, vmid = 0, node = '' }: Pick<FoundBlocker, 'subject' | 'vmid' | 'node'>) =>
    subject === 'replicas' && isInScope(request, { vmid, node });
}

function toRow(
  { adoptedIn, ...spec }: PlannedStepSpec,
  context: { runId: number; clusterId: string; now: number },
): StepData {
  const { now, ...ids } = context;
  const data = { ...toNewStep(spec), ...ids };
  return adoptedIn ? { ...data, phase: adoptedIn, startedAt: new Date(now) } : data;
}
