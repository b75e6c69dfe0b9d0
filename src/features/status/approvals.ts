/** Reports the removals that wait for an administrator. Each remedy approves only those of its own problem. */
import type { PendingRemoval } from '../../../prisma/generated/sqlite/client.ts';
import { isCode, parseProblemCode } from '../../domain/problem-codes.ts';
import { createProblem, type Problem, type Remedy } from '../../domain/problem.ts';
import { getTemplateRole } from '../../domain/template-role.ts';
import { findConfirmationError } from '../../guests/index.ts';
import type { KeptImage } from '../../inventory/kept-images.ts';
import { readLostName } from '../../inventory/lineage/adoption.ts';
import { parseProfile } from '../../inventory/lineage/profile.ts';
import { getBuildKey } from '../../inventory/revocations.ts';
import type { TemplateRow } from '../../inventory/template-rows.ts';
import { readEvaluation } from '../placements/index.ts';
import { findRecoveryBlocker } from '../replication/index.ts';
import { addSentence, formatGuest, type ProblemSource } from './problem.ts';
import { readImagesOf, suggestAdoption, suggestRecovery, type RecoveryAdvice } from './recoveries.ts';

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
  const recoverable = (await readImagesOf(prisma, waiting)).filter(
    (image) => !findRecoveryBlocker(image, evaluation),
  );
  const doubtful = waiting.filter(({ reasonCode }) => isCode(reasonCode, 'MAY_BE_NEWER'));
  const others = waiting
    .filter((removal) => !doubtful.includes(removal))
    .flatMap((removal) => describeApproval(removal, waiting, recoverable));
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

function describeApproval(
  removal: PendingRemoval,
  waiting: readonly PendingRemoval[],
  recoverable: readonly KeptImage[],
): Problem | [] {
  const { clusterId, vmid, reasonCode: code, reason } = removal;
  if (code === null) return [];
  const inCluster = waiting.filter((other) => other.clusterId === clusterId);
  const alike = inCluster.flatMap((other) => (other.reasonCode === code ? other.vmid : []));
  const names = recoverable
    .filter(({ copies }) => copies.every((copy) => copy.clusterId === clusterId && alike.includes(copy.vmid)))
    .map(({ original }) => original.name);
  const caution =
    names.length === 0
      ? undefined
      : `The approval covers the last copies of an image of ${[...new Set(names)].join(', ')}. If you need that image, recover it first`;
  return createProblem(removal, {
    ...common,
    code: parseProblemCode(code),
    discriminator: null,
    message: addSentence(`${formatGuest(removal)} has not been removed yet: ${reason ?? code}`, caution),
    remedy: {
      commands: [formatCommand(clusterId, alike.length === inCluster.length ? [] : alike)],
      ...offerAction(clusterId, [vmid], inCluster.length),
    },
  });
}

function describeKeptImage(
  copies: readonly TemplateRow[],
  rows: readonly TemplateRow[],
  recover: (copy: TemplateRow) => RecoveryAdvice | undefined,
): Problem | [] {
  const [first] = copies;
  if (!first?.clusterId) return [];
  const { clusterId, state, sourceVmid } = first;
  const vmids = copies.map(({ vmid }) => vmid);
  const source = rows.find((row) => row.clusterId === clusterId && row.vmid === sourceVmid);
  const replacement = state === 'OUTDATED' && source ? formatGuest(source) : 'The next version';
  const adoptable = findAdoptableCopy(rows.filter((row) => getBuildKey(row) === getBuildKey(first)));
  const wayBack =
    recover(adoptable ?? first) ?? (adoptable && suggestAdoption(adoptable, readLostName(adoptable)));
  return createProblem(
    { ...first, nodes: [...new Set(copies.flatMap(({ node }) => node ?? []))] },
    {
      ...common,
      code: 'MAY_BE_NEWER',
      discriminator: getBuildKey(first),
      message: addSentence(
        `${replacement} may be an older backup or lack a disk, so the previous image of ${readLostName(first)} is kept in ${copies.map(formatGuest).join(', ')}. If you no longer need that image, approve the removal of these last copies`,
        wayBack && `To return to it, ${wayBack.advice}`,
      ),
      remedy: {
        commands: [formatCommand(clusterId, vmids)],
        ...offerAction(clusterId, vmids, vmids.length),
        ...(wayBack && { alternative: wayBack.remedy }),
      },
    },
  );
}

/**
 * Chooses a replica in the lost original's own cluster, which links then follow too. In a link's target cluster, an
 * adopted copy would compete with the template that the link goes on delivering.
 */
function findAdoptableCopy(templates: readonly TemplateRow[]): TemplateRow | undefined {
  if (templates.some((row) => getTemplateRole(row) === 'original')) return undefined;
  const intact = templates.filter(
    (row) => getTemplateRole(row) === 'replica' && row.classId === null && row.integrity === 'VERIFIED',
  );
  return intact.find(({ sourceProfile }) => parseProfile(sourceProfile)?.clusterId === undefined);
}

/** Without VMIDs, the command approves all removals in the cluster. */
function formatCommand(clusterId: string, vmids: readonly number[]): string {
  return ['template-hub removal approve', ...vmids, '--cluster', clusterId].join(' ');
}

/** A large removal needs a typed confirmation, which an action must not supply. */
function offerAction(clusterId: string, vmids: readonly number[], count: number): Pick<Remedy, 'action'> {
  if (findConfirmationError({ count, name: clusterId, confirm: undefined })) return {};
  const input = { clusterId, vmids };
  return { action: { label: 'Approve removal', mutation: 'approveRemovals', input, isDestructive: true } };
}
