import type { Database } from '../../../store/database.ts';
import type { RevokedTemplate } from '../rules/judge-clone.ts';

/** The templates of a cluster that are of revoked versions, with the replicas and class bases that were made of them. */
export async function readRevoked(
  database: Pick<Database, 'template'>,
  clusterId: string,
): Promise<RevokedTemplate[]> {
  const select = { vmid: true, versionId: true, sourceVmid: true, builtAt: true, state: true } as const;
  const where = { clusterId, version: { revokedFrom: { not: null } } };
  const revoked = await database.template.findMany({ where, select, orderBy: { vmid: 'asc' } });
  const all = await database.template.findMany({ where: { clusterId }, select, orderBy: { vmid: 'asc' } });
  const originals = all.filter(({ sourceVmid }) => sourceVmid === null);
  const found = revoked.flatMap(({ vmid, versionId, builtAt }): RevokedTemplate[] => {
    const isShared = originals.some(
      (other) => other.vmid !== vmid && other.builtAt?.getTime() === builtAt?.getTime(),
    );
    const stamp = builtAt === null || isShared ? undefined : builtAt.getTime() / 1000;
    return versionId === null ? [] : [{ vmid, versionId, stamp }];
  });
  // An existing template at the source VMID of an orphan only reuses that VMID.
  const existing = new Set<number | null>(
    all.flatMap(({ vmid, state }) => (state === 'MISSING' ? [] : vmid)),
  );
  const copies = all.filter(({ state, sourceVmid }) => state !== 'ORPHANED' || !existing.has(sourceVmid));
  // Bases of classes have replicas, too.
  for (const { vmid, versionId } of found)
    for (const copy of copies)
      if (copy.sourceVmid === vmid && !found.some((known) => known.vmid === copy.vmid))
        found.push({ vmid: copy.vmid, versionId, stamp: undefined });
  return found;
}
