import { z } from 'zod';
import type { Database } from '../../../store/database.ts';
import { isOwnerGone } from '../owner.ts';
import { shareClusters } from './share-clusters.ts';

/** A server that is there. */
export interface LivingServer {
  /** Its name in leases. */
  readonly owner: string;
  readonly startedAt: Date;
  /** Until when it is taken to be there if nothing more is heard of it. */
  readonly expiresAt: Date;
  /** Ids of the clusters that it works on. */
  readonly holds: readonly string[];
}

const names = z.array(z.string());

/** Nobody writes a time further ahead, milliseconds: a clock was wrong, and the server may be dead for long. */
const furthest = 300_000;

/** The servers that are there, the oldest first, and what each works on. `now`: epoch milliseconds. */
export async function readServers(database: Pick<Database, 'server'>, now: number): Promise<LivingServer[]> {
  const living = await readLiving(database, now);
  const shared = [...shareClusters(living)];
  return living.map(({ owner, startedAt, expiresAt }) => ({
    owner,
    startedAt,
    expiresAt,
    holds: shared.filter(([, holder]) => holder === owner).map(([id]) => id),
  }));
}

/** What the clusters files of the servers that are there name: ids of clusters, names of families. `now`: epoch milliseconds. */
export async function readNamed(database: Pick<Database, 'server'>, now: number) {
  const living = await readLiving(database, now);
  return {
    clusterIds: new Set(living.flatMap(({ clusterIds }) => clusterIds)),
    families: new Set(living.flatMap(({ families }) => families)),
  };
}

async function readLiving({ server }: Pick<Database, 'server'>, now: number) {
  const rows = await server.findMany({
    where: { expiresAt: { gt: new Date(now), lt: new Date(now + furthest) } },
    orderBy: [{ startedAt: 'asc' }, { owner: 'asc' }],
  });
  return rows
    .filter(({ owner }) => !isOwnerGone(owner))
    .map(({ clusterIds, families, ...row }) => ({
      ...row,
      clusterIds: names.parse(JSON.parse(clusterIds)),
      families: names.parse(JSON.parse(families)),
    }));
}
