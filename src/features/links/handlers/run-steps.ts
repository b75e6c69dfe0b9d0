import type { Reason } from '../../../domain/reason.ts';
import {
  findLeftoverTransfers,
  renameFinishedCopies,
  toCloneRemoval,
  type CloneStepSpec,
  type LeftoverTransfer,
} from '../../../guests/index.ts';
import { readRegularName } from '../../../inventory/assigned-name.ts';
import { toRegularName } from '../../../inventory/lineage/incomplete-name.ts';
import type { ClusterObservation } from '../../../inventory/observation.ts';
import { toRowKind } from '../../../inventory/template-rows.ts';
import type { PlanFailure } from '../../../jobs/index.ts';
import type { Random } from '../../../lib/clock.ts';
import { describeError } from '../../../lib/hub-error.ts';
import { createToken } from '../../../lib/token.ts';
import { ignoreProxmoxError, isProxmoxError } from '../../../proxmox/errors.ts';
import type { Store } from '../../../store/store.ts';
import { createAliasAvoider, formatAttemptInputs, readClusterEvaluation } from '../../placements/index.ts';
import type { PlannerContext, PlannedStepSpec, PlannerResult } from '../../replication/index.ts';
import { getClient, type LinkContext } from '../context.ts';
import type { Link } from '../link.ts';
import { loadLinkPlan } from '../plan-loader.ts';
import { isOutage, listLinkFindings, toLinkFinding } from '../plan/findings.ts';
import { decideTransferRetry } from '../plan/transfer.ts';
import type { LinkPlan, PlannedTransfer } from '../plan/types.ts';
import { readLinks } from '../repository.ts';
import { isSlotComplete, findDueSlot, recordSlot } from '../schedule.ts';

/** Plans the steps of a replication run for the cluster's outgoing links. */
export async function planTransferSteps(
  context: LinkContext,
  planner: PlannerContext,
): Promise<PlannerResult> {
  const { observation, store, random } = planner;
  const allLinks = await readLinks(context);
  const links = allLinks.filter(({ from }) => from === planner.clusterId);
  const names = await readTemplateNames(store, observation);
  await releaseClones(store, planner.clusterId);
  const leftovers = findLeftoverTransfers(planner, names);
  // Each link reports the error itself.
  const clones = (await ignoreProxmoxError(leftovers)) ?? [];
  const planned: PlannerResult[] = [];
  for (const link of links)
    planned.push(await planStepsForLink(context, link, { planner, leftovers, names }));
  // A copy that arrived over an existing link is finished by a run of its source cluster.
  const orphaned = clones
    .filter(isUnlocked)
    .filter(({ marker: { transfer } }) =>
      allLinks.every(({ from, to }) => from !== transfer.from || to !== transfer.to),
    );
  return {
    steps: [
      ...planned.flatMap(({ steps }) => steps),
      ...orphaned.map((clone) => toCloneRemoval(clone, random)),
    ],
    findings: planned.flatMap(({ findings = [] }) => findings),
    failure: planned.find(({ failure }) => failure)?.failure,
    onCreated: async (database) => {
      for (const link of planned) await link.onCreated?.(database);
    },
  };
}

/** Returns the names of all known templates, which are used to recognize clones left by transfers. */
async function readTemplateNames(
  { prisma }: Store,
  { clusterId, templates }: ClusterObservation,
): Promise<ReadonlySet<string>> {
  const rows = await prisma.template.findMany({ where: { clusterId }, select: { name: true } });
  return new Set([...templates, ...rows].map(({ name }) => name));
}

/**
 * Releases the VMIDs reserved by failed and cancelled transfers. Any clones that they left behind can still
 * be found by their lineage markers.
 */
async function releaseClones(store: Store, clusterId: string): Promise<void> {
  await store.transaction(({ replicationStep }) =>
    replicationStep.updateMany({
      where: { clusterId, kind: 'TRANSFER', phase: { in: ['FAILED', 'CANCELLED'] }, vmid: { not: null } },
      data: { vmid: null },
    }),
  );
}

interface LinkRunInput {
  planner: PlannerContext;
  /** The leftover clones in the source cluster. */
  leftovers: Promise<readonly LeftoverTransfer[]>;
  names: ReadonlySet<string>;
}

