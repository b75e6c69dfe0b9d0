import type { Prisma } from '../../../prisma/generated/sqlite/client.ts';
import { findCloneRefusal } from '../../inventory/cloneable.ts';
import { compareStrings } from '../../lib/compare.ts';
import { createProblem, type Problem } from '../../lib/problem.ts';
import type { Database } from '../../store/database.ts';
import { readAliasDemands } from '../families/index.ts';
import {
  computePlacement,
  computePlacementStatus,
  readPlacementRecords,
  type AliasDemand,
  type OriginalPlacements,
  type Placement,
  type PlacementStatus,
} from '../replication/index.ts';
import { identifyCause, listGrantCommands } from './causes.ts';
import type { ProblemSource } from './problem.ts';

/** The number of placements in a cluster that have a particular status. */
export interface PlacementCount {
  readonly clusterId: string;
  readonly status: PlacementStatus;
  readonly count: number;
  readonly required: number;
  /** The number of required placements that can be cloned. */
  readonly cloneable: number;
}

/**
 * Counts the placements in one cluster or in all, including orphaned replicas and excluding class templates.
 * The result is sorted by cluster, then by status.
 */
export async function countPlacements(prisma: Database, onlyClusterId?: string): Promise<PlacementCount[]> {
  const counts = new Map<string, PlacementCount>();
  const add = (
    clusterId: string | null,
    placement: Pick<Placement, 'status' | 'required' | 'cloneable'>,
    added: number,
  ) => {
    if (clusterId === null || added === 0) return;
    const key = `${clusterId} ${placement.status}`;
    const { count = 0, required = 0, cloneable = 0 } = counts.get(key) ?? {};
    counts.set(key, {
      clusterId,
      status: placement.status,
      count: count + added,
      required: required + (placement.required ? added : 0),
      cloneable: cloneable + (placement.required && placement.cloneable ? added : 0),
    });
  };
  const where = { clusterId: onlyClusterId, isClassTemplate: false };
  const originals = await readPlacementRecords(prisma, where, { skipHealthy: true });
  for (const { original, source, nodes, skipped } of originals) {
    add(original.clusterId, { status: 'PRESENT', required: source.isOffered, cloneable: true }, skipped);
    for (const records of nodes) add(original.clusterId, computePlacement(records.node, records), 1);
  }
  const orphans = await prisma.template.groupBy({
    by: ['clusterId'],
    where: { ...where, state: 'ORPHANED', node: { not: null } },
    _count: true,
  });
  for (const { clusterId, _count } of orphans)
    add(clusterId, { status: 'ORPHANED', required: false, cloneable: false }, _count);
  return [...counts].sort(([a], [b]) => compareStrings(a, b)).map(([, count]) => count);
}

/**
 * Reports each online node where a required replica is missing or outdated. Unavailable nodes are reported
 * separately.
 */
export const readPlacementProblems: ProblemSource = async ({ prisma }, clusterIds) => {
  const where: Prisma.TemplateWhereInput = {
    clusterId: { in: [...clusterIds] },
    node: { not: null },
    isClassTemplate: false,
    integrity: { notIn: ['UNVERIFIED', 'UNTRUSTED'] },
  };
  return (await readOpenPlacements(prisma, where)).flatMap(({ original, nodes }) =>
    nodes.flatMap((records) => toProblem(original, records) ?? []),
  );
};

/**
 * Reads the placements that may have a problem. A node on which the lookup works may still lack the holder of an
 * alias. Its `guest` is then the unusable replica, or null if the copy is blocked or has failed.
 */
