import {
  classifyOwnership,
  formatCloneState,
  inspectVmid,
  readCloneState,
  readTaskHistory,
  type GuestInspection,
  type PresentGuest,
} from '../../../guests/index.ts';
import type { ClusterObservation } from '../../../inventory/observation.ts';
import type { StepChange, StepRow } from '../../../jobs/index.ts';
import type { ProxmoxClient } from '../../../proxmox/client.ts';
import { isProxmoxError } from '../../../proxmox/errors.ts';
import { hasOwnBase } from '../../../proxmox/guests/disks.ts';
import { formatBasis, hasBasisChanged, parseBasis } from '../plan/rejections.ts';
import type { Plan, PlannedStep, PlanRequest } from '../plan/types.ts';
import type { ReplicationPolicy } from '../policy/policy.ts';
import { formatReplicaName } from '../policy/replica-name.ts';
import type { ReplicationRunContext } from '../runtime.ts';

/** A step that failed or was cancelled and left something under its id, and what is there now. */
export interface LeftoverStep {
  step: StepRow;
  /** Undefined when its node does not answer: nothing is known. */
  inspection?: GuestInspection;
}

/** A replica that is no template yet, and that no step of the store knows. */
export interface UntrackedClone {
  guest: PresentGuest & { marker: NonNullable<PresentGuest['marker']> };
}

/** Steps of earlier runs whose guest could not be taken back: they still name its id. */
export async function findLeftoverSteps({
  engine,
  cluster,
  signal,
}: ReplicationRunContext): Promise<LeftoverStep[]> {
  const steps = await engine.store.prisma.replicationStep.findMany({
    where: {
      clusterId: cluster.id,
      // Transfers between clusters are found again by their links.
      kind: { in: ['REPLICA', 'CLASS_BASE', 'CLASS_TEACHER', 'CLASS_STUDENT'] },
      phase: { in: ['FAILED', 'CANCELLED'] },
      vmid: { not: null },
    },
    orderBy: { id: 'asc' },
  });
  return Promise.all(
    steps.map(async (step) => ({
      step,
      sight: await tryInspect(cluster.client, step.vmid ?? 0, signal),
    })),
  );
}

/**
 * Half-made replicas nobody knows of: the database was lost, or a call that had been given up for lost was executed late.
 * Only guests that bear a replica's name, or none yet, are read.
 */
export async function findUntrackedClones(
  { engine, cluster, signal }: ReplicationRunContext,
  { observation, policy }: { observation: ClusterObservation; policy: ReplicationPolicy },
): Promise<UntrackedClone[]> {
  const names = replicaNames(observation, policy);
  const online = observation.nodes.filter(({ state }) => state === 'ONLINE').map(({ name }) => name);
  const suspects = observation.guests.filter(
    ({ template, running, name }) => !template && !running && (name === undefined || names.has(name)),
  );
  const looks = suspects
    .filter(({ node }) => online.includes(node))
    .map(({ vmid }) => tryInspect(cluster.client, vmid, signal));
  const found = (await Promise.all(looks)).flatMap(
    (inspection) => (inspection && toUntrackedClone(inspection)) ?? [],
  );
  const tokens = found.map(({ guest }) => guest.marker.token);
  const known = await engine.store.prisma.replicationStep.findMany({
    where: {
      token: { in: tokens },
      OR: [{ phase: { notIn: ['DONE', 'FAILED', 'CANCELLED'] } }, { vmid: { not: null } }],
    },
    select: { token: true },
  });
  const taken = new Set(known.map(({ token }) => token));
  const unknown = found.filter(({ guest }) => !taken.has(guest.marker.token));
  const look = { client: cluster.client, observation, signal };
  const finished = await Promise.all(
    unknown.map(({ guest }) => ignoreProxmoxError(wasFinished(guest, look))),
  );
  return unknown.filter((_stray, index) => finished[index] === false);
}