/**
 * Plans one link. A Proxmox error defers the link to the next run, so that replication within the source
 * cluster is not delayed.
 */
async function planStepsForLink(
  context: LinkContext,
  link: Link,
  { planner, leftovers, names }: LinkRunInput,
): Promise<PlannerResult> {
  const { observation, request, postponed, signal, random, store } = planner;
  const slot = request === undefined ? await findDueSlot(context, link) : undefined;
  const isDue = !link.paused && (request !== undefined || slot !== undefined);
  try {
    const sourceClones = (await leftovers).filter(({ marker }) => marker.transfer.to === link.to);
    const { plan, target, input } = await loadLinkPlan(context, link, {
      observation,
      request,
      postponed,
      signal,
    });
    logPlan(context, plan);
    const client = getClient(context, link.to);
    const targetScan = { client, store, observation: target, signal };
    await renameFinishedCopies({ ...targetScan, assignName: createAliasAvoider(context, link.to) });
    const received = await findLeftoverTransfers(targetScan, names);
    const targetCopies = received.filter(
      ({ marker }) => marker.kind === 'link-copy' && marker.transfer.from === link.from,
    );
    const canStart = plan.blocker === undefined && isDue;
    // Copies that have already arrived are converted regardless of blockers and schedule, but wait after a failure.
    const conversions = targetCopies.filter(isUnlocked).flatMap((guest) => {
      const transfer = canStart ? plan.steps.find((step) => isCloneFor(guest, step)) : undefined;
      const attempt = transfer ?? { sourceVmid: guest.marker.source, inputs: {} };
      const { wait, inputs } = decideTransferRetry(attempt, input);
      return wait ? [] : { ...toConversionSpec(guest, link, transfer), basis: formatAttemptInputs(inputs) };
    });
    const findings =
      plan.blocker && isOutage(plan.blocker)
        ? await readStoredBlockers(context, link)
        : listLinkFindings(plan, link, canStart);
    const unread = plan.lines.find(({ reason }) => isUnavailable(reason))?.reason;
    const failure = isDue && unread ? toLinkFailure(link, unread) : undefined;
    if (!canStart) return { steps: conversions, findings, failure };
    const steps = [...conversions, ...toLinkStepSpecs({ link, plan, sourceClones, targetCopies, random })];
    const now = context.clock.now();
    if (slot === undefined || !isSlotComplete(slot, plan, now)) return { steps, findings, failure };
    return { steps, findings, failure, onCreated: (database) => recordSlot(database, link, now) };
  } catch (error) {
    if (!isProxmoxError(error)) throw error;
    const { from, to } = link;
    context.logger.warn(
      { from, to, code: error.code },
      `Skipping transfers over this link in the current run: ${describeError(error)}`,
    );
    const reason = { code: error.code, message: error.message };
    const failure = isDue ? toLinkFailure(link, reason) : undefined;
    return { steps: [], findings: [toLinkFinding(to, reason)], failure };
  }
}

/** A run replaces all stored blockers, so it repeats those that an outage keeps it from checking. */
async function readStoredBlockers(context: LinkContext, { from, to }: Link) {
  const { blockers = [] } = (await readClusterEvaluation(context, from)) ?? {};
  return blockers.filter(({ linkTo }) => linkTo === to);
}

/** Returns whether a transfer is not planned because the target cluster is unavailable. */
function isUnavailable(reason: Reason | undefined): boolean {
  return reason !== undefined && (isOutage(reason) || reason.code === 'NO_ENDPOINT');
}

/** The failure is final, because retries would delay the source cluster's other runs. */
function toLinkFailure({ to }: Link, reason: PlanFailure): PlanFailure {
  const { code, message } = toLinkFinding(to, reason);
  return { code, message, final: true };
}

function logPlan({ logger }: LinkContext, { from, to, lines }: LinkPlan): void {
  const reasons: Record<string, number> = {};
  for (const { reason } of lines) if (reason) reasons[reason.code] = (reasons[reason.code] ?? 0) + 1;
  logger.info({ from, to, reasons }, 'Link planned');
}

