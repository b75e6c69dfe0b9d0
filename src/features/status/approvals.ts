/** Reports the removals that wait for an administrator. Each remedy approves only those of its own problem. */
import type { PendingRemoval } from '../../../prisma/types.ts';
import { isCode, parseProblemCode } from '../../domain/problem-codes.ts';
import { createProblem, type Problem } from '../../domain/problem.ts';
import { mutationStep, type Remedy } from '../../domain/remedy.ts';
import { getTemplateRole } from '../../domain/template-role.ts';
import { readLostName } from '../../inventory/lineage/adoption.ts';
import { parseProfile } from '../../inventory/lineage/profile.ts';
import { getBuildKey } from '../../inventory/revocations.ts';
import type { TemplateRow } from '../../inventory/template-rows.ts';
import { readEvaluation } from '../placements/index.ts';
import { formatGuest, type ProblemSource } from './problem.ts';
import { readImagesOf, suggestRecovery } from './recoveries.ts';
import { adoptAsOriginal } from './template-remedies.ts';

const common = { kind: 'PENDING_APPROVAL', subject: 'removals', title: 'Removal needs approval' } as const;

/** Reports one problem for each image that may be newer than its replacement, and one for each other reason. */
export const readPendingApprovals: ProblemSource = async (store, clusterIds, clock) => {
  const { prisma } = store;
  const waiting = await prisma.pendingRemoval.findMany({
    where: { clusterId: { in: clusterIds }, needsApproval: true },
    orderBy: { vmid: 'asc' },
  });
  if (waiting.length === 0) return [];
  const evaluation = await readEvaluation({ store, clock });
  const doubtful = waiting.filter(({ reasonCode }) => isCode(reasonCode, 'MAY_BE_NEWER'));
  const others = waiting
    .filter((removal) => !doubtful.includes(removal))
    .flatMap((removal) => describeApproval(removal, waiting));
  if (doubtful.length === 0) return others;
  const rows = await prisma.template.findMany({
    where: { state: { not: 'MISSING' } },
    orderBy: { vmid: 'asc' },
  });
  const kept = rows.filter((row) =>
    doubtful.some(({ clusterId, vmid }) => clusterId === row.clusterId && vmid === row.vmid),
  );
  // A link's target gets its image back through a recovery in the source cluster.
  const images = await readImagesOf(
    prisma,
    rows.filter(({ state }) => state !== 'PRESENT'),
  );
  const recover = (copy: TemplateRow) => suggestRecovery(copy, images, evaluation, { isChosen: true });
  const builds = Map.groupBy(kept, (row) => `${row.clusterId} ${getBuildKey(row)}`);
  return [...others, ...[...builds.values()].flatMap((copies) => describeKeptImage(copies, rows, recover))];
};

function describeApproval(removal: PendingRemoval, waiting: readonly PendingRemoval[]): Problem | [] {
  const { clusterId, reasonCode: code, reason } = removal;
  if (code === null) return [];
  const alike = waiting.filter((other) => other.clusterId === clusterId && other.reasonCode === code);
  return createProblem(removal, {
    ...common,
    code: parseProblemCode(code),
    discriminator: null,
    summary: `${formatGuest(removal)} is due for removal, but stays until an administrator approves`,
    message: `${formatGuest(removal)} has not been removed yet: ${reason ?? code}`,
    remedies: [createApproval(clusterId, alike)],
  });
}

function describeKeptImage(
  copies: readonly TemplateRow[],
  rows: readonly TemplateRow[],
  recover: (copy: TemplateRow) => Remedy | undefined,
): Problem | [] {
  const [first] = copies;
  if (!first?.clusterId) return [];
  const { clusterId, state, sourceVmid } = first;
  const source = rows.find((row) => row.clusterId === clusterId && row.vmid === sourceVmid);
  const replacement = state === 'OUTDATED' && source ? formatGuest(source) : 'The next version';
  const adoptable = findAdoptableCopy(rows.filter((row) => getBuildKey(row) === getBuildKey(first)));
  const wayBack =
    recover(adoptable ?? first) ?? (adoptable && adoptAsOriginal(adoptable, readLostName(adoptable)));
  const summary = `${replacement} may be an older backup or lack a disk, so the previous image of ${readLostName(first)} is kept`;
  const approval = createApproval(clusterId, copies);
  return createProblem(
    { ...first, nodes: [...new Set(copies.flatMap(({ node }) => node ?? []))] },
    {
      ...common,
      code: 'MAY_BE_NEWER',
      discriminator: getBuildKey(first),
      summary,
      message: `${summary} in ${copies.map(formatGuest).join(', ')}`,
      remedies: wayBack ? [{ ...wayBack, displacesOriginal: true }, approval] : [approval],
    },
  );
}

/**
 * Chooses a replica in the lost original's own cluster, which links then follow too. In a link's target cluster, an
 * adopted copy would compete with the template that the link keeps delivering.
 */
function findAdoptableCopy(templates: readonly TemplateRow[]): TemplateRow | undefined {
  if (templates.some((row) => getTemplateRole(row) === 'original')) return undefined;
  const intact = templates.filter(
    (row) => getTemplateRole(row) === 'replica' && row.classId === null && row.integrity === 'VERIFIED',
  );
  return intact.find(({ sourceProfile }) => parseProfile(sourceProfile)?.clusterId === undefined);
}

function createApproval(clusterId: string, guests: readonly { vmid: number }[]): Remedy {
  const vmids = guests.map(({ vmid }) => vmid);
  const steps = [mutationStep('approveRemovals', { clusterId, vmids })];
  return { label: 'Approve removal', caution: `It removes ${vmids.join(', ')}`, steps };
}
