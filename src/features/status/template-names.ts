/** Finds the template that each problem concerns. */
import type { Problem } from '../../domain/problem.ts';
import { getTemplateRole, roleColumns } from '../../domain/template-role.ts';
import { getProxmoxName } from '../../inventory/assigned-name.ts';
import { readLostName } from '../../inventory/lineage/adoption.ts';
import type { Store } from '../../store/store.ts';
import type { Evaluation } from '../placements/index.ts';
import { isSharedCause } from './causes.ts';

/**
 * Sets `templateName` on each problem whose VMID is that of a template in the store's access scope. A replica goes by
 * its original's name, and a base's copy by the base's. Call this before grouping, which keeps only the first VMID.
 */
export async function addTemplateNames(
  { prisma }: Store,
  { clusters }: Evaluation,
  problems: readonly Problem[],
): Promise<Problem[]> {
  const vmids = new Set(problems.filter(needsName).flatMap(({ vmid }) => vmid ?? []));
  if (vmids.size === 0) return [...problems];
  const rows = await prisma.template.findMany({
    where: { vmid: { in: [...vmids] }, missingSince: null },
    select: {
      ...roleColumns,
      clusterId: true,
      vmid: true,
      name: true,
      assignedName: true,
      state: true,
      isBaseCopy: true,
      sourceVmid: true,
      sourceProfile: true,
    },
  });
  const originals = new Map(
    clusters.flatMap((cluster) => [...cluster.originals, ...cluster.bases]).map((row) => [locate(row), row]),
  );
  const readName = (row: (typeof rows)[number]) => {
    if (getTemplateRole(row) !== 'replica' && !row.isBaseCopy) return getProxmoxName(row);
    const original = originals.get(locate({ ...row, vmid: row.sourceVmid }));
    // An unrelated template may have the VMID of an orphan's original.
    return original && row.state !== 'ORPHANED' ? getProxmoxName(original) : readLostName(row);
  };
  const names = new Map(rows.map((row) => [locate(row), readName(row)]));
  return problems.map((problem) =>
    needsName(problem) ? { ...problem, templateName: names.get(locate(problem)) } : problem,
  );
}

/** A shared cause belongs to a node or a cluster, the title of `ALIAS_TAKEN` has the name, and some sources set it. */
function needsName({ vmid, code, templateName }: Problem): boolean {
  return vmid !== null && templateName === undefined && !isSharedCause(code) && code !== 'ALIAS_TAKEN';
}

function locate({ clusterId, vmid }: Pick<Problem, 'clusterId' | 'vmid'>): string {
  return `${clusterId} ${vmid}`;
}
