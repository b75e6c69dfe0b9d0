/**
 * The rules that keep the first remedy safe. They are applied to every problem, so its source need not know whether a
 * deletion would lose an image. `template-remedies.ts` decides which guests can be named for deletion at all.
 */
import type { Problem } from '../../domain/problem.ts';
import { createRemedy, isMutation, type Remedy, type RemedyStep } from '../../domain/remedy.ts';
import { getTemplateRole } from '../../domain/template-role.ts';
import { availabilityColumns, type Availability } from '../../inventory/cloneable.ts';
import { describeImageLosses, isIntactCopy, listImageLosses } from '../../inventory/images.ts';
import type { TemplateRow } from '../../inventory/template-rows.ts';
import type { Database } from '../../store/database.ts';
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
 * Puts the remedies that displace an intact original after the others, and those that delete last copies at the end.
 * If there are no others, advice without steps comes first.
 */
export function orderRemedies(remedies: readonly Remedy[]): Remedy[] {
  const ordered = remedies.toSorted((a, b) => rankRisk(a) - rankRisk(b));
  if (!ordered[0] || rankRisk(ordered[0]) === 0) return ordered;
  return [createRemedy('Leave it as it is until you know which images are still needed'), ...ordered];
}

function rankRisk({ deletesLastCopies, displacesOriginal }: Remedy): number {
  if (deletesLastCopies) return 2;
  return displacesOriginal ? 1 : 0;
}

/** Marks a remedy that deletes an intact original or, with a caution, last copies. `clusterId` is that of its problem. */
export function assessRemedy(
  remedy: Remedy,
  clusterId: string | null,
  { templates, clusters }: Inventory,
): Remedy {
  const deletions = remedy.steps.flatMap((step) => findDeletion(step, clusterId) ?? []);
  if (deletions.length === 0) return remedy;
  const deleted = templates.filter((row) =>
    deletions.some((deletion) => deletion.clusterId === row.clusterId && deletion.vmids.includes(row.vmid)),
  );
  const losses = clusters.flatMap((cluster) =>
    listImageLosses({
      templates: templates.filter((row) => row.clusterId === cluster.id),
      availability: cluster,
      selected: new Set(deleted.flatMap((row) => (row.clusterId === cluster.id ? row.vmid : []))),
    }),
  );
  const caution = describeImageLosses(losses);
  const displacesOriginal = deleted.some((row) => getTemplateRole(row) === 'original' && isIntactCopy(row));
  return {
    ...remedy,
    ...(caution && { deletesLastCopies: true, caution: addSentence(caution, remedy.caution) }),
    ...(displacesOriginal && { displacesOriginal }),
  };
}

function findDeletion(step: RemedyStep, clusterId: string | null) {
  if (step.kind === 'DESTROY') return { clusterId, vmids: [step.guest.vmid] };
  return isMutation(step, 'removeReplicas') || isMutation(step, 'approveRemovals') ? step.input : undefined;
}