export async function readOpenPlacements(prisma: Database, where: Prisma.TemplateWhereInput) {
  const originals = await readPlacementRecords(prisma, where, { skipHealthy: true });
  const isCopy = { isReplica: true, isClassTemplate: false };
  const unusable = await prisma.template.findMany({
    where: { ...isCopy, OR: [{ state: 'OUTDATED' }, { state: 'PRESENT', integrity: { not: 'VERIFIED' } }] },
  });
  const bySource = Map.groupBy(unusable, ({ clusterId, sourceVmid }) => `${clusterId} ${sourceVmid}`);
  const demands = new Map<string, Map<number, AliasDemand>>();
  for (const [index, { original, nodes }] of originals.entries()) {
    const { id, clusterId, vmid: sourceVmid, versionId } = original;
    const copies = bySource.get(`${clusterId} ${sourceVmid}`) ?? [];
    if (versionId === null || (copies.length === 0 && !nodes.some(isStuck))) continue;
    demands.set(clusterId, demands.get(clusterId) ?? (await readAliasDemands(prisma, clusterId)));
    const { count = 0, ownNode = 0 } = demands.get(clusterId)?.get(sourceVmid) ?? {};
    if (ownNode === 0) continue;
    const usable = { ...isCopy, clusterId, sourceVmid, state: 'PRESENT', integrity: 'VERIFIED' } as const;
    const holders = await prisma.template.findMany({ where: usable });
    const [all] = await readPlacementRecords(prisma, { id }, { skipHealthy: false });
    const adjusted = all?.nodes.map((records) => {
      const isLocal = ({ node }: { node: string | null }) => node === records.node.name;
      const isShort = holders.filter(isLocal).length < (isLocal(original) ? ownNode : count);
      if (!isShort || !records.guest || findCloneRefusal(records.guest)) return records;
      return { ...records, guest: isStuck(records) ? null : (copies.find(isLocal) ?? records.guest) };
    });
    if (all && adjusted) originals[index] = { ...all, nodes: adjusted };
  }
  return originals;
}

function isStuck({ step, decision }: OriginalPlacements['nodes'][number]): boolean {
  return step?.phase === 'FAILED' || decision?.status === 'BLOCKED';
}

const statusProblems: Partial<Record<PlacementStatus, Pick<Problem, 'kind' | 'title' | 'message'>>> = {
  FAILED: { kind: 'FAILED', title: 'Copy failed', message: 'The copy failed' },
  BLOCKED: { kind: 'BLOCKED', title: 'Copy blocked', message: 'The replica cannot be created' },
  OUTDATED: {
    kind: 'DRIFTED',
    title: 'Replica outdated',
    message: 'The replica is a copy of an earlier build',
  },
  MISSING: { kind: 'PENDING', title: 'Copy pending', message: 'The replica has not been created yet' },
  WAITING: { kind: 'PENDING', title: 'Copy queued', message: 'The copy is queued' },
  IN_PROGRESS: { kind: 'PENDING', title: 'Copy in progress', message: 'The copy is in progress' },
};

function toProblem(
  { clusterId, vmid, name }: OriginalPlacements['original'],
  {
    node: { name: node, state: nodeState, lastErrorCode },
    guest,
    step,
    decision,
  }: OriginalPlacements['nodes'][number],
): Problem | undefined {
  if (nodeState !== 'ONLINE' || guest?.isReplica === false) return undefined;
  const status = computePlacementStatus({
    nodeState,
    nodeErrorCode: lastErrorCode,
    // A replica that differs from its original is reported as an integrity problem instead.
    guest: guest?.state ?? null,
    phase: step?.phase ?? null,
    decision: decision?.status ?? null,
    decisionCode: decision?.reasonCode ?? null,
  });
  const problem = statusProblems[status];
  if (!problem) return undefined;
  const [code, message] =
    status === 'FAILED' && step?.phase === 'FAILED'
      ? [step.errorCode, step.errorMessage]
      : [decision?.reasonCode, decision?.reason];
  const cause = code ?? `REPLICA_${status}`;
  const grant = listGrantCommands(cause, clusterId);
  // A change of privileges lifts a rejection by itself.
  const retry = status === 'FAILED' && grant.length === 0;
  // Under ON_DEMAND, a run that names no template would copy all of them.
  const run = `template-hub replicate run --cluster ${clusterId}${retry ? ' --retry' : ''} --vmid ${vmid}`;
  const input = { clusterId, retry, vmids: [vmid] };
  return createProblem(
    { clusterId, node, vmid },
    {
      ...identifyCause(cause, { node, vmid }, problem.title),
      kind: problem.kind,
      code: cause,
      subject: 'replicas',
      message: `${name} (${vmid}): ${message ?? problem.message}`,
      remedy: {
        commands: [...grant, run],
        action: { label: retry ? 'Retry' : 'Replicate now', mutation: 'replicate', input },
      },
    },
  );
}
