import type { Database } from '../../../store/database.ts';
import type { Original } from '../rules/assign-originals.ts';

/** An original of the store. */
export interface KnownOriginal extends Original {
  readonly id: number;
  /** The version that it was written down as. */
  readonly versionId: number | null;
  /** What it is made of; null where nobody could read it. */
  readonly generation: string | null;
}

/** All originals of configured clusters that are there, as far as anybody knows. */
export async function readOriginals(database: Pick<Database, 'template'>): Promise<KnownOriginal[]> {
  const rows = await database.template.findMany({
    where: {
      isReplica: false,
      isClassTemplate: false,
      state: { not: 'MISSING' },
      cluster: { configured: true },
    },
    select: {
      id: true,
      vmid: true,
      name: true,
      tags: true,
      pool: true,
      clusterId: true,
      builtAt: true,
      createdAt: true,
      versionId: true,
      generation: true,
    },
    orderBy: { id: 'asc' },
  });
  return rows.flatMap(({ tags, pool, clusterId, builtAt, createdAt, ...row }) =>
    clusterId === null
      ? []
      : [
          {
            ...row,
            clusterId,
            tags: tags.split(/[;,\s]+/).filter((tag) => tag !== ''),
            pool: pool ?? undefined,
            builtAt: builtAt ?? createdAt,
          },
        ],
  );
}
