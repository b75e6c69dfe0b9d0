import { filesize } from 'filesize';
import { parseProblemCode, type ProblemCode } from '../../../domain/problem-codes.ts';
import {
  findLeftoverReplicas,
  renameFinishedCopies,
  toCloneRemoval,
  toNewStep,
  toRemoveStepSpec,
} from '../../../guests/index.ts';
import { getProxmoxName } from '../../../inventory/assigned-name.ts';
import type { ClusterObservation } from '../../../inventory/observation.ts';
import { signProvenMarkers } from '../../../inventory/proof/verification.ts';
import {
  guardClient,
  guardStore,
  updateRunTotals,
  type PlanFailure,
  type RunHandler,
  type RunRow,
  type StepData,
} from '../../../jobs/index.ts';
import { createToken } from '../../../lib/token.ts';
import { chunk } from '../../../store/chunk.ts';
import {
  createAliasAvoider,
  forgetUnneededFailures,
  readClusterEvaluation,
  savePlanBlockers,
  type FoundBlocker,
} from '../../placements/index.ts';
import { coversCluster, listEarlyRetries, listPlanBlockers, toRemovalBlocker } from '../findings.ts';
import { isRequested } from '../plan/placement-rules.ts';
import type { Plan, PlannedRemoval, PlanRequest } from '../plan/types.ts';
import { partitionPlannedRemovals } from '../removals.ts';
import { retryReplication, storedRequestSchema } from '../requests.ts';
import type {
  ClusterPlan,
  PlannedStepSpec,
  PlannerResult,
  ReplicationRunContext,
  ReplicationRuntime,
} from '../runtime.ts';
import {
  assignUntrackedClones,
  findFollowUpCopies,
  findLeftoverSteps,
  isSamePlacement,
  listOfflineNodes,
  listReplicaNames,
  reopenStep,
  type Reopening,
} from './leftovers.ts';
import { createStepToken, toReplicaStepSpec } from './replica-step.ts';

/** Creates the handler that plans REPLICATION runs and their follow-up steps. */
export function createReplicationRunHandler(engine: ReplicationRuntime): RunHandler {
  return {
    plan: (context, run) => planRun({ ...context, engine }, run),
    followUp: (context, run) => planFollowUp({ ...context, engine }, run),
    findBlocked: async (run) => (await findBlockedCopies(engine, run)) ?? findCancelledCopyError(engine, run),
    retry: (run, trigger) => retryReplication(engine, run, trigger),
  };
}

/**
 * Scans the cluster and plans the run. All steps and blockers are stored in one transaction, so
 * planning is safe to repeat after a crash.
 */
async function planRun(context: ReplicationRunContext, run: RunRow): Promise<PlanFailure | undefined> {
  const scan = await loadRunPlan(context, run);
  const outage = findOutage(scan);
  if (outage !== undefined) return outage;
  if (scan.plan.blocker !== undefined) {
    await saveBlockersOnly(context, run, scan.plan);
    return undefined;
  }
  await signMarkers(context, scan.observation);
  const reopened = await reopenLeftoverSteps(context, run, scan);
  const copies = await buildStepSpecs(context, scan, reopened);
  const contributions = [
    await planRemovalSteps(context, scan.plan.removals),
    ...(await runPlanners(context, run, scan)),
  ];
  const specs = [...copies, ...contributions.flatMap((part) => part.steps)];
  const request = readManualRequest(run);
  const isComplete = coversCluster(request);
  await writePlannedRun(context, run, { plan: scan.plan, reopened, specs, contributions, isComplete });
  logPlan(context, run, { scan, specs });
  return findFailedRead(scan.observation, request) ?? contributions.find(({ failure }) => failure)?.failure;
}

/** Returns why a cluster cannot be planned: it is unreachable, has no quorum or shows no guests. */
function findOutage({ observation, plan: { blocker } }: ClusterPlan): PlanFailure | undefined {
  if (blocker?.code === 'NO_GUESTS_VISIBLE')
    return { ...blocker, final: observation.failure?.code === blocker.code };
  if (observation.reachable && blocker?.code !== 'NO_QUORUM') return undefined;
  const failure = observation.failure ?? blocker;
  return { code: failure?.code ?? 'UNREACHABLE', message: failure?.message ?? 'The cluster is unreachable.' };
}

/** Stores why the requested copies are blocked, for a paused cluster whose run gets no steps. */
function saveBlockersOnly({ journal }: ReplicationRunContext, run: RunRow, plan: Plan): Promise<void> {
  return journal.transaction((database) =>
    savePlanBlockers(database, run.clusterId, listPlanBlockers(plan), isRequestedCopy(run)),
  );
}

