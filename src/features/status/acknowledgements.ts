import type { Problem } from '../../domain/problem.ts';
import type { Clock } from '../../lib/clock.ts';
import { HubError } from '../../lib/hub-error.ts';
import type { Store } from '../../store/store.ts';
import { listProblems } from './summary.ts';
import { createRecord } from './transitions.ts';

/** Acknowledges problems. Each method returns the updated problem. @throws {HubError} `PROBLEM_NOT_FOUND` */
export interface ProblemService {
  /** Acknowledges a problem at its current severity and nodes. @param until - Null means no time limit. */
  acknowledge(key: string, until: Date | null): Promise<Problem>;
  unacknowledge(key: string): Promise<Problem>;
}

export function createProblemService({ store, clock }: { store: Store; clock: Clock }): ProblemService {
  return {
    acknowledge: async (key, acknowledgedUntil) => {
      const problem = await requireProblem(store, clock, key);
      const state = { acknowledged: true, acknowledgedUntil };
      // Acknowledging a note in its waiting period also acknowledges the warning that it would become.
      const severity = problem.waiting ? 'WARNING' : problem.severity;
      const record = {
        ...createRecord({ ...problem, severity }, problem.since ?? new Date(clock.now())),
        ...state,
      };
      const update = { severity, nodes: record.nodes, announceAt: null, cleared: false, ...state };
      const { since } = await store.prisma.problemRecord.upsert({ where: { key }, create: record, update });
      return { ...problem, ...state, since };
    },
    unacknowledge: async (key) => {
      const problem = await requireProblem(store, clock, key);
      const data = { acknowledged: false, acknowledgedUntil: null };
      await store.prisma.problemRecord.updateMany({ where: { key }, data });
      return { ...problem, ...data };
    },
  };
}

/** Finds an open problem within the store's access scope. @throws {HubError} `PROBLEM_NOT_FOUND` */
export async function requireProblem(store: Store, clock: Clock, key: string): Promise<Problem> {
  const problem = (await listProblems(store, clock)).find((candidate) => candidate.key === key);
  // A problem without a cluster is shared by all clusters.
  if (problem && (problem.clusterId !== null || !store.scope?.clusters)) return problem;
  const message =
    'No open problem has this key. It may be resolved already; list the problems to see their keys.';
  throw new HubError('PROBLEM_NOT_FOUND', message);
}