function tryInspect(
  client: ProxmoxClient,
  vmid: number,
  signal: AbortSignal,
): Promise<GuestInspection | undefined> {
  return ignoreProxmoxError(inspectVmid(client, vmid, signal));
}

/** A guest that cannot be read now is looked at again in the next pass. */
async function ignoreProxmoxError<Answer>(asked: Promise<Answer>): Promise<Answer | undefined> {
  try {
    return await asked;
  } catch (error) {
    if (isProxmoxError(error)) return undefined;
    throw error;
  }
}

/** Names that replicas of the templates that are there would have. */
function replicaNames({ templates, nodes }: ClusterObservation, policy: ReplicationPolicy): Set<string> {
  const pairs = templates.flatMap(({ name, vmid }) => nodes.map((node) => ({ name, vmid, node: node.name })));
  return new Set(pairs.map((pair) => formatReplicaName(policy.namePattern, pair)));
}

function toUntrackedClone(inspection: GuestInspection): UntrackedClone | undefined {
  if (inspection.state !== 'present' || inspection.config.template || inspection.marker?.kind !== 'replica')
    return undefined;
  return { guest: { ...inspection, marker: inspection.marker } };
}

interface InspectionContext {
  client: ProxmoxClient;
  observation: ClusterObservation;
  signal?: AbortSignal;
}

/**
 * Whether a replica that is no template was one once, so that it is a person's machine now and no half-made copy. Its
 * base volumes tell: Proxmox makes a VM a template before it makes the first. (A container may have them from a
 * conversion that broke off; nobody can tell, so it stays, too.) Where disks have no bases, or were moved since, its
 * tasks tell: what is half made was never converted, nor started. And nobody protects what is half made, or takes a
 * snapshot of it.
 * @throws ProxmoxError when its node does not answer.
 */
async function wasFinished(
  { address, config, marker }: PresentGuest,
  { client, observation, signal }: InspectionContext,
): Promise<boolean> {
  if (config.parent !== undefined || hasOwnBase(config.disks, address.vmid)) return true;
  if (config.protection && !inheritsProtection(marker?.source, observation)) return true;
  const { starts, conversions } = await readTaskHistory(client, address, { signal });
  return starts.length > 0 || conversions.length > 0;
}

/** A clone has the protection of what it was cloned from: of its source, or of another replica of that. */
function inheritsProtection(source: number | undefined, { templates }: ClusterObservation): boolean {
  return templates.some(
    ({ vmid, details }) =>
      details?.protection === true && (vmid === source || details.marker?.source === source),
  );
}

export interface CloneAssignment {
  /** Planned steps that a stray is the beginning of. */
  adopted: { step: PlannedStep; stray: UntrackedClone }[];
  /** Strays of no use. */
  surplus: UntrackedClone[];
  /** Planned steps that have to begin from nothing. */
  rest: PlannedStep[];
}

/**
 * Gives strays to the planned steps whose beginnings they are: same source, same generation, and on the way: on the
 * target node already, or on the node that the copy is made on. Pure.
 */
export function assignUntrackedClones(
  steps: readonly PlannedStep[],
  strays: readonly UntrackedClone[],
): CloneAssignment {
  const rest = [...steps];
  const adopted: CloneAssignment['adopted'] = [];
  const surplus: UntrackedClone[] = [];
  for (const stray of strays) {
    const fits = rest.filter((step) => canAdopt(stray, step));
    const step = fits.find(({ targetNode }) => targetNode === stray.guest.address.node) ?? fits[0];
    if (step === undefined) surplus.push(stray);
    else {
      rest.splice(rest.indexOf(step), 1);
      adopted.push({ step, stray });
    }
  }
  return { adopted, surplus, rest };
}

