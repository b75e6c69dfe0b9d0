import { compareStrings } from '../../lib/compare.ts';
import type { Database } from '../../store/database.ts';
import {
  computePlacementStatus,
  readPlacementRecords,
  readPlacements,
  type OriginalPlacements,
  type PlacementStatus,
} from '../replication/index.ts';
import { createProblem, formatGuest, type Problem, type ProblemSource } from './problem.ts';

/** The number of placements in a cluster that have a particular status. */
export interface PlacementCount {
  readonly clusterId: string;
  readonly status: PlacementStatus;
  readonly count: number;
}

/**
 * Counts the placements in one cluster or in all, including orphaned replicas and excluding class templates.
 * The result is sorted by cluster, then by status.
 */
export async function countPlacements(prisma: Database, onlyClusterId?: string): Promise<PlacementCount[]> {
  const clusters = await prisma.cluster.findMany({ where: { id: onlyClusterId }, select: { id: true } });
  const result: PlacementCount[] = [];
  for (const { id: clusterId } of clusters) {
    const counts = new Map<PlacementStatus, number>();
    for (const placements of (await readPlacements(prisma, { clusterId, isClassTemplate: false })).values())
      for (const { status } of placements) counts.set(status, (counts.get(status) ?? 0) + 1);
    result.push(...[...counts].map(([status, count]) => ({ clusterId, status, count })));
  }
  return result.sort(
    (a, b) => compareStrings(a.clusterId, b.clusterId) || compareStrings(a.status, b.status),
  );
}

/**
 * Reports each online node where a required replica is missing or outdated. Unavailable nodes are reported
 * separately.
 */
export const readPlacementProblems: ProblemSource = async ({ prisma }, clusterIds) => {
  const problems: Problem[][] = [];
  for (const clusterId of clusterIds) {
    const originals = await readPlacementRecords(prisma, {
      clusterId,
      node: { not: null },
      isClassTemplate: false,
      integrity: { notIn: ['UNVERIFIED', 'UNTRUSTED'] },
    });
    for (const { original, nodes } of originals)
      problems.push(nodes.flatMap((records) => toProblem(original, records) ?? []));
  }
  return problems.flat();
};

const statusProblems: Partial<Record<PlacementStatus, Pick<Problem, 'kind' | 'message'>>> = {
  FAILED: { kind: 'FAILED', message: 'The copy failed' },
  BLOCKED: { kind: 'BLOCKED', message: 'The replica cannot be created' },
  OUTDATED: { kind: 'DRIFTED', message: 'The replica is a copy of an earlier build' },
  MISSING: { kind: 'PENDING', message: 'The replica has not been created yet' },
  WAITING: { kind: 'PENDING', message: 'The copy is queued' },
  IN_PROGRESS: { kind: 'PENDING', message: 'The copy is in progress' },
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
  const command = problem.kind === 'BLOCKED' ? 'plan' : 'run';
  return createProblem(
    { clusterId, node, vmid },
    {
      kind: problem.kind,
      code: code ?? `REPLICA_${status}`,
      subject: 'replicas',
      message: `${formatGuest({ name, vmid, node })}: ${message ?? problem.message}`,
      remedy: `hub replicate ${command} --cluster ${clusterId}${status === 'FAILED' ? ' --retry' : ''}`,
    },
  );
}