/**
 * Signs the lineage markers whose authenticity is so far known only from the database, so that the markers remain
 * valid if the database is lost.
 */
async function signMarkers(
  { engine, cluster, lease, signal }: ReplicationRunContext,
  observation: ClusterObservation,
): Promise<void> {
  const client = guardClient(cluster.client, lease);
  await signProvenMarkers({ ...engine, client, cache: cluster.cache, signal }, observation);
}

/** Decides whether this run resumes, rolls back or releases each guest that an earlier run has left. */
async function reopenLeftoverSteps(
  context: ReplicationRunContext,
  run: RunRow,
  { plan, observation }: ClusterPlan,
): Promise<Reopening[]> {
  const facts = {
    runId: run.id,
    plan,
    request: readManualRequest(run),
    offline: listOfflineNodes(observation),
    storages: observation.storages,
  };
  return (await findLeftoverSteps(context)).map((leftover) => reopenStep(leftover, facts));
}

/** Returns the failure of a requested template or online node that the scan could not read. */
function findFailedRead(
  { templates, nodes }: ClusterObservation,
  { places, ...request }: PlanRequest = {},
): PlanFailure | undefined {
  const vmids = request.vmids ?? places?.map(({ vmid }) => vmid);
  const names = request.nodes ?? places?.map(({ node }) => node);
  return [
    ...templates.filter(({ vmid }) => vmids?.includes(vmid) ?? true),
    ...nodes.filter(({ name, state }) => state === 'ONLINE' && (names?.includes(name) ?? true)),
  ].find(({ failure }) => failure)?.failure;
}

/**
 * Summarizes the requested copies and transfers that are blocked. The code is `NODE_OFFLINE` if all of them only
 * wait for an offline node, and otherwise `COPIES_BLOCKED`. The copies of a version that `latest` has superseded
 * are ignored, unless the request names the VMID of that version's original.
 */
async function findBlockedCopies(engine: ReplicationRuntime, run: RunRow): Promise<PlanFailure | undefined> {
  const request = readManualRequest(run);
  const {
    originals = [],
    bases = [],
    blockers = [],
  } = (await readClusterEvaluation(engine, run.clusterId)) ?? {};
  const unneeded = new Set(
    originals.flatMap(({ vmid, supersededBy }) =>
      supersededBy !== undefined && !request?.vmids?.includes(vmid) ? vmid : [],
    ),
  );
  const reasons = [...originals, ...bases].flatMap((original) =>
    original.placements.flatMap(({ node, missingReplica }) => {
      // OUTDATED_KEPT does not count as blocked, because the policy itself asks to keep the outdated replica.
      const isBlocked =
        missingReplica?.status === 'BLOCKED' ||
        (missingReplica?.isBlocked && missingReplica.reasonCode !== 'OUTDATED_KEPT');
      return isBlocked && !unneeded.has(original.vmid) && isRequested(request, { source: original, node })
        ? {
            isWaiting: missingReplica.reasonCode === 'NODE_OFFLINE',
            text: `${getProxmoxName(original)} on ${node}: ${missingReplica.reason}`,
          }
        : [];
    }),
  );
  // The run's readers may have no access to the target cluster, so it is not named.
  for (const { kind, linkTo, code, vmid = 0 } of coversCluster(request) ? blockers : [])
    if (linkTo !== undefined && !unneeded.has(vmid) && (kind === 'BLOCKED' || kind === 'FAILED'))
      reasons.push({ isWaiting: code === 'NODE_OFFLINE', text: 'A transfer to another cluster is blocked' });
  const first = reasons.find(({ isWaiting }) => !isWaiting) ?? reasons[0];
  if (first === undefined) return undefined;
  return {
    code: first.isWaiting ? 'NODE_OFFLINE' : 'COPIES_BLOCKED',
    message: `${first.text}${reasons.length > 1 ? ` (and ${reasons.length - 1} more)` : ''}`,
  };
}

/**
 * Returns the error of the first step that was cancelled because its source was deleted or changed after planning.
 * A run with such a step has not done all of its work.
 */
export async function findCancelledCopyError(
  { store }: ReplicationRuntime,
  { id: runId }: RunRow,
): Promise<PlanFailure | undefined> {
  const step = await store.prisma.replicationStep.findFirst({
    where: {
      runId,
      phase: 'CANCELLED',
      rejectedAt: null,
      errorCode: { in: ['SOURCE_GONE', 'SOURCE_CHANGED'] satisfies ProblemCode[] },
    },
    orderBy: { id: 'asc' },
  });
  return step?.errorCode && step.errorMessage
    ? { code: parseProblemCode(step.errorCode), message: step.errorMessage }
    : undefined;
}

