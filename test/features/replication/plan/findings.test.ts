import { expect, test } from 'vitest';
import type { ProblemCode } from '../../../../src/domain/problem-codes.ts';
import { listPlanBlockers } from '../../../../src/features/replication/plan/findings.ts';
import { planReplication } from '../../../../src/features/replication/plan/planner.ts';
import type { PlannedPlacement } from '../../../../src/features/replication/plan/types.ts';
import { cluster, input, template } from './support/observed.ts';

const plan = planReplication(input(cluster(template({ vmid: 100, node: 'pve1' }))));

test.each<[PlannedPlacement['status'], ProblemCode | undefined, string | undefined]>([
  ['BLOCKED', 'NO_SPACE', 'BLOCKED'],
  ['OUTDATED', 'NO_SPACE', 'BLOCKED'],
  ['FAILED', 'PREVIOUSLY_REJECTED', 'FAILED'],
  ['EXCLUDED', 'EXCLUDED_NODE', undefined],
  ['EXCLUDED', 'SHARED_STORAGE', undefined],
  ['OUTDATED', 'OUTDATED_KEPT', undefined],
  ['BLOCKED', 'COPY_MODIFIED', undefined],
  ['BLOCKED', 'NODE_OFFLINE', undefined],
  ['WAITING', 'NOT_REQUESTED', undefined],
  ['WAITING', undefined, undefined],
  ['IN_PROGRESS', undefined, undefined],
  ['PRESENT', undefined, undefined],
])('a placement that is %s because of %s is stored as %s', (status, code, kind) => {
  const reason = code && { code, message: code };
  const placements = [{ sourceVmid: 100, sourceName: 'a', node: 'pve2', status, reason }];
  const expected = kind ? [{ ...reason, subject: 'replicas', kind, vmid: 100, node: 'pve2' }] : [];
  expect(listPlanBlockers({ ...plan, placements })).toEqual(expected);
});
