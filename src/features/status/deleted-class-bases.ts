/** Notes the bases that deleted classes have left behind. They are harmless, but take up space. */
import { whereOfDeletedClass } from '../../domain/class-deletion.ts';
import { createProblem } from '../../domain/problem.ts';
import { createRemedy } from '../../domain/remedy.ts';
import { isPublished } from '../../inventory/lineage/publication.ts';
import { formatGuest, type ProblemSource } from './problem.ts';

export const readDeletedClassBases: ProblemSource = async ({ prisma }, clusterIds) => {
  const bases = await prisma.template.findMany({
    where: { ...whereOfDeletedClass, clusterId: { in: clusterIds }, state: { not: 'MISSING' } },
    include: { class: { select: { name: true, state: true, leftoverGuests: { select: { vmid: true } } } } },
    orderBy: { vmid: 'asc' },
  });
  return bases.flatMap(({ class: owner, ...base }) => {
    // Bases that Template Hub has yet to remove are reported with the class or as pending removals.
    if (owner?.state !== 'DELETED' || owner.leftoverGuests.some(({ vmid }) => vmid === base.vmid)) return [];
    const alternatives =
      isPublished(base) || base.isBaseCopy
        ? ''
        : ', adopt it as an original, or register it for another class';
    return createProblem(base, {
      kind: 'DEGRADED',
      severity: 'INFO',
      code: 'BASE_OF_DELETED_CLASS',
      subject: 'templates',
      title: 'Base of a deleted class',
      summary: `${formatGuest(base)} is a base of a deleted class, so no lookup returns it and nothing copies it`,
      message: `${formatGuest(base)} is a base of the deleted class ${JSON.stringify(owner.name)}, so no lookup returns it and nothing copies it`,
      remedies: [createRemedy(`You can delete it in Proxmox${alternatives}`)],
    });
  });
};
