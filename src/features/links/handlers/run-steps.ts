import { toRemoveStepSpec, type CloneStepSpec } from '../../../guests/index.ts';
import type { ClusterObservation } from '../../../inventory/observation.ts';
import { toRowKind } from '../../../inventory/template-rows.ts';
import { createToken } from '../../../jobs/index.ts';
import type { Random } from '../../../lib/clock.ts';
import { describeError } from '../../../lib/hub-error.ts';
import { isProxmoxError } from '../../../proxmox/errors.ts';
import type { Store } from '../../../store/store.ts';
import type { PlannerContext, PlannedStepSpec, PlannerResult } from '../../replication/index.ts';
import { getClient, type LinkContext } from '../context.ts';
import { findLeftoverClones, type LeftoverClone } from '../leftover-clones.ts';
import type { Link } from '../link.ts';
import { loadLinkPlan } from '../plan-loader.ts';
import type { LinkPlan, PlannedTransfer } from '../plan/types.ts';
import { readLinks } from '../repository.ts';
import { isSlotComplete, findDueSlot, recordSlot } from '../schedule.ts';

/** What a pass over a cluster does for the links that lead away from it. */
export async function planTransferSteps(tools: LinkContext, pass: PlannerContext): Promise<PlannerResult> {
  const { observation, client, store, signal, random } = pass;
  const links = (await readLinks(tools)).filter(({ from }) => from === pass.clusterId);
  const names = await readTemplateNames(store, observation);
  await releaseClones(store, pass.clusterId);
  const clones = await findLeftoverClones({ client, store, observation, names, signal });
  const begun: PlannerResult[] = [];
  for (const link of links) {
    const here = clones.filter(({ marker }) => marker.passage.to === link.to);
    begun.push(await planStepsForLink(tools, link, { pass, here, names }));
  }
  const known = new Set(links.map(({ to }) => to));
  const lost = clones.filter(
    ({ marker, config }) => !known.has(marker.passage.to) && config.lock === undefined,
  );
  return {
    steps: [...begun.flatMap(({ steps }) => steps), ...lost.map((clone) => toRemovalSpec(clone, random))],
    onCreated: async (database) => {
      for (const link of begun) await link.onCreated?.(database);
    },
  };
}

/** Clones bear the names of their originals, of which some may be gone. */
async function readTemplateNames(
  { prisma }: Store,
  { clusterId, templates }: ClusterObservation,
): Promise<ReadonlySet<string>> {
  const rows = await prisma.template.findMany({ where: { clusterId }, select: { name: true } });
  return new Set([...templates, ...rows].map(({ name }) => name));
}

/** What failed steps left is found by its own mark: their rows need not keep its id. */
async function releaseClones(store: Store, clusterId: string): Promise<void> {
  await store.transaction(({ replicationStep }) =>
    replicationStep.updateMany({
      where: { clusterId, kind: 'TRANSFER', phase: { in: ['FAILED', 'CANCELLED'] }, vmid: { not: null } },
      data: { vmid: null },
    }),
  );
}

interface LinkRunInput {
  pass: PlannerContext;
  here: readonly LeftoverClone[];
  names: ReadonlySet<string>;
}

/** A target that fails now has its turn in the next pass; the source's own replicas do not wait for it. */
async function planStepsForLink(
  tools: LinkContext,
  link: Link,
  { pass, here, names }: LinkRunInput,
): Promise<PlannerResult> {
  const { observation, request, signal, random, store } = pass;
  try {
    const { plan, target } = await loadLinkPlan(tools, link, { observation, request, signal });
    logPlan(tools, plan.lines, link);
    await updateCopyStates(store, plan);
    const client = getClient(tools, link.to);
    const came = await findLeftoverClones({ client, store, observation: target, names, signal });
    const there = came.filter(({ marker }) => marker.kind === 'arrival' && marker.passage.from === link.from);
    const turn = request === undefined ? await findDueSlot(tools, link) : undefined;
    const begins = plan.blocker === undefined && (request !== undefined || turn !== undefined);
    // What has arrived is finished at any time.
    if (!begins)
      return { steps: toLinkStepSpecs({ link, plan: { lines: [], steps: [] }, here: [], there, random }) };
    const steps = toLinkStepSpecs({ link, plan, here, there, random });
    const now = tools.clock.now();
    if (turn === undefined || !isSlotComplete(turn, plan, now)) return { steps };
    return { steps, onCreated: (database) => recordSlot(database, link, now) };
  } catch (error) {
    if (!isProxmoxError(error)) throw error;
    const { from, to } = link;
    tools.logger.warn(
      { from, to, code: error.code },
      `nothing is sent over the link now: ${describeError(error)}`,
    );
    return { steps: [] };
  }
}

function logPlan(
  { logger }: LinkContext,
  lines: readonly { reason?: { code: string } }[],
  { from, to }: Link,
): void {
  const reasons: Record<string, number> = {};
  for (const { reason } of lines) if (reason) reasons[reason.code] = (reasons[reason.code] ?? 0) + 1;
  logger.info({ from, to, reasons }, 'Link planned');
}

