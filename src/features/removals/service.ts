import { isDeepStrictEqual } from 'node:util';
import type { PendingRemoval } from '../../../prisma/types.ts';
import { assertUnchanged } from '../../domain/confirmation.ts';
import type { Reason } from '../../domain/reason.ts';
import {
  findConfirmationError,
  findDependentBlocker,
  readRemoveOptions,
  requireVmid,
  type PresentGuest,
} from '../../guests/index.ts';
import { JobError, StepFailure, type StepContext, type StepRow } from '../../jobs/index.ts';
import { digest } from '../../lib/digest.ts';
import type { Database } from '../../store/database.ts';
import type { Store } from '../../store/store.ts';
import type {
  ApprovalRequest,
  GateBlockerCode,
  GateDecision,
  SelectedRemoval,
} from '../replication/index.ts';
import { readCandidates, type RemovalContext } from './candidates.ts';
import { assertStillExposed } from './exposure.ts';
import { assertBaseCopyDispensable, assertNotLastCopy } from './last-copies.ts';
import { awaitsNode } from './plan/decisions.ts';
import { findGateBlockers, findRoutineRemovals } from './plan/gate.ts';
import { checkKeptCopy } from './previous-images.ts';

/**
 * Applies the removal gate to all removals that a cluster's plan has selected. Writes nothing until `save` is
 * called.
 */
export async function gateRemovals(
  context: RemovalContext,
  clusterId: string,
  removals: readonly SelectedRemoval[],
): Promise<GateDecision> {
  const candidates = await readCandidates(context, clusterId, removals);
  const blockers = findGateBlockers(candidates);
  const routine = findRoutineRemovals(candidates);
  const reasons = new Map(removals.map(({ vmid }) => [vmid, describeUnrecorded(vmid)]));
  const rows: Decision[] = [];
  for (const { vmid, node, cause, fingerprint, selection } of candidates) {
    const blocker = blockers.get(vmid);
    const reason = blocker ?? selection.reason ?? (await findDependent(context, { clusterId, vmid, cause }));
    if (reason) reasons.set(vmid, reason);
    else reasons.delete(vmid);
    rows.push({
      clusterId,
      vmid,
      name: selection.name,
      node,
      cause,
      basis: fingerprint,
      passedGate: blocker === undefined || routine.has(vmid),
      needsApproval: blocker?.needsApproval ?? false,
      reasonCode: reason?.code ?? null,
      reason: reason?.message ?? null,
    });
  }
  return { reasons, save: (store) => saveDecisions(store, clusterId, rows) };
}

function describeUnrecorded(vmid: number): Reason<GateBlockerCode> {
  return {
    code: 'UNVERIFIED',
    message: `Template ${vmid} is kept because no cluster scan has recorded the template yet.`,
  };
}

/**
 * Checks whether replicas, classes or running copies depend on a retired link copy. Copies of an earlier build from the
 * same source VMID are ignored, because they may be kept permanently as that build's last copies.
 */
async function findDependent(
  { store: { prisma } }: RemovalContext,
  { cause, ...key }: Pick<PendingRemoval, 'clusterId' | 'vmid' | 'cause'>,
): Promise<Reason<GateBlockerCode> | undefined> {
  if (cause !== 'RETIRED') return undefined;
  const linkCopy = await prisma.template.findFirst({
    where: { ...key, sourceClusterId: { not: null } },
    select: { buildId: true },
  });
  return linkCopy ? findDependentBlocker(prisma, { ...key, ...linkCopy }) : undefined;
}

type Decision = Omit<PendingRemoval, 'approvedBasis'>;

/** Replaces a cluster's stored decisions, preserving approvals. Writes only the rows that changed. */
async function saveDecisions(store: Store, clusterId: string, rows: readonly Decision[]): Promise<void> {
  const stored = await store.prisma.pendingRemoval.findMany({
    where: { clusterId },
    omit: { approvedBasis: true },
  });
  const obsolete = new Map(stored.map((row) => [row.vmid, row]));
  const changed = rows.filter((row) => !isDeepStrictEqual(row, obsolete.get(row.vmid)));
  for (const { vmid } of rows) obsolete.delete(vmid);
  if (obsolete.size > 0) {
    const off = await store.prisma.node.findMany({ where: { clusterId, state: { not: 'ONLINE' } } });
    for (const row of stored) if (awaitsNode(row, off)) obsolete.delete(row.vmid);
  }
  if (changed.length + obsolete.size === 0) return;
  await store.transaction(async ({ pendingRemoval }) => {
    await pendingRemoval.deleteMany({ where: { clusterId, vmid: { in: [...obsolete.keys()] } } });
    for (const row of changed) {
      const where = { clusterId_vmid: { clusterId, vmid: row.vmid } };
      await pendingRemoval.upsert({ where, create: row, update: row });
    }
  });
}

