/**
 * Turns an observation (the result of a scan) into a plan. A preliminary **draft** plan shows whether the
 * observation can be used as it is, or must first be **confirmed** by querying each node. `app/scan-stages.ts`
 * calls these functions in order.
 *
 * A plan's **work** is its copies (`steps`), updates and removals; nothing in this file executes it. A **blocker** says
 * why a copy or removal cannot proceed. `plan.blocker` stops the whole cluster, which is then unreachable, paused,
 * without quorum or without visible guests. Such a plan has no work.
 */
import { addGuestAccess, readClusterFacts } from '../../inventory/cluster-facts.ts';
import type { ClusterObservation } from '../../inventory/observation.ts';
import { unlessScanSuperseded } from '../../inventory/record/recorder.ts';
import { confirmObservation } from '../../inventory/scan/confirmation.ts';
import { assumeSmallestSizes, countGuests, readSizes } from '../../inventory/storage-sizes.ts';
import type { EngineCluster } from '../../jobs/index.ts';
import { savePlanBlockers, type ClusterEvaluation, type NodePlacement } from '../placements/index.ts';
import { postponeUnreadyWork } from './automatic-runs.ts';
import { coversCluster, listEarlyRetries, listPlanBlockers, toRemovalBlocker } from './findings.ts';
import { readPlanInput, type PlanSources } from './plan-input.ts';
import { planReplication } from './plan/planner.ts';
import { deferRemovals, listSelectedRemovals } from './plan/removals.ts';
import { automaticTriggers } from './plan/run-start.ts';
import type { Plan, PlanRequest } from './plan/types.ts';
import { partitionPlannedRemovals } from './removals.ts';
import type { ClusterPlan, GateDecision, ScanOptions } from './runtime.ts';
import { getGuardedStore, verifyLineage } from './scan.ts';

/**
 * Computes a draft: an optimistic plan that stores nothing. A draft includes the copies that are waiting after a
 * failure, and those that may not fit, such as a thin 100 GiB disk on a storage with 20 GiB free. Whether they are
 * possible is known only after `addCopyFacts` has queried Proxmox, which it does only for the work in a draft.
 */
export async function computeDraft(
  options: ScanOptions,
  { observation, policy }: PlanSources,
): Promise<Plan> {
  const optimistic = { observation: assumeSmallestSizes(observation), policy, ignoreFailures: true };
  return (await computePlan(options, optimistic)).plan;
}

/**
 * Computes the plan for a recorded scan, and stores the cluster's pending removals. Stores nothing if the whole
 * cluster is blocked, or if `options.policy` is set, which a dry run uses to preview a policy. A run first
 * chooses the previous images, which releases the other replicas of those images.
 */
export async function computeFinalPlan(
  options: ScanOptions,
  sources: PlanSources,
): Promise<Pick<ClusterPlan, 'plan' | 'postponed'>> {
  const { engine, cluster } = options;
  const isAutomatic = automaticTriggers.some((trigger) => trigger === options.trigger);
  const postponed = isAutomatic ? await postponeUnreadyWork(engine, cluster.id) : undefined;
  const first = await computePlan(options, { ...sources, postponed });
  const input = {
    ...sources,
    store: getGuardedStore(options),
    client: cluster.client,
    signal: options.signal,
  };
  const hasChosen =
    options.isRun && (await engine.planning.keepPreviousImages({ ...input, vmids: first.awaitingChoice }));
  const { plan, gate } = hasChosen ? await computePlan(options, { ...sources, postponed }) : first;
  if (gate !== undefined && options.policy === undefined) await gate.save(getGuardedStore(options));
  return { plan, postponed };
}

/**
 * Computes a plan and applies the removal gate to it. The gate can hold back a removal, for example until someone
 * approves it. Such a removal moves to `deferredRemovals` and does not count as work.
 */
