import { z } from 'zod';
import { PlacementDecisionStatus, StepPhase, TemplateState } from '../../../prisma/generated/sqlite/enums.ts';
import { encodeColumns } from '../../store/sql/json-codec.ts';
import { RowRef } from '../../store/sql/row-ref.ts';
import { all, isOneOf, sql } from '../../store/sql/sql.ts';
import {
  computePlacementStatus,
  hasPlacements,
  isPlacementNode,
  selectDecision,
  selectLatestStep,
  selectReplica,
  type PlacementStatus,
} from '../replication/index.ts';
import { createProblem, formatGuest, type Problem, type ProblemSource } from './problem.ts';

const text = z.string().nullable();
const rowsSchema = z.array(z.object({ facts: z.string() }));
const factsSchema = z.tuple([
  z.string(),
  z.int(),
  z.string(),
  z.string(),
  text,
  z.enum(TemplateState).nullable(),
  z.enum(StepPhase).nullable(),
  text,
  text,
  z.enum(PlacementDecisionStatus).nullable(),
  text,
  text,
]);

/**
 * Reports each online node where a required replica is missing or outdated. Unavailable nodes are reported
 * separately.
 */
export const readPlacementProblems: ProblemSource = async (store, clusterIds) => {
  const original = new RowRef(store, 'Template', 't');
  const node = original.sibling('Node');
  const placement = { original, node };
  const replicaState = selectReplica(placement, (replica) => replica.column('state'));
  const columns = encodeColumns(
    original,
    ['clusterId', 'vmid', 'name'],
    [
      node.column('name'),
      node.column('lastErrorCode'),
      replicaState,
      ...['phase', 'errorCode', 'errorMessage'].map((name) =>
        selectLatestStep(placement, (step) => step.column(name)),
      ),
      ...['status', 'reasonCode', 'reason'].map((name) =>
        selectDecision(placement, (decision) => decision.column(name)),
      ),
    ],
  );
  const condition = all([
    isOneOf(original.column('clusterId'), clusterIds),
    hasPlacements(original),
    isPlacementNode(node, original),
    sql`${original.column('isClassTemplate')} = FALSE`,
    sql`${original.column('integrity')} NOT IN ('UNVERIFIED', 'UNTRUSTED')`,
    sql`${node.column('state')} = 'ONLINE'`,
    sql`${node.column('name')} <> ${original.column('node')}`,
    sql`coalesce(${replicaState}, 'OUTDATED') = 'OUTDATED'`,
  ]);
  const rows = await store.prisma.$queryRaw(
    sql`SELECT ${columns} AS facts FROM ${original.from} CROSS JOIN ${node.from} WHERE ${condition}`,
  );
  return rowsSchema.parse(rows).flatMap(({ facts }) => toProblem(factsSchema.parse(JSON.parse(facts))) ?? []);
};

const statusProblems: Partial<Record<PlacementStatus, Pick<Problem, 'kind' | 'message'>>> = {
  FAILED: { kind: 'FAILED', message: 'The copy failed' },
  BLOCKED: { kind: 'BLOCKED', message: 'The replica cannot be created' },
  OUTDATED: { kind: 'DRIFTED', message: 'The replica is a copy of an earlier build' },
  MISSING: { kind: 'PENDING', message: 'The replica has not been created yet' },
  WAITING: { kind: 'PENDING', message: 'The copy is queued' },
  IN_PROGRESS: { kind: 'PENDING', message: 'The copy is in progress' },
};

function toProblem(facts: z.output<typeof factsSchema>): Problem | undefined {
  const [clusterId, vmid, name, node, nodeErrorCode, guest, ...attempt] = facts;
  const [phase, errorCode, errorMessage, verdict, verdictCode, reason] = attempt;
  const status = computePlacementStatus({
    nodeState: 'ONLINE',
    nodeErrorCode,
    guest,
    phase,
    verdict,
    verdictCode,
  });
  const problem = statusProblems[status];
  if (!problem) return undefined;
  const [code, message] =
    status === 'FAILED' && phase === 'FAILED' ? [errorCode, errorMessage] : [verdictCode, reason];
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
