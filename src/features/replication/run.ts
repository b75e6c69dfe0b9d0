/**
 * A replication run, from top to bottom: scan → proof → rows → evaluation → plan → steps. The job engine then executes the steps
 * (`handlers/replica-step.ts`). A dry run is the same up to the plan.
 */
import type { ClusterObservation } from '../../inventory/observation.ts';
import type { PlanFailure, RunHandler, RunRow } from '../../jobs/index.ts';
import { coversCluster, readClusterEvaluation, type ReplicationPolicy } from '../placements/index.ts';
import { readPolicy } from './effective-policy.ts';
import { findFollowUpCopies } from './handlers/leftovers.ts';
import { createStepToken, toReplicaStepSpec } from './handlers/replica-step.ts';
import {
  findBlockedCopies,
  findCancelledCopyError,
  findFailedRead,
  findOutage,
  logPlan,
} from './handlers/run-outcome.ts';
import {
  buildStepSpecs,
  planLateCloneRemovals,
  planRemovalSteps,
  reopenLeftoverSteps,
  runPlanners,
  saveBlockersOnly,
  signMarkers,
  writePlannedRun,
} from './handlers/run-steps.ts';
import { readPlanInput } from './plan-input.ts';
import { computeDraft, hasWork, needsConfirmation } from './plan/draft.ts';
import type { PlanInput } from './plan/types.ts';
import { readManualRequest, retryReplication } from './requests.ts';
import type { ClusterPlan, ReplicationRunContext, ReplicationRuntime, ScanOptions } from './runtime.ts';
import {
  addCopyFacts,
  computeFinalPlan,
  confirmWithNodes,
  hasExecutableWork,
  listSourceClusters,
} from './scan-plans.ts';
import { emitScanEvents, readObservation, recordEverywhere, scanOnce, verifyLineage } from './scan.ts';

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

function loadRunPlan(
  { engine, cluster, lease, signal }: ReplicationRunContext,
  run: RunRow,
): Promise<ClusterPlan> {
  return scanAndPlan({
    engine,
    cluster,
    request: readManualRequest(run),
    trigger: run.trigger,
    lease,
    signal,
    isRun: true,
  });
}

/** Records a scan, and computes the plan of a run or a dry run. Rejects if the scan cannot be fully recorded. */
export function scanAndPlan(options: ScanOptions): Promise<ClusterPlan> {
  const { cluster, request, isRun } = options;
  return cluster.reader.whileScanning(async () => {
    if (request !== undefined) cluster.reader.note('request-made');
    // Asked before the scan, because a concurrent scan can expire or renew the listings that this one has used.
    const hasOlderVolumes = cluster.reader.hasOlderVolumes();
    const planned = await passStages(options);
    const isOutdated = isRun && (await isOutdatedByVolumes(options, planned, hasOlderVolumes));
    return isOutdated ? passStages(options) : planned;
  });
}

/** Scans, proves, confirms, records and plans. A draft decides whether the scan is good enough without confirmation. */
async function passStages(options: ScanOptions): Promise<ClusterPlan> {
  const scanned = await verifyLineage(options, await readObservation(options));
  const policy = options.policy ?? (await readPolicy(options.engine, options.cluster.id));
  const draft = computeDraft(await readPlanInput(options, { observation: scanned, policy }));
  if (!needsConfirmation(draft, options.request)) {
    const idle = await computeFinalPlan(options, await recordForPlan(options, scanned, policy));
    // Unlike the draft, this plan has seen the updated families. If it finds work, that must be confirmed too. For
    // example, recording a new version can retire the old one, whose replicas are then removed.
    if (!hasWork(idle.plan)) return { observation: scanned, policy, ...idle };
  }
  const observation = await confirmWithNodes(options, scanned, draft);
  const input = await addCopyFacts(options, await recordForPlan(options, observation, policy));
  return { observation, policy, ...(await computeFinalPlan(options, input)) };
}

/** Records an observation, waits for what follows from it, and evaluates the result. */
async function recordForPlan(
  options: ScanOptions,
  observation: ClusterObservation,
  policy: ReplicationPolicy,
): Promise<PlanInput> {
  const summary = await recordEverywhere(options, { observation });
  emitScanEvents(options, observation, summary);
  // A run also waits for names, so that it can remove replaced holders of aliases.
  await options.engine.features.reconcile(options.isRun ? 'names' : 'families');
  // The recorded rows follow the cluster's own policy, and know nothing of a registration that is only tried.
  const isRecorded = summary.isRecorded && options.policy === undefined;
  return readPlanInput(options, { observation, policy, isRecorded });
}

/**
 * Returns whether a run needs a second scan. It acts only on volumes that it has listed itself, because a source, or the
 * replacement of a template, may have lost a disk since the last listing. If one has changed, the rows are wrong. A
 * retired link copy is the last copy if its original has lost a disk, which only a scan of that cluster records.
 */
async function isOutdatedByVolumes(
  options: ScanOptions,
  { plan, observation }: ClusterPlan,
  hasOlderVolumes: boolean,
): Promise<boolean> {
  const { engine, cluster, signal } = options;
  const sources = await listSourceClusters(options, plan);
  if (!hasOlderVolumes && sources.length === 0) return false;
  if (!(await hasExecutableWork(options, plan))) return false;
  for (const source of sources) {
    source.reader.note('volumes-needed');
    await scanOnce({ engine, cluster: source, signal });
  }
  return (await cluster.reader.haveVolumesChanged(observation, signal)) || sources.length > 0;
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