function toTransferSpec(step: PlannedTransfer, link: Link, token: string): CloneStepSpec {
  const { sourceVmid, sourceNode, sourceGeneration, name, clone } = step;
  const { storage, bridge, inputs, node, vmid, vmids } = step;
  return {
    kind: 'TRANSFER',
    token,
    guestKind: toRowKind(step.guestKind),
    sourceVmid,
    sourceNode,
    sourceGeneration,
    cloneSourceVmid: sourceVmid,
    cloneSourceNode: sourceNode,
    // The clone is created on the source node and migrated from there.
    targetNode: sourceNode,
    method: 'REMOTE_MIGRATE',
    name,
    bytes: BigInt(step.bytes),
    basis: formatAttemptInputs(inputs),
    remote: { clusterId: link.to, node, vmid },
    recipe: {
      ...clone,
      crossing: { storage, bridge, vmids, concurrency: link.concurrency },
    },
  };
}

export interface LinkStepsInput {
  link: Link;
  plan: Pick<LinkPlan, 'lines' | 'steps' | 'updates'>;
  /** Leftover clones in the source cluster that were created for this link. */
  sourceClones: readonly LeftoverTransfer[];
  /** Copies in the target cluster that have not been converted to templates yet. */
  targetCopies: readonly LeftoverTransfer[];
  random: Random;
}

/**
 * Builds the steps for a link: resumes interrupted transfers, even those unknown to the database, starts the
 * remaining transfers, and removes clones that are no longer needed.
 */
function toLinkStepSpecs({
  link,
  plan,
  sourceClones,
  targetCopies,
  random,
}: LinkStepsInput): PlannedStepSpec[] {
  // A locked copy waits for an administrator and is not transferred again.
  const received = new Set(targetCopies.map(({ marker }) => marker.token));
  const remaining = plan.steps.filter((step) => !targetCopies.some((copy) => isCloneFor(copy, step)));
  const deferred = plan.lines.filter(({ reason }) => reason?.code === 'NOT_REQUESTED');
  const planned = sourceClones
    .filter((guest) => !received.has(guest.marker.token) && !guest.isStuck)
    .filter(({ marker }) => !deferred.some(({ sourceVmid }) => sourceVmid === marker.source))
    .map((guest): PlannedStepSpec => {
      const step = remaining.find((transfer) => isCloneFor(guest, transfer));
      if (step === undefined) return toCloneRemoval(guest, random);
      remaining.splice(remaining.indexOf(step), 1);
      return toResumeSpec(guest, step, link);
    });
  const updates = plan.updates.map((update) => ({ ...update, token: createToken(random) }));
  return [
    ...planned,
    ...updates,
    ...remaining.map((step) => toTransferSpec(step, link, createToken(random))),
  ];
}

function isCloneFor(
  { marker }: LeftoverTransfer,
  { sourceVmid, sourceGeneration }: PlannedTransfer,
): boolean {
  return marker.source === sourceVmid && marker.generation === sourceGeneration;
}

function isUnlocked({ config }: LeftoverTransfer): boolean {
  return config.lock === undefined;
}

/** Builds a step that resumes the interrupted transfer of an existing clone. */
function toResumeSpec(
  { address, marker }: LeftoverTransfer,
  step: PlannedTransfer,
  link: Link,
): PlannedStepSpec {
  const spec = toTransferSpec({ ...step, vmid: marker.vmid }, link, marker.token);
  return { ...spec, vmid: address.vmid, adoptedIn: 'CLONING' };
}

/** Builds a step that converts a transferred guest. With a planned `transfer`, it can replace a rejected copy. */
function toConversionSpec(
  { address, config, marker }: LeftoverTransfer,
  link: Link,
  transfer: PlannedTransfer | undefined,
): PlannedStepSpec & CloneStepSpec {
  const { source: sourceVmid, generation: sourceGeneration, token } = marker;
  if (transfer?.node === address.node)
    return { ...toTransferSpec({ ...transfer, vmid: address.vmid }, link, token), adoptedIn: 'CONVERTING' };
  return {
    kind: 'TRANSFER',
    token,
    guestKind: toRowKind(address.kind),
    sourceVmid,
    sourceGeneration,
    // No work remains in the source cluster.
    targetNode: address.node,
    method: 'REMOTE_MIGRATE',
    name: toRegularName(readRegularName(address.vmid, config) ?? `VM ${address.vmid}`, address.vmid),
    remote: { clusterId: link.to, node: address.node, vmid: address.vmid },
    recipe: {},
    adoptedIn: 'CONVERTING',
  };
}
