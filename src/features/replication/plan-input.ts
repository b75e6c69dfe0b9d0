/** Reads what the replication planner needs from the database. */

import { readTemplateRows } from '../../inventory/template-rows.ts';
import { finalPhases } from '../../jobs/index.ts';
import {
  hasBuildDate,
  readBaseOrders,
  readClusterEvaluation,
  type FailedAttempt,
} from '../placements/index.ts';
import { assumeRegistered } from './plan/bases.ts';
import { withoutFamilies, type PlanInput } from './plan/types.ts';
import type { ReplicationRuntime, ScanOptions } from './runtime.ts';

/** The planning inputs that do not come from the database. */
export interface PlanSources extends Pick<PlanInput, 'observation' | 'policy' | 'facts' | 'postponed'> {
  /** Whether to plan work as if it had never failed. */
  ignoreFailures?: boolean;
}

/** Combines a scan and a policy with the planning inputs from the database. */
export async function readPlanInput(
  { engine, cluster, request, registration }: ScanOptions,
  { ignoreFailures = false, ...sources }: PlanSources,
): Promise<PlanInput> {
  const { prisma } = engine.store;
  // A registration overtakes the copies that a background run has not started. Those steps then cancel themselves.
  const waiting = { kind: 'REPLICA', phase: 'PLANNED', run: { kind: 'REPLICATION' } } as const;
  const overtaken = registration && { ...waiting, sourceVmid: registration.vmid };
  const unfinished = { clusterId: cluster.id, phase: { notIn: [...finalPhases] }, NOT: overtaken };
  const clusterKey = await readClusterKey(engine, cluster.id);
  const [rows, running, failures, versions, pendingRemovals, findFamily] = await Promise.all([
    readTemplateRows(prisma, clusterKey),
    prisma.replicationStep.findMany({ where: unfinished }),
    ignoreFailures ? [] : readFailures(engine, cluster.id),
    readVersionFacts(engine, cluster.id),
    engine.planning.listOriginalRemovals(cluster.id),
    engine.planning.loadFamilyLookup(cluster.id),
  ]);
  const input = {
    ...sources,
    rows,
    baseOrders: await readBaseOrders(prisma, rows),
    running,
    failures,
    ...versions,
    pendingRemovals,
    findFamily,
    request,
  };
  return registration?.dryRun ? assumeRegistered(input, registration) : input;
}

/** Reads a cluster's ID and host, by which its template rows are found, and its name. */
export function readClusterKey({ store }: Pick<ReplicationRuntime, 'store'>, id: string) {
  const select = { id: true, host: true, name: true };
  return store.prisma.cluster.findUniqueOrThrow({ where: { id }, select });
}

/** Lists a cluster's copies, updates and transfers whose last attempt has failed. */
export async function readFailures(
  context: Pick<ReplicationRuntime, 'store' | 'clock'>,
  clusterId: string,
): Promise<FailedAttempt[]> {
  const { originals = [], bases = [] } = (await readClusterEvaluation(context, clusterId)) ?? {};
  return [...originals, ...bases].flatMap(({ failures }) => failures);
}

/** Returns the planning inputs that depend on the versions and aliases of families, and on shared names. */
export async function readVersionFacts(
  context: Pick<ReplicationRuntime, 'store' | 'clock'>,
  clusterId: string,
) {
  const evaluation = await readClusterEvaluation(context, clusterId);
  const { originals = [], bases = [], yieldingNodes, firstScanAt } = evaluation ?? {};
  const { retiredOrphans, abandoned, reservedNames, aliasHolders } = evaluation ?? withoutFamilies;
  return {
    retired: new Set(originals.flatMap(({ vmid, withdrawal }) => (withdrawal === 'RETIRED' ? vmid : []))),
    revoked: new Set([...originals, ...bases].flatMap(({ vmid, isRevoked }) => (isRevoked ? vmid : []))),
    aliases: new Map(originals.flatMap(({ vmid, demand }) => (demand ? [[vmid, demand] as const] : []))),
    standings: new Map(
      originals.flatMap(({ vmid, standing }) => (standing ? [[vmid, standing] as const] : [])),
    ),
    undated: new Set(originals.flatMap((original) => (hasBuildDate(original) ? [] : original.vmid))),
    retiredOrphans,
    abandoned,
    reservedNames,
    yieldingNodes,
    firstScanAt,
    aliasHolders,
  };
}
