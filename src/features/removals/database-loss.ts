import { z } from 'zod';
import { getBuildKey } from '../../inventory/revocations.ts';
import { readDatabaseId } from '../../store/database-id.ts';
import type { Store } from '../../store/store.ts';
import { classifyDatabaseLoss } from './plan/database-loss.ts';

/** The ID of a SQLite database that is not a copy of another one. */
const initialSqliteId = '0';

interface FirstScan {
  readonly store: Store;
  readonly observation: {
    readonly clusterId: string;
    readonly templates: readonly { readonly vmid: number; readonly details?: { readonly marker?: object } }[];
  };
}

/**
 * Checks whether this is a cluster's first scan with an empty or restored database. If so, records the builds
 * that exist, discards approvals and restarts grace periods.
 */
export async function recordDatabaseLoss({ store, observation }: FirstScan, now: Date): Promise<void> {
  const { clusterId } = observation;
  const databaseId = await readDatabaseId(store);
  const state = await store.prisma.recoveryState.findUnique({ where: { clusterId } });
  if (state?.databaseId === databaseId) return;
  const templates = await store.prisma.template.findMany({
    where: { clusterId },
    select: { id: true, vmid: true, buildId: true, sourceVmid: true, assignedName: true, tags: true },
  });
  const step = await store.prisma.replicationStep.findFirst({
    where: { OR: [{ clusterId }, { remoteClusterId: clusterId }] },
    select: { id: true },
  });
  const marked = new Set(observation.templates.flatMap(({ vmid, details }) => (details?.marker ? vmid : [])));
  const loss = classifyDatabaseLoss({
    templates,
    marked,
    hasSteps: step !== null,
    hasRecoveryState: state !== null,
    isSqliteCopy: store.provider === 'sqlite' && databaseId !== initialSqliteId,
  });
  const builds = loss ? [...new Set(templates.map(getBuildKey))] : [];
  const data = { databaseId, builds: JSON.stringify(builds) };
  await store.transaction(async ({ recoveryState, pendingRemoval, pendingOriginalRemoval, template }) => {
    await recoveryState.upsert({ where: { clusterId }, create: { clusterId, ...data }, update: data });
    if (!loss) return;
    await pendingRemoval.deleteMany({ where: { clusterId } });
    // The next scan restarts the retention periods of the previous images. In an empty database, they have just
    // started.
    if (loss === 'RESTORED')
      await template.updateMany({ where: { clusterId, state: 'PREVIOUS' }, data: { keptUntil: null } });
    await pendingOriginalRemoval.updateMany({ where: { template: { clusterId } }, data: { since: now } });
  });
}

export interface DatabaseLoss {
  readonly databaseId: string;
  /** Returns whether a build existed in any cluster at the last loss. Always true until the scan after a restore. */
  includes(build: string): boolean;
}

export async function readDatabaseLoss(store: Store, clusterId: string): Promise<DatabaseLoss> {
  const databaseId = await readDatabaseId(store);
  const states = await store.prisma.recoveryState.findMany();
  const state = states.find((other) => other.clusterId === clusterId);
  // Use the builds of all clusters, because a link may later transfer a build whose promotion was lost.
  const builds = new Set(states.flatMap((other) => z.array(z.string()).parse(JSON.parse(other.builds))));
  return { databaseId, includes: (build) => state?.databaseId !== databaseId || builds.has(build) };
}