/**
 * Applies the removal gate again just before a guest is deleted. The gate ignores a removal that was requested by
 * a user or cleans up an incomplete copy.
 * @throws {StepFailure} `STILL_WANTED` or `LAST_COPY` if the template must be kept.
 */
export async function authorizeRemoval(
  context: StepContext & RemovalContext,
  step: StepRow,
  { address: { vmid, node }, config: { tags } }: PresentGuest,
): Promise<void> {
  const { cause, keepsLastCopy } = readRemoveOptions(step);
  if (keepsLastCopy) await assertNotLastCopy(context, step);
  if (cause === undefined || cause === 'REQUESTED') return;
  const { clusterId } = step;
  await assertBaseCopyDispensable(context, { clusterId, vmid });
  // An exposed replica may have no successor, and its original may have gone since the last scan.
  const where = { clusterId, vmid, integrityCode: 'EXPOSED' } as const;
  const exposed = await context.store.prisma.template.findFirst({ where });
  if (exposed) {
    await assertStillExposed(context, exposed);
    await assertNotLastCopy(context, step);
  }
  const candidates = await readCandidates(context, clusterId, [{ vmid, node, cause, tags }]);
  const reason =
    candidates.length === 0
      ? describeUnrecorded(vmid)
      : (findGateBlockers(candidates).get(vmid) ??
        (await findDependent(context, { clusterId, vmid, cause })));
  if (reason?.code === 'PREVIOUS_IMAGE_PENDING') throw new StepFailure('replan', reason);
  if (reason) throw new StepFailure('leave', { code: 'STILL_WANTED', message: reason.message });
  await checkKeptCopy(context, { clusterId, vmid });
}

/** Deletes the pending-removal record after a step has removed the guest. */
export async function deletePendingRemoval(database: Database, step: StepRow): Promise<void> {
  await database.pendingRemoval.deleteMany({ where: { clusterId: step.clusterId, vmid: requireVmid(step) } });
}

/** Lists the pending removals of configured clusters, as of each cluster's last plan or run. */
export async function listPendingRemovals(
  database: Pick<Database, 'pendingRemoval' | 'cluster'>,
  clusterId?: string,
): Promise<PendingRemoval[]> {
  const clusters = await database.cluster.findMany({
    where: { id: clusterId, configured: true },
    select: { id: true },
  });
  return database.pendingRemoval.findMany({
    where: { clusterId: { in: clusters.map(({ id }) => id) } },
    orderBy: [{ clusterId: 'asc' }, { vmid: 'asc' }],
  });
}

/** Covers each template, and the circumstances of its removal. */
export function digestRemovals(removals: readonly PendingRemoval[]): string {
  return digest(removals.map(({ vmid, basis }) => [vmid, basis]));
}

/**
 * Approves removals and returns them as they were before the approval. Later runs remove the templates.
 *
 * @throws {JobError} `TEMPLATE_NOT_FOUND` or `CONFIRMATION_NEEDED`
 */
export async function approveRemovals(
  store: Store,
  { clusterId, vmids, confirm, expectedDigest, dryRun = false }: ApprovalRequest,
): Promise<PendingRemoval[]> {
  const named = vmids && new Set(vmids);
  const waiting = (await listPendingRemovals(store.prisma, clusterId)).filter(
    ({ vmid, needsApproval }) => needsApproval && (named?.has(vmid) ?? true),
  );
  const [unknown] = named?.difference(new Set(waiting.map(({ vmid }) => vmid))) ?? [];
  if (unknown !== undefined)
    throw new JobError(
      'TEMPLATE_NOT_FOUND',
      `Template ${unknown} in cluster ${clusterId} has no pending removal that needs approval.`,
    ).suggest('template-hub removal list');
  assertUnchanged({ expectedDigest }, digestRemovals(waiting), 'The list of removals');
  if (dryRun) return waiting;
  const unconfirmed = findConfirmationError({ count: waiting.length, name: clusterId, confirm });
  if (unconfirmed !== undefined) throw new JobError('CONFIRMATION_NEEDED', unconfirmed);
  await store.transaction(async ({ pendingRemoval }) => {
    for (const { vmid, basis } of waiting)
      await pendingRemoval.updateMany({
        where: { clusterId, vmid, basis },
        data: { approvedBasis: basis, needsApproval: false, reasonCode: null, reason: null },
      });
  });
  return waiting;
}