function logPlan(
  { engine, cluster }: ReplicationRunContext,
  run: RunRow,
  { scan, specs }: { scan: ClusterPlan; specs: readonly PlannedStepSpec[] },
): void {
  const reasons: Record<string, number> = {};
  for (const { reason } of scan.plan.placements) {
    if (reason !== undefined) reasons[reason.code] = (reasons[reason.code] ?? 0) + 1;
  }
  for (const warning of scan.plan.warnings)
    engine.logger.warn({ runId: run.id, clusterId: cluster.id }, warning);
  const sizes = specs.flatMap((spec) =>
    spec.kind === 'REPLICA' || spec.kind === 'TRANSFER' ? Number(spec.bytes ?? 0) : [],
  );
  const copies = sizes.length;
  const bytes = sizes.reduce((sum, size) => sum + size, 0);
  const total = `${copies} ${copies === 1 ? 'copy' : 'copies'}, ${filesize(bytes, { standard: 'iec', round: 1 })}`;
  const summary =
    copies === 0 ? 'nothing to copy' : `${total}. To pause, run: template-hub replicate pause ${cluster.id}`;
  engine.logger.info(
    { runId: run.id, clusterId: cluster.id, steps: specs.length, copies, bytes, reasons },
    `Template replication planned: ${summary}`,
  );
}

/**
 * Adds steps that repeat the copies whose source node went offline, and steps that remove the replicas that this
 * run has replaced, the discarded originals whose replicas it has removed, and surplus clones.
 * Returns the number of steps added.
 */
async function planFollowUp(context: ReplicationRunContext, run: RunRow): Promise<number> {
  const scan = await loadRunPlan(context, run);
  const { abandoned } = (await readClusterEvaluation(context.engine, run.clusterId)) ?? {};
  const removals = await planRemovalSteps(
    context,
    scan.plan.removals.filter(
      ({ cause, vmid }) => cause === 'REPLACED' || cause === 'EXPIRED' || abandoned?.get(vmid)?.isDiscarded,
    ),
  );
  const copies = await findFollowUpCopies(context, run.id, scan);
  const specs = [
    ...copies.map((step) => toReplicaStepSpec(step, createStepToken(step, context.engine.random))),
    ...(await planLateCloneRemovals(context, run, scan)),
    ...removals.steps,
  ];
  await writePlannedRun(context, run, {
    plan: scan.plan,
    reopened: [],
    specs,
    contributions: [removals],
    isComplete: false,
  });
  return specs.length;
}

/**
 * Plans the removal of untracked clones that no copy needs. This check is repeated at the end of a run, because a
 * clone that was still being copied when the run was planned could not be recognized then: Proxmox starts a clone
 * with a placeholder configuration, and writes the description, which holds the lineage marker, only after it has
 * copied a disk.
 *
 * @see `clone_vm` in qemu-server, `src/PVE/API2/Qemu.pm`
 */
async function planLateCloneRemovals(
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

function loadRunPlan(
  { engine, cluster, lease, signal }: ReplicationRunContext,
  run: RunRow,
): Promise<ClusterPlan> {
  return engine.stages.scanAndPlan({
    engine,
    cluster,
    request: readManualRequest(run),
    trigger: run.trigger,
    lease,
    signal,
    isRun: true,
  });
}

/** Returns the templates and nodes requested for a manual run, or undefined for an automatic run. */
function readManualRequest(run: RunRow): PlanRequest | undefined {
  const { asked: isManual, ...request } = storedRequestSchema.parse(JSON.parse(run.request));
  return isManual ? request : undefined;
}

async function buildStepSpecs(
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
async function runPlanners(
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
async function planRemovalSteps(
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

async function writePlannedRun(
  { journal, cluster, engine }: ReplicationRunContext,
  run: RunRow,
  { plan, reopened, specs, contributions, isComplete }: PlannedRun,
): Promise<void> {
  const clusterId = cluster.id;
  const rows = specs.map((spec) => toRow(spec, { runId: run.id, clusterId, now: engine.clock.now() }));
  await journal.transaction(async (database) => {
    for (const { step, change } of reopened)
      await database.replicationStep.update({ where: { id: step.id }, data: change });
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
    subject === 'replicas' && isRequested(request, { source: { vmid }, node });
}

function toRow(
  { adoptedIn, ...spec }: PlannedStepSpec,
  context: { runId: number; clusterId: string; now: number },
): StepData {
  const { now, ...ids } = context;
  const data = { ...toNewStep(spec), ...ids };
  return adoptedIn ? { ...data, phase: adoptedIn, startedAt: new Date(now) } : data;
}
