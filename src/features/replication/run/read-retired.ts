import type { Database } from '../../../store/database.ts';

/** VMIDs of a cluster's originals whose version was retired, and that no channel points to. */
export async function readRetired(
  database: Pick<Database, 'template'>,
  clusterId: string,
): Promise<ReadonlySet<number>> {
  const rows = await database.template.findMany({
    where: { clusterId, isReplica: false, version: { retiredAt: { not: null }, channels: { none: {} } } },
    select: { vmid: true },
  });
  return new Set(rows.map(({ vmid }) => vmid));
}