async function computePlan(
  options: ScanOptions,
  sources: PlanSources,
): Promise<{ plan: Plan; gate?: GateDecision; awaitingChoice: number[] }> {
  const { engine, cluster, request } = options;
  const input = await readPlanInput(options, sources);
  const plan = planReplication(input);
  // A registration queues each removal behind its successor, so only its step can ask the gate.
  if (plan.blocker !== undefined || options.registration) return { plan, awaitingChoice: [] };
  // The gate requires approval for bulk removals. It is always given the removals of the whole cluster, so that a
  // series of narrow requests cannot bypass that limit.
  const whole = coversCluster(request) ? plan : planReplication({ ...input, request: {} });
  const gate = await engine.planning.gateRemovals(cluster.id, listSelectedRemovals(whole));
  const awaitingChoice = plan.removals.flatMap(({ vmid }) =>
    gate.reasons.get(vmid)?.code === 'PREVIOUS_IMAGE_PENDING' ? vmid : [],
  );
  return { plan: deferRemovals(plan, gate.reasons), gate, awaitingChoice };
}

/**
 * Returns whether an observation must be confirmed by querying each node, which costs extra requests. Proxmox's
 * cluster-wide lists lag by about 10 s, because they rely on the statistics that pvestatd broadcasts (`$updatetime`
 * in pve-manager, `PVE/Service/pvestatd.pm`). The first matching row applies.
 *
 * | Case                   | Confirm | Example                                                   |
 * | ---------------------- | ------- | --------------------------------------------------------- |
 * | The draft has work     | yes     | pve2 seems to lack a replica, which may just have arrived |
 * | The cluster is blocked | no      | There is no quorum, so nothing could start                |
 * | Someone has asked      | yes     | `replicate` is called a second after a template was made  |
 * | Otherwise              | no      | A timer's run finds every replica in place                |
 */
export function needsConfirmation(draft: Plan, request: PlanRequest | undefined): boolean {
  if (hasWork(draft)) return true;
  if (draft.blocker !== undefined) return false;
  return request !== undefined;
}

/** Returns whether a plan has any work, which need not be executable. */
export function hasWork({ steps, updates, removals }: Plan): boolean {
  return steps.length > 0 || updates.length > 0 || removals.length > 0;
}

/** Asks each online node for its current state, and rereads the templates that the draft would copy or change. */
export async function confirmWithNodes(
  options: ScanOptions,
  observation: ClusterObservation,
  draft: Plan,
): Promise<ClusterObservation> {
  const {
    cluster: { client, cache },
    signal,
  } = options;
  const nodes = observation.nodes.map(({ name }) => name);
  // A replica that is about to be changed may have been edited since it was cached.
  const sources = draft.placements.flatMap(({ method, sourceVmid, vmid }) =>
    method ? [sourceVmid, vmid ?? sourceVmid] : [],
  );
  const confirmed = await confirmObservation({ client, observation, cache, nodes, sources, signal });
  return verifyLineage(options, confirmed);
}

/**
 * Reads the privileges, host resources and disk sizes that determine which copies are possible, and adds them to
 * the planning inputs. Makes no Proxmox requests if a draft has neither copies nor updates.
 */
export async function addCopyFacts(
  options: ScanOptions,
  { observation, policy }: PlanSources,
): Promise<PlanSources> {
  const { cluster, signal } = options;
  const { steps, updates } = await computeDraft(options, { observation, policy });
  // An update becomes a copy if the account lacks a privilege.
  const work = [...steps, ...updates.map((update) => ({ ...update, cloneSourceVmid: update.sourceVmid }))];
  if (work.length === 0) return { observation, policy };
  const vmids = new Set(work.flatMap(({ sourceVmid, cloneSourceVmid }) => [sourceVmid, cloneSourceVmid]));
  const guests = observation.templates.flatMap(({ vmid, details }) =>
    details && vmids.has(vmid) ? [details] : [],
  );
  const nodes = [...new Set(work.map(({ targetNode }) => targetNode))];
  const { client } = cluster;
  const sourceNodes = observation.templates.flatMap(({ vmid, node }) => (vmids.has(vmid) ? node : []));
  const facts = await readClusterFacts({
    client,
    guests,
    nodes,
    sourceNodes,
    storages: observation.storages,
    signal,
  });
  const { access } = await addGuestAccess(client, facts, signal);
  const { listings } = cluster.cache;
  const sized = await readSizes(client, observation, { vmids: [...vmids], listings, signal });
  return {
    observation: await countGuests(client, sized, { listings, signal }),
    policy,
    // A plan that knew less than the scan would replace an exposed replica with another, again and again.
    facts: { ...facts, access: access === 'unavailable' ? (observation.access?.guests ?? access) : access },
  };
}

