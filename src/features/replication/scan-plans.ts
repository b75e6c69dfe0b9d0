/** What a plan needs to know from Proxmox and from the removal gate. `run.ts` calls these functions in order. */
import { readClusterFacts } from '../../inventory/cluster-facts.ts';
import type { ClusterObservation } from '../../inventory/observation.ts';
import type { EngineCluster } from '../../jobs/index.ts';
import { coversCluster } from '../placements/index.ts';
import { postponeUnreadyWork } from './automatic-runs.ts';
import { readPlanInput } from './plan-input.ts';
import { computeDraft } from './plan/draft.ts';
import { reevaluate } from './plan/evaluated-scan.ts';
import { planReplication } from './plan/planner.ts';
import { deferRemovals, listSelectedRemovals } from './plan/removals.ts';
import { automaticTriggers } from './plan/run-start.ts';
import type { Plan, PlanInput } from './plan/types.ts';
import { partitionPlannedRemovals } from './removals.ts';
import type { ClusterPlan, GateDecision, ScanOptions } from './runtime.ts';
import { getGuardedStore, verifyLineage } from './scan.ts';

/**
 * Computes the plan for a recorded scan, and stores the cluster's pending removals. Stores nothing if the whole
 * cluster is blocked, or if `options.policy` is set, which a dry run uses to preview a policy. A run first
 * chooses the previous images, which releases the other replicas of those images.
 */
export async function computeFinalPlan(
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
  // A previous image gets its name before the other replicas of that image are deleted.
  if (hasChosen) await engine.features.reconcile('names');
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
 * Computes a plan and applies the removal gate to it. The gate can hold back a removal, for example until someone
 * approves it. Such a removal moves to `deferredRemovals` and does not count as work.
 */
async function planWithGate(
  options: ScanOptions,
  input: PlanInput,
): Promise<{ plan: Plan; gate?: GateDecision; awaitingChoice: number[] }> {
  const { engine, cluster, request } = options;
  const plan = planReplication(input);
  // A registration queues each removal behind its successor, so only its step can ask the gate.
  if (plan.blocker !== undefined || options.registration) return { plan, awaitingChoice: [] };
  // The gate requires approval for bulk removals. It is always given the removals of the whole cluster, so that a
  // series of narrow requests cannot bypass that limit.
  const whole = coversCluster(request)
    ? plan
    : planReplication(reevaluate({ ...input, request: {} }, { request: {} }));
  const gate = await engine.planning.gateRemovals(cluster.id, listSelectedRemovals(whole));
  const awaitingChoice = plan.removals.flatMap(({ vmid }) =>
    gate.reasons.get(vmid)?.code === 'PREVIOUS_IMAGE_PENDING' ? vmid : [],
  );
  return { plan: deferRemovals(plan, gate.reasons), gate, awaitingChoice };
}

/** Asks each online node for its current state, and rereads the templates that the draft would copy or change. */
export async function confirmWithNodes(
  options: ScanOptions,
  observation: ClusterObservation,
  draft: Plan,
): Promise<ClusterObservation> {
  const { cluster, signal } = options;
  // A replica that is about to be changed or cloned may have been edited since it was cached.
  const sources = [
    ...draft.placements.flatMap(({ method, sourceVmid, vmid }) =>
      method ? [sourceVmid, vmid ?? sourceVmid] : [],
    ),
    ...draft.steps.map(({ cloneSourceVmid }) => cloneSourceVmid),
  ];
  return verifyLineage(options, await cluster.reader.confirm(observation, { sources, signal }));
}

/**
 * Reads the privileges, host resources and disk sizes that determine which copies are possible, and adds them to
 * the planning inputs. Makes no Proxmox requests if a draft has neither copies nor updates.
 */
export async function addCopyFacts({ cluster, signal }: ScanOptions, input: PlanInput): Promise<PlanInput> {
  const { observation } = input;
  const { steps, updates } = computeDraft(input);
  // An update becomes a copy if the account lacks a privilege.
  const work = [...steps, ...updates.map((update) => ({ ...update, cloneSourceVmid: update.sourceVmid }))];
  if (work.length === 0) return input;
  const vmids = new Set(work.flatMap(({ sourceVmid, cloneSourceVmid }) => [sourceVmid, cloneSourceVmid]));
  const guests = observation.templates.flatMap(({ vmid, details }) =>
    details && vmids.has(vmid) ? [details] : [],
  );
  const nodes = [...new Set(work.map(({ targetNode }) => targetNode))];
  const { client, reader } = cluster;
  const sourceNodes = observation.templates.flatMap(({ vmid, node }) => (vmids.has(vmid) ? node : []));
  const facts = await readClusterFacts({
    client,
    guests,
    nodes,
    sourceNodes,
    storages: observation.storages,
    signal,
  });
  const sized = await reader.addSizes(observation, { vmids: [...vmids], signal });
  return {
    ...input,
    observation: await reader.addGuestCounts(sized, signal),
    facts: await reader.addGuestAccess(facts, signal),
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
