/** Reports the automatic removals that wait for something other than an approval. */
import type { PendingRemoval } from '../../../prisma/types.ts';
import { isInUse } from '../../domain/in-use.ts';
import { isCode, parseProblemCode, type ProblemCode } from '../../domain/problem-codes.ts';
import { createProblem } from '../../domain/problem.ts';
import { getBuildKey } from '../../inventory/revocations.ts';
import { readGracePeriodEnds } from '../families/index.ts';
import { readEvaluation, type EvaluationContext } from '../placements/index.ts';
import { identifyCause } from './causes.ts';
import { addCause, suggestFix } from './explanations.ts';
import { describeInUse } from './in-use.ts';
import { formatGuest, type ProblemSource } from './problem.ts';

/** Reasons for deferring a removal that are part of routine retention. A missing successor has its own problem. */
const routineBlockers: ReadonlySet<ProblemCode> = new Set([
  'IN_GRACE_PERIOD',
  'BEING_COPIED',
  'SUCCESSOR_NOT_READY',
]);

/** Reports the automatic removals that the last plan deferred. */
export const readPendingRemovals: ProblemSource = async (store, clusterIds, clock) => {
  const removals = await store.prisma.pendingRemoval.findMany({
    where: { clusterId: { in: clusterIds }, needsApproval: false },
  });
  const graceEnds = new Map<string, Map<number, Date | null>>();
  for (const { clusterId, reasonCode } of removals)
    if (isCode(reasonCode, 'IN_GRACE_PERIOD') && !graceEnds.has(clusterId))
      graceEnds.set(clusterId, await readGracePeriodEnds((store.unscoped ?? store).prisma, clusterId));
  const awaitingPromotion = await listAwaitingPromotion({ store, clock }, removals);
  return removals.flatMap((removal) => {
    const { reasonCode, reason, ...guest } = removal;
    if (reasonCode === null) return [];
    const code = parseProblemCode(reasonCode);
    // This is a part of every rebuild. If the kept copy's node is off, that has its own problem.
    if (code === 'PREVIOUS_IMAGE_PENDING') return [];
    if (isInUse(code)) return describeInUse(guest);
    const statement = `${formatGuest(guest)} has not been removed yet`;
    const message = `${statement}: ${reason ?? code}`;
    const end = code === 'IN_GRACE_PERIOD' && graceEnds.get(guest.clusterId)?.get(guest.vmid);
    // A copy may stay longer, as the previous image.
    const fate = guest.cause === 'RETIRED_ORIGINAL' ? 'will be deleted on' : 'is kept at least until';
    const summary = end
      ? `${formatGuest(guest)} ${fate} ${end.toISOString().slice(0, 10)}, when its grace period ends`
      : addCause(statement, { code });
    const common = { code, subject: 'removals', summary, message };
    return routineBlockers.has(code) || awaitingPromotion.includes(removal)
      ? createProblem(guest, { ...common, kind: 'PENDING', title: 'Removal pending' })
      : createProblem(guest, {
          ...common,
          kind: 'BLOCKED',
          ...identifyCause(code, guest, 'Removal blocked'),
          remedies: [suggestFix({ code }, guest.clusterId)],
        });
  });
};

/**
 * Lists the removals that are deferred because their template claims an unconfirmed channel. That channel has its own
 * problem, with the remedy.
 */
async function listAwaitingPromotion(
  context: EvaluationContext,
  removals: readonly PendingRemoval[],
): Promise<PendingRemoval[]> {
  const wanted = removals.filter(({ reasonCode }) => isCode(reasonCode, 'STILL_WANTED'));
  const awaiting: PendingRemoval[] = [];
  for (const { id: clusterId, unconfirmed } of (await readEvaluation(context)).clusters) {
    const claimed = new Set(unconfirmed.flatMap(({ claims }) => claims.map(({ build }) => build)));
    if (claimed.size === 0) continue;
    const rows = await context.store.prisma.template.findMany({
      where: { clusterId, state: { not: 'MISSING' } },
      select: { id: true, vmid: true, buildId: true },
    });
    const claimants = new Set(rows.filter((row) => claimed.has(getBuildKey(row))).map(({ vmid }) => vmid));
    awaiting.push(
      ...wanted.filter((removal) => removal.clusterId === clusterId && claimants.has(removal.vmid)),
    );
  }
  return awaiting;
}
