/** Reports the replicas of a template that was later registered as a class base. No run updates or removes them. */
import { createProblem } from '../../domain/problem.ts';
import { whereReplica, whereRole } from '../../domain/template-role.ts';
import type { TemplateRow } from '../../inventory/template-rows.ts';
import { chunk } from '../../store/chunk.ts';
import { formatGuest, type ProblemSource } from './problem.ts';
import { createRemoveRemedy } from './template-remedies.ts';

const vmidsPerQuery = 500;

export const readClassBaseReplicas: ProblemSource = async ({ prisma }, clusterIds) => {
  const inClusters = { clusterId: { in: clusterIds } };
  const bases = await prisma.template.findMany({
    where: { ...inClusters, ...whereRole['class-base'], state: { not: 'MISSING' } },
    select: { clusterId: true, node: true, vmid: true, name: true, assignedName: true },
  });
  const copies: TemplateRow[] = [];
  for (const vmids of chunk([...new Set(bases.map(({ vmid }) => vmid))], vmidsPerQuery)) {
    const rows = await prisma.template.findMany({
      // `readLostOriginals` reports orphans.
      where: {
        ...inClusters,
        ...whereReplica,
        sourceVmid: { in: [...vmids] },
        state: { in: ['PRESENT', 'OUTDATED'] },
      },
    });
    copies.push(...rows);
  }
  return bases.flatMap((base) => {
    const replicas = copies
      .filter(({ clusterId, sourceVmid }) => clusterId === base.clusterId && sourceVmid === base.vmid)
      .sort((a, b) => a.vmid - b.vmid);
    if (replicas.length === 0) return [];
    const finding = `${formatGuest(base)} is now a class base template, so no run updates or removes its replicas`;
    return createProblem(base, {
      kind: 'DUPLICATED',
      severity: 'WARNING',
      code: 'CLASS_BASE_REPLICATED',
      subject: 'templates',
      title: 'Replicas of a class base',
      summary: `${finding}. Remove them unless something clones them`,
      message: `${finding}: ${replicas.map(formatGuest).join(', ')}. Remove them unless something clones them`,
      remedies: [createRemoveRemedy('Remove replicas', replicas)],
    });
  });
};