function canAdopt({ guest }: UntrackedClone, step: PlannedStep): boolean {
  const { marker, address } = guest;
  const sameSource = marker.source === step.sourceVmid && marker.generation === step.sourceGeneration;
  const onTheWay =
    address.node === step.targetNode || (step.migrate !== undefined && address.node === step.copyNode);
  return sameSource && onTheWay && address.kind === step.guestKind;
}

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
export function reopenStep(
  { step, inspection }: LeftoverStep,
  { runId, plan, request }: { runId: number; plan: Plan; request?: PlanRequest },
): Reopening {
  // Until it is known what is there, nothing else is begun for the same pair. What we may not see may never be known:
  // somebody who asks for another try gets a copy under another id.
  if (inspection === undefined) return { step, change: {}, active: true };
  if (inspection.state === 'hidden') return { step, change: {}, active: request?.retry !== true };
  const judgement = classifyOwnership(inspection, step);
  if (judgement === 'ABSENT' || judgement === 'FOREIGN')
    return { step, change: { vmid: null }, active: false };
  const finished = judgement === 'OURS' && inspection.state === 'present' && inspection.config.template;
  if (finished && inspection.address.node === step.targetNode)
    return { step, change: { ...doneColumns, bytesDone: step.bytesTotal }, active: false };
  const wish = findDemand(step, plan);
  if (wish === 'UNKNOWN') return { step, change: {}, active: false };
  const state = readCloneState(step);
  const fresh = { runId, attempts: 0, notBefore: null, upid: null, finishedAt: null, refusedAt: null };
  if (wish === 'WANTED' && state.verdict === undefined)
    return { step, change: { ...fresh, ...renew(step, plan), phase: 'CLONING' }, active: true };
  // Planned in another way by now, it is not made again in the old one: the plan's own step is begun beside it.
  const again = wish === 'WANTED' && !hasMethodChanged(step, plan);
  const parameters = formatCloneState({ ...state, verdict: again ? 'RETRY' : 'CANCEL', rounds: 0 });
  // What was refused and is not wanted again for that reason stays refused; it copies nothing any more.
  const memory = again ? renew(step, plan) : { refusedAt: step.refusedAt, bytesTotal: 0n };
  const change = { ...fresh, ...memory, phase: 'TAKING_BACK', parameters } as const;
  return { step, change, active: again || wish !== 'WANTED' };
}

/** It goes on from what is the case now; what is made in another way than is planned now keeps what that was planned from. */
function renew(step: StepRow, plan: Plan): StepChange {
  const planned = plan.steps.find((one) => isSamePlacement(one, step));
  if (planned === undefined || hasMethodChanged(step, plan)) return {};
  return { basis: formatBasis(planned.basis), bytesTotal: BigInt(planned.bytes) };
}

/** Whether the plan has another source of the bytes, other storages or other calls for it. */
function hasMethodChanged(step: StepRow, { steps }: Plan): boolean {
  const planned = steps.find((one) => isSamePlacement(one, step));
  if (planned === undefined || step.basis === null) return false;
  return hasBasisChanged(parseBasis(step.basis), { way: planned.basis.way });
}

/** Only replicas are wanted by a plan: what is half made of anything else is made anew when somebody asks again. */
function findDemand(step: StepRow, { steps, placements }: Plan): 'WANTED' | 'UNWANTED' | 'UNKNOWN' {
  if (step.kind !== 'REPLICA') return 'UNWANTED';
  if (steps.some((planned) => isSamePlacement(planned, step))) return 'WANTED';
  const placement = placements.find(
    ({ sourceVmid, node }) => sourceVmid === step.sourceVmid && node === step.targetNode,
  );
  if (placement === undefined) return 'UNWANTED';
  const settled = placement.status === 'PRESENT' || placement.status === 'NOT_WANTED';
  return settled || placement.reason?.code === 'REFUSED_BEFORE' ? 'UNWANTED' : 'UNKNOWN';
}

const doneColumns = { phase: 'DONE', errorCode: null, errorMessage: null, errorDetail: null } as const;

export function isSamePlacement(
  planned: PlannedStep,
  step: Pick<StepRow, 'kind' | 'sourceVmid' | 'targetNode'>,
): boolean {
  return (
    step.kind === planned.kind &&
    planned.sourceVmid === step.sourceVmid &&
    planned.targetNode === step.targetNode
  );
}
