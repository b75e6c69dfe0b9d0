/**
 * The rules that keep the first remedy safe. They are applied to every problem, so its source need not know whether a
 * deletion would lose an image. `template-remedies.ts` decides which guests can be named for deletion at all.
 */
import type { Problem } from '../../domain/problem.ts';
import { createRemedy, isMutation, type Remedy, type RemedyStep } from '../../domain/remedy.ts';
import { getTemplateRole } from '../../domain/template-role.ts';
import { availabilityColumns, type Availability } from '../../inventory/cloneable.ts';
import { isIntactCopy } from '../../inventory/previous-images.ts';
import type { TemplateRow } from '../../inventory/template-rows.ts';
import type { Database } from '../../store/database.ts';
import { hasSameImage, isOnInactiveStorage, isProvenCopy } from '../replication/index.ts';
import { addSentence } from './problem.ts';

/** The templates that exist, and the state of their clusters' nodes and storages. */
interface Inventory {
  readonly templates: readonly TemplateRow[];
  readonly clusters: readonly (Availability & { readonly id: string })[];
}

/** Applies `assessRemedy` and `orderRemedies` to each problem. */
export async function reviewRemedies(prisma: Database, problems: readonly Problem[]): Promise<Problem[]> {
  const clusterIds = problems.flatMap(({ clusterId, remedies }) =>
    remedies.flatMap(({ steps }) => steps).flatMap((step) => findDeletion(step, clusterId)?.clusterId ?? []),
  );
  const inventory = await readInventory(prisma, [...new Set(clusterIds)]);
  return problems.map((problem) => ({
    ...problem,
    remedies: orderRemedies(
      problem.remedies.map((remedy) => assessRemedy(remedy, problem.clusterId, inventory)),
    ),
  }));
}

async function readInventory(prisma: Database, clusterIds: string[]): Promise<Inventory> {
  if (clusterIds.length === 0) return { templates: [], clusters: [] };
  const clusterId = { in: clusterIds };
  return {
    templates: await prisma.template.findMany({ where: { clusterId, state: { not: 'MISSING' } } }),
    clusters: await prisma.cluster.findMany({
      where: { id: clusterId },
      select: { id: true, ...availabilityColumns },
    }),
  };
}

/**
 * Puts the remedies that displace an intact original after the others, and those that delete last copies at the end,
 * with a caution that says so. If there are no others, advice without steps comes first.
 */
export function orderRemedies(remedies: readonly Remedy[]): Remedy[] {
  const ordered = remedies.toSorted((a, b) => rankRisk(a) - rankRisk(b)).map(warnOfLoss);
  if (!ordered[0] || rankRisk(ordered[0]) === 0) return ordered;
  return [createRemedy('Leave it as it is until you know which images are still needed'), ...ordered];
}

function rankRisk({ deletesLastCopies, displacesOriginal }: Remedy): number {
  if (deletesLastCopies) return 2;
  return displacesOriginal ? 1 : 0;
}

function warnOfLoss(remedy: Remedy): Remedy {
  if (!remedy.deletesLastCopies) return remedy;
  const warning = 'This deletes the last copies of an image in this cluster, and cannot be undone';
  return { ...remedy, caution: addSentence(warning, remedy.caution) };
}

/** Marks a remedy that deletes last copies or an intact original. `clusterId` is that of its problem. */
export function assessRemedy(
  remedy: Remedy,
  clusterId: string | null,
  { templates, clusters }: Inventory,
): Remedy {
  const deletions = remedy.steps.flatMap((step) => findDeletion(step, clusterId) ?? []);
  if (deletions.length === 0) return remedy;
  const isDeleted = (row: TemplateRow) =>
    deletions.some((deletion) => deletion.clusterId === row.clusterId && deletion.vmids.includes(row.vmid));
  const isOffline = (row: TemplateRow) =>
    clusters.some((cluster) => cluster.id === row.clusterId && mayBeLost(row, cluster));
  const deleted = templates.filter((row) => isDeleted(row) && row.integrity !== 'DISK_MISSING');
  const remaining = templates.filter((row) => isIntactCopy(row) && !isDeleted(row) && !isOffline(row));
  const deletesLastCopies = deleted.some((row) => !remaining.some((other) => holdsImageOf(other, row)));
  const displacesOriginal = deleted.some((row) => getTemplateRole(row) === 'original' && isIntactCopy(row));
  return {
    ...remedy,
    ...(deletesLastCopies && { deletesLastCopies }),
    ...(displacesOriginal && { displacesOriginal }),
  };
}

/** Returns whether a template is on an offline node or an inactive storage, either of which may never return. */
function mayBeLost(row: TemplateRow, availability: Availability): boolean {
  const isNodeOffline = availability.nodes.some(
    ({ name, state }) => name === row.node && state === 'OFFLINE',
  );
  return isNodeOffline || isOnInactiveStorage(row, availability);
}

function findDeletion(step: RemedyStep, clusterId: string | null) {
  if (step.kind === 'DESTROY') return { clusterId, vmids: [step.guest.vmid] };
  if (step.kind === 'CLI') return step.removes;
  return isMutation(step, 'removeReplicas') || isMutation(step, 'approveRemovals') ? step.input : undefined;
}

/** Returns whether the intact template `holder` has the image of `row`. */
function holdsImageOf(holder: TemplateRow, row: TemplateRow): boolean {
  if (holder.clusterId !== row.clusterId) return false;
  if (row.isReplica && row.state === 'PRESENT' && row.sourceVmid === holder.vmid) return true;
  if (getTemplateRole(holder) === 'replica' && !isProvenCopy(holder)) return false;
  // A restored copy has lost its lineage, but the copies of a build share a creation time.
  if (row.integrityCode === 'RESTORED')
    return row.builtAt !== null && row.builtAt.getTime() === holder.builtAt?.getTime();
  return holder.buildId === row.buildId && hasSameImage(holder, row);
}
