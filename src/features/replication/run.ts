/**
 * A replication run, from top to bottom: scan → rows → evaluation → plan → steps. The job engine then executes the steps
 * (`handlers/replica-step.ts`). A dry run is the same up to the plan.
 */
import type { ClusterObservation } from '../../inventory/observation.ts';
import type { PlanFailure, RunHandler, RunRow } from '../../jobs/index.ts';
import { coversCluster, readClusterEvaluation } from '../placements/index.ts';
import { postponeUnreadyWork } from './automatic-runs.ts';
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
import { automaticTriggers } from './plan/run-start.ts';
import type { PlanInput } from './plan/types.ts';
import { readManualRequest, retryReplication } from './requests.ts';
import type { ClusterPlan, ReplicationRunContext, ReplicationRuntime, ScanOptions } from './runtime.ts';
import {
  addCopyFacts,
  confirmWithNodes,
  hasExecutableWork,
  listSourceClusters,
  planWithGate,
} from './scan-plans.ts';
import {
  emitScanEvents,
  getGuardedStore,
  readObservation,
  recordEverywhere,
  scanOnce,
  verifyLineage,
} from './scan.ts';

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

/**
 * Records a scan, and computes the plan of a run or a dry run. Rejects if the scan cannot be fully recorded.
 *
 * Volume listings are cached for up to an hour, but a run acts only on volumes that it has listed itself: a source, or
 * the replacement of a template, may have lost a disk since. So may the original of a retired link copy, which is then
 * the last copy. A run with executable work therefore lists them, and scans again.
 */
export function scanAndPlan(options: ScanOptions): Promise<ClusterPlan> {
  const { engine, cluster, request, isRun, signal } = options;
  const record = async (observation: ClusterObservation) => {
    const summary = await recordEverywhere(options, { observation });
    emitScanEvents(options, observation, summary);
    // A run also waits for names, so that it can remove replaced holders of aliases.
    await engine.features.reconcile(isRun ? 'names' : 'families');
    return summary.isRecorded;
  };
  const attempt = async () =>
    planScan(options, await verifyLineage(options, await readObservation(options)), record);
  return cluster.reader.whileScanning(async () => {
    if (request !== undefined) cluster.reader.note('request-made');
    // Decided before the scan, because a concurrent scan can expire or renew the listings that this one has used.
    const reusesListings = cluster.reader.hasOlderVolumes();
    const first = await attempt();
    if (!isRun) return first;
    const sources = await listSourceClusters(options, first.plan);
    if (!reusesListings && sources.length === 0) return first;
    if (!(await hasExecutableWork(options, first.plan))) return first;
    for (const source of sources) {
      source.reader.note('volumes-needed');
      await scanOnce({ engine, cluster: source, signal });
    }
    cluster.reader.note('volumes-needed');
    return attempt();
  });
}

/**
 * Turns an observation into a plan. A draft decides whether the observation is good enough, or must be confirmed.
 *
 * @param record - Awaited before each final plan, with the observation that the plan will use. Returns whether it
 *   has recorded it.
 */
export async function planScan(
  options: ScanOptions,
  unconfirmed: ClusterObservation,
  record: (observation: ClusterObservation) => Promise<boolean>,
): Promise<ClusterPlan> {
  const policy = options.policy ?? (await readPolicy(options.engine, options.cluster.id));
  const recordAndEvaluate = async (observation: ClusterObservation) => {
    // The recorded rows follow the cluster's own policy, and know nothing of a registration that is only tried.
    const isRecorded = (await record(observation)) && options.policy === undefined;
    return readPlanInput(options, { observation, policy, isRecorded });
  };
  const draft = computeDraft(await readPlanInput(options, { observation: unconfirmed, policy }));
  if (!needsConfirmation(draft, options.request)) {
    const first = await computeFinalPlan(options, await recordAndEvaluate(unconfirmed));
    if (!hasWork(first.plan)) return { observation: unconfirmed, policy, ...first };
    // Unlike the draft, this plan saw the updated families and found work, which must be confirmed like any other.
    // For example, recording a new version can retire the old one, whose replicas are then removed.
  }
  const observation = await confirmWithNodes(options, unconfirmed, draft);
  const input = await addCopyFacts(options, await recordAndEvaluate(observation));
  return { observation, policy, ...(await computeFinalPlan(options, input)) };
}

/**
 * Computes the plan for a recorded scan, and stores the cluster's pending removals. Stores nothing if the whole
 * cluster is blocked, or if `options.policy` is set, which a dry run uses to preview a policy. A run first
 * chooses the previous images, which releases the other replicas of those images.
 */
async function computeFinalPlan(
  options: ScanOptions,
  input: PlanInput,
): Promise<Pick<ClusterPlan, 'plan' | 'postponed'>> {
  const { engine, cluster, signal } = options;
  const { observation, policy, facts } = input;
  const store = getGuardedStore(options);
  const isAutomatic = automaticTriggers.some((trigger) => trigger === options.trigger);
  const postponed = isAutomatic ? await postponeUnreadyWork(engine, cluster.id) : undefined;
  const first = await planWithGate(options, { ...input, postponed });
  const choice = { observation, policy, store, client: cluster.client, signal, vmids: first.awaitingChoice };
  const hasChosen = options.isRun && (await engine.planning.keepPreviousImages(choice));
  const { plan, gate } = hasChosen
    ? await planWithGate(options, {
        ...(await readPlanInput(options, { observation, policy, isRecorded: true })),
        facts,
        postponed,
      })
    : first;
  if (gate !== undefined && options.policy === undefined) await gate.save(store);
  return { plan, postponed };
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
