/** Reads what the replication planner needs from the database. */

import { readFailureCode, readRejectedUpdates } from '../../guests/index.ts';
import { readTemplateRows } from '../../inventory/template-rows.ts';
import { finalPhases, type EngineCluster } from '../../jobs/index.ts';
import { parseCause } from '../../lib/reason.ts';
import type { Database } from '../../store/database.ts';
import { readClusterEvaluation } from '../placements/index.ts';
import { formatPlacementKey } from './plan/cluster-model.ts';
import type { PastRejection, PlanInput, PlanRequest } from './plan/types.ts';
import type { ReplicationRuntime } from './runtime.ts';

/** The planning inputs that do not come from the database. */
export interface PlanSources extends Pick<PlanInput, 'observation' | 'policy' | 'facts'> {
  /** Whether to plan copies that Proxmox has rejected before. */
  ignoreRejections?: boolean;
}

/** Combines a scan and a policy with the planning inputs from the database. */
export async function readPlanInput(
  { engine, cluster, request }: { engine: ReplicationRuntime; cluster: EngineCluster; request?: PlanRequest },
  { ignoreRejections = false, ...basis }: PlanSources,
): Promise<PlanInput> {
  const { prisma } = engine.store;
  const unfinished = { clusterId: cluster.id, phase: { notIn: [...finalPhases] } };
  const [rows, running, rejections, versions, pendingRemovals, findFamily] = await Promise.all([
    readTemplateRows(prisma, await readClusterKey(engine, cluster.id)),
    prisma.replicationStep.findMany({ where: unfinished }),
    ignoreRejections ? [] : readRejections(prisma, cluster.id),
    readVersionFacts(engine, cluster.id),
    engine.planning.listOriginalRemovals(cluster.id),
    engine.planning.loadFamilyLookup(cluster.id),
  ]);
  return {
    ...basis,
    rows,
    running,
    rejections,
    rejectedUpdates: await readRejectedUpdates(prisma, cluster.id),
    ...versions,
    pendingRemovals,
    findFamily,
    request,
  };
}

/** Reads the columns that identify a cluster's template rows, and its name. */
export function readClusterKey({ store }: Pick<ReplicationRuntime, 'store'>, id: string) {
  const select = { id: true, host: true, name: true };
  return store.prisma.cluster.findUniqueOrThrow({ where: { id }, select });
}

/**
 * Returns, for each placement, the latest copy that Proxmox rejected permanently, unless a later copy
 * succeeded.
 */
async function readRejections(
  database: Pick<Database, 'replicationStep'>,
  clusterId: string,
): Promise<PastRejection[]> {
  const rejected = await database.replicationStep.findMany({
    where: { clusterId, kind: 'REPLICA', rejectedAt: { not: null }, basis: { not: null } },
    orderBy: { id: 'asc' },
  });
  if (rejected.length === 0) return [];
  const sources = [...new Set(rejected.map(({ sourceVmid }) => sourceVmid))];
  const completed = await database.replicationStep.groupBy({
    by: ['sourceVmid', 'targetNode'],
    where: { clusterId, kind: 'REPLICA', phase: 'DONE', sourceVmid: { in: sources } },
    _max: { id: true },
  });
  const lastCompleted = new Map(
    completed.map((row) => [formatPlacementKey(row.sourceVmid, row.targetNode), row._max.id ?? 0]),
  );
  const last = new Map(rejected.map((row) => [formatPlacementKey(row.sourceVmid, row.targetNode), row]));
  return [...last].flatMap(([pair, row]) => {
    const { id, sourceVmid, targetNode, runId, errorMessage, basis } = row;
    if (basis === null || id < (lastCompleted.get(pair) ?? 0)) return [];
    const message = errorMessage ?? 'Proxmox rejected the copy';
    const code = readFailureCode(row) ?? 'TASK_FAILED';
    return [{ sourceVmid, targetNode, runId, code, message, cause: parseCause(row.errorCause), basis }];
  });
}

/** Returns the planning inputs that depend on the versions and aliases of families. */
export async function readVersionFacts(
  context: Pick<ReplicationRuntime, 'store' | 'clock'>,
  clusterId: string,
) {
  const {
    originals = [],
    abandoned,
    reservedNames,
    aliasHolders,
  } = (await readClusterEvaluation(context, clusterId)) ?? {};
  return {
    retired: new Set(originals.flatMap(({ vmid, withdrawal }) => (withdrawal === 'RETIRED' ? vmid : []))),
    revoked: new Set(originals.flatMap(({ vmid, isRevoked }) => (isRevoked ? vmid : []))),
    aliases: new Map(originals.flatMap(({ vmid, demand }) => (demand ? [[vmid, demand] as const] : []))),
    abandoned,
    reservedNames,
    aliasHolders,
  };
}
