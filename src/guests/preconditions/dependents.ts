import type { Reason } from '../../domain/reason.ts';
import { wherePublished } from '../../inventory/lineage/publication.ts';
import { finalPhases } from '../../jobs/index.ts';
import type { Database } from '../../store/database.ts';

/** A dependency recorded in the database that prevents the removal of an original. */
export type DependentCode = 'HAS_REPLICAS' | 'USED_BY_CLASS' | 'BEING_COPIED';

/**
 * Checks the database for copies, classes and unfinished steps that depend on an original.
 *
 * @param original.buildId - If set, the copies of other builds do not count.
 */
export async function findDependentBlocker(
  database: Pick<Database, 'template' | 'class' | 'replicationStep'>,
  { clusterId, vmid, buildId }: { clusterId: string; vmid: number; buildId?: string | null },
): Promise<Reason<DependentCode> | undefined> {
  const copies = await database.template.findMany({
    where: {
      clusterId,
      sourceClusterId: null,
      sourceVmid: vmid,
      state: { not: 'MISSING' },
      NOT: wherePublished,
      ...(buildId && { OR: [{ buildId }, { buildId: null }] }),
    },
    select: { vmid: true },
    orderBy: { vmid: 'asc' },
  });
  if (copies.length > 0) return describeDependentCopies(vmid, copies);
  const [user] = await database.class.findMany({
    where: { clusterId, sourceVmid: vmid, state: { not: 'DELETED' } },
    select: { name: true },
    orderBy: { id: 'asc' },
  });
  if (user)
    return {
      code: 'USED_BY_CLASS',
      message: `Cannot remove original ${vmid}: class ${JSON.stringify(user.name)} uses it.`,
    };
  const copying = await database.replicationStep.count({
    where: {
      clusterId,
      kind: { not: 'REMOVE' },
      OR: [{ sourceVmid: vmid }, { cloneSourceVmid: vmid }],
      AND: {
        OR: [
          { phase: { notIn: [...finalPhases] } },
          // A failed replica keeps its VMID while its incomplete guest exists, and every run reopens its step.
          { kind: 'REPLICA', phase: { not: 'DONE' }, vmid: { not: null } },
        ],
      },
    },
  });
  if (copying === 0) return undefined;
  return { code: 'BEING_COPIED', message: `Cannot remove original ${vmid} while it is being copied.` };
}

/** Builds the explanation that an original template cannot be removed until its copies are removed. */
export function describeDependentCopies(
  vmid: number,
  copies: readonly { readonly vmid: number }[],
): Reason<DependentCode> {
  const list = copies.map((copy) => copy.vmid).join(', ');
  return {
    code: 'HAS_REPLICAS',
    message: `Cannot remove original ${vmid} while copies of it exist: ${list}.`,
  };
}
