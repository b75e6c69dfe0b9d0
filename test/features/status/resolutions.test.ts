import { expect, test } from 'vitest';
import type { ProblemCode } from '../../../src/domain/problem-codes.ts';
import { createProblem, type Problem } from '../../../src/domain/problem.ts';
import { defaultPolicy } from '../../../src/features/placements/index.ts';
import { describeResolution, type PresentState } from '../../../src/features/status/resolutions.ts';

const node = { name: 'a', state: 'ONLINE', lastErrorCode: null, lastErrorMessage: null } as const;
const cluster = { policy: defaultPolicy, nodes: [node], originals: [], bases: [] };
const storages = [{ node: 'a', name: 'thin', active: true }];
const healthy = { cluster, storages, problems: [], families: ['debian'], hasTemplate: true };
const report = (subject: string, code: ProblemCode, vmid?: number) =>
  createProblem(
    { clusterId: 'lab', node: 'a', vmid },
    { kind: 'BLOCKED', subject, code, title: code, summary: code },
  );
const full = report('storage thin', 'STORAGE_LOW');
const behind = report('family debian', 'ALIAS_BEHIND');
const edited = report('templates', 'MODIFIED', 100);
const policy = { ...defaultPolicy, nodes: { exclude: ['a'] } };

// prettier-ignore
test.each<[string, boolean, Problem, Partial<PresentState>]>([
  ['a storage was freed', true, full, { problems: [behind] }],
  ['a storage is gone', false, full, { storages: [] }],
  ['a node is excluded', false, full, { cluster: { ...cluster, policy } }],
  ['a node is unknown', false, full, { cluster: { ...cluster, nodes: [{ ...node, state: 'UNKNOWN' }] } }],
  ['an alias has caught up', true, behind, {}],
  ['an alias is about to catch up', false, behind, { problems: [{ ...behind, kind: 'PENDING', severity: 'INFO' }] }],
  ['an alias is missing instead', false, behind, { problems: [report('family debian', 'ALIAS_MISSING')] }],
  ['only another channel is behind', true, behind, { problems: [{ ...behind, key: `${behind.key}/stable` }] }],
  ['slow scans have stopped', false, { ...report('scans', 'SCANS_BEHIND'), clusterId: null, nodes: [] }, { problems: [report('scans', 'SCAN_OVERDUE')] }],
  ['a family was removed', false, behind, { families: [] }],
  ['a template has another fault', false, edited, { problems: [report('templates', 'DISK_MISSING', 100)] }],
  ['only another template has a fault', true, edited, { problems: [report('templates', 'MODIFIED', 101)] }],
  ['the original of a blocked copy is gone', false, report('replicas', 'NO_SPACE', 100), {}],
])('a problem that ends when %s has recovered: %s', (_, recovered, problem, state) => {
  expect(describeResolution(problem, { ...healthy, ...state }).recovered).toBe(recovered);
});