/**
 * Lists the source clusters of the retired link copies that a plan removes, or whose replicas it removes. The
 * caller scans those clusters first, because a link copy is the last copy if its original has lost a disk.
 */
export async function listSourceClusters(
  { engine, cluster }: ScanOptions,
  plan: Plan,
): Promise<EngineCluster[]> {
  const vmids = plan.removals.flatMap(({ cause, vmid, sourceVmid }) =>
    cause === 'RETIRED' ? [vmid, sourceVmid] : [],
  );
  if (vmids.length === 0) return [];
  const rows = await engine.store.prisma.template.findMany({
    where: { clusterId: cluster.id, vmid: { in: vmids } },
    select: { sourceClusterId: true },
  });
  return [...engine.clusters.values()].filter(({ id }) => rows.some((row) => row.sourceClusterId === id));
}

/**
 * Returns whether executing a plan would change anything. Removals are checked in Proxmox, because a removal can
 * appear in every plan for months while something, such as a linked clone, blocks it.
 */
export async function hasExecutableWork(
  { cluster: { client }, signal }: ScanOptions,
  plan: Plan,
): Promise<boolean> {
  if (plan.blocker !== undefined) return false;
  if (plan.steps.length > 0 || plan.updates.length > 0) return true;
  for (const removal of plan.removals)
    if ((await partitionPlannedRemovals({ client, signal }, [removal])).remove.length > 0) return true;
  return false;
}

/**
 * Returns whether a recorded scan must be planned to bring the blockers up to date. The first matching row applies.
 *
 * | Case                             | Plan | Example                                                       |
 * | -------------------------------- | ---- | ------------------------------------------------------------- |
 * | A replication run is in progress | no   | The run's plan knows what space its own copies will take      |
 * | A blocker is stored              | yes  | pve2 lacked a bridge, and only Proxmox shows if it still does |
 * | Unchanged since the last refresh | no   | A copy was found possible, and waits for the next run         |
 * | An online node awaits a copy     | yes  | A new template has appeared                                   |
 * | A removal will need approval     | yes  | A backup was restored beside the last copy of a newer image   |
 * | A removal is pending             | yes  | A version was retired, and may have linked clones             |
 * | Otherwise                        | no   | Only a node that is off lacks a replica                       |
 *
 * @param refreshed - The evaluations for which the blockers have already been refreshed. A cluster gets a new
 *   evaluation object whenever its state changes.
 */
export async function needsRefresh(
  { engine, cluster }: ScanOptions,
  evaluation: ClusterEvaluation,
  refreshed: WeakSet<ClusterEvaluation>,
): Promise<boolean> {
  if (evaluation.isReplicating) return false;
  if (evaluation.hasStoredBlockers) return true;
  if (refreshed.has(evaluation)) return false;
  if ([...evaluation.originals, ...evaluation.bases].some(({ placements }) => placements.some(awaitsCopy)))
    return true;
  if (evaluation.replaced.some(({ mayBeNewer }) => mayBeNewer)) return true;
  return (await engine.store.prisma.pendingRemoval.count({ where: { clusterId: cluster.id } })) > 0;
}

function awaitsCopy({ missingReplica, exclusion, nodeState }: NodePlacement): boolean {
  const isOpen =
    missingReplica?.status === 'MISSING' ||
    missingReplica?.status === 'OUTDATED' ||
    missingReplica?.status === 'FAILED';
  return isOpen && !exclusion && nodeState === 'ONLINE';
}

/**
 * Replaces the cluster's stored blockers, except those of links. If a newer scan has been recorded in the meantime,
 * stores nothing and does not throw.
 */
export async function storeBlockers(options: ScanOptions, { plan, observation }: ClusterPlan): Promise<void> {
  const { cluster, signal } = options;
  const removals = await partitionPlannedRemovals({ client: cluster.client, signal }, plan.removals);
  // DEGRADED marks a warning about a copy that can proceed. Only a run stores those.
  const blockedCopies = listPlanBlockers(plan).filter(({ kind }) => kind !== 'DEGRADED');
  const found = [...blockedCopies, ...listEarlyRetries(plan), ...removals.keep.map(toRemovalBlocker)];
  await unlessScanSuperseded(getGuardedStore(options), observation, (store) =>
    store.transaction((database) =>
      savePlanBlockers(database, cluster.id, found, ({ subject }) => subject !== 'link'),
    ),
  );
}