/** A planned transfer as an order to the step machine. */
function toTransferSpec(step: PlannedTransfer, link: Link, token: string): CloneStepSpec {
  const { sourceVmid, sourceNode, sourceGeneration, name, detach, remove, storages } = step;
  const { storage, bridge, basis, node, vmid } = step;
  return {
    kind: 'TRANSFER',
    token,
    guestKind: toRowKind(step.guestKind),
    sourceVmid,
    sourceNode,
    sourceGeneration,
    copyVmid: sourceVmid,
    copyNode: sourceNode,
    // The clone is made beside its source: from there it goes.
    targetNode: sourceNode,
    way: 'REMOTE_MIGRATE',
    name,
    bytes: BigInt(step.bytes),
    remote: { clusterId: link.to, node, vmid },
    recipe: {
      detach,
      remove,
      storages,
      crossing: { storage, bridge, basis, atOnce: link.atOnce },
    },
  };
}

export interface LinkStepsInput {
  link: Link;
  plan: Pick<LinkPlan, 'lines' | 'steps'>;
  /** Clones at the source that were to go over this link. */
  here: readonly LeftoverClone[];
  /** Copies at the target that came over it and are no templates yet. */
  there: readonly LeftoverClone[];
  random: Random;
}

/**
 * What a pass does for a link: it goes on with what is begun already, whoever knows of it, and begins the rest. A clone
 * that is of no use any more is removed. Pure but for the tokens.
 */
function toLinkStepSpecs({ link, plan, here, there, random }: LinkStepsInput): PlannedStepSpec[] {
  // What is locked for good waits for an administrator; what has arrived is not sent again for that.
  const arrived = there.filter(isUnlocked).map((guest) => toConversionSpec(guest, link));
  const came = new Set(there.map(({ marker }) => marker.token));
  const left = plan.steps.filter(
    (step) =>
      !there.some(
        ({ marker }) => marker.source === step.sourceVmid && isSameGeneration(marker.generation, step),
      ),
  );
  const later = plan.lines.filter(({ reason }) => reason?.code === 'NOT_REQUESTED');
  const begun = here
    .filter((guest) => !came.has(guest.marker.token) && (guest.busy || isUnlocked(guest)))
    .filter(({ marker }) => !later.some(({ sourceVmid }) => sourceVmid === marker.source))
    .map((guest): PlannedStepSpec => {
      const step = left.find(
        ({ sourceVmid, sourceGeneration }) =>
          sourceVmid === guest.marker.source && sourceGeneration === guest.marker.generation,
      );
      if (step === undefined) return toRemovalSpec(guest, random);
      left.splice(left.indexOf(step), 1);
      return toResumeSpec(guest, step, link);
    });
  return [...arrived, ...begun, ...left.map((step) => toTransferSpec(step, link, createToken(random)))];
}

function isUnlocked({ config }: LeftoverClone): boolean {
  return config.lock === undefined;
}

function isSameGeneration(generation: string, { sourceGeneration }: PlannedTransfer): boolean {
  return generation === sourceGeneration;
}

/** The clone is there, or on its way: its marker says which guest it will be. */
function toResumeSpec(
  { address, marker }: LeftoverClone,
  step: PlannedTransfer,
  link: Link,
): PlannedStepSpec {
  const order = toTransferSpec({ ...step, vmid: marker.vmid }, link, marker.token);
  return { ...order, vmid: address.vmid, adoptedIn: 'CLONING' };
}

/** All bytes are there: only the conversion is missing. */
function toConversionSpec({ address, config, marker }: LeftoverClone, link: Link): PlannedStepSpec {
  const { source: sourceVmid, generation: sourceGeneration, token } = marker;
  return {
    kind: 'TRANSFER',
    token,
    guestKind: toRowKind(address.kind),
    sourceVmid,
    sourceGeneration,
    // Nothing is done at the source any more.
    targetNode: address.node,
    way: 'REMOTE_MIGRATE',
    name: config.name ?? `VM ${address.vmid}`,
    remote: { clusterId: link.to, node: address.node, vmid: address.vmid },
    recipe: {},
    adoptedIn: 'CONVERTING',
  };
}

/** A clone at the source that no link wants any more. */
function toRemovalSpec({ address, config, marker }: LeftoverClone, random: Random): PlannedStepSpec {
  const { vmid, node, kind: guestKind } = address;
  const doomed = { vmid, node, guestKind, name: config.name ?? `VM ${vmid}`, sourceVmid: marker.source };
  return toRemoveStepSpec(doomed, createToken(random), { halfMade: true });
}

/** Writes which copies are outdated, and which are not any more: only who sees both clusters can tell. */
async function updateCopyStates(
  store: Pick<Store, 'transaction'>,
  { from, to, lines }: LinkPlan,
): Promise<void> {
  const copies = { clusterId: to, sourceClusterId: from, isReplica: false } as const;
  const outdated = lines.flatMap(({ status, vmid, replacesVmid }) =>
    status === 'OUTDATED' ? (replacesVmid ?? vmid ?? []) : [],
  );
  // An original can go back to what it was, by a backup say.
  const current = lines.flatMap(({ status, vmid }) => (status === 'PRESENT' && vmid ? vmid : []));
  if (outdated.length + current.length === 0) return;
  await store.transaction(async ({ template }) => {
    await template.updateMany({
      where: { ...copies, vmid: { in: outdated }, state: 'PRESENT' },
      data: { state: 'OUTDATED' },
    });
    await template.updateMany({
      where: { ...copies, vmid: { in: current }, state: 'OUTDATED' },
      data: { state: 'PRESENT' },
    });
  });
}
