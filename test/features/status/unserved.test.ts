import { describe, expect, test } from 'vitest';
import { createProblem, type Problem } from '../../../src/domain/problem.ts';
import type { Evaluation } from '../../../src/features/placements/index.ts';
import { listCopyProblems } from '../../../src/features/status/placements.ts';
import { addUnservedProblems } from '../../../src/features/status/unserved.ts';
import { evaluate, original, replica, type World } from '../placements/world.ts';

function listWarnings(evaluation: Evaluation, others: readonly Problem[] = [], replicating: string[] = []) {
  const facts = {
    evaluation,
    clusterIds: evaluation.clusters.map(({ id }) => id),
    replicating: new Set(replicating),
  };
  return addUnservedProblems(facts, [...evaluation.clusters.flatMap(listCopyProblems), ...others])
    .filter((problem) => problem.severity !== 'INFO' && !others.includes(problem))
    .map(({ code, nodes }) => `${code} ${nodes.join()}`);
}

describe('a node that lacks its replica', () => {
  const templates = [original(1), replica(1, 3)];
  const givenUp = {
    newWork: 'IMMINENT',
    dueWork: [{ vmid: 100, node: 'pve2', isUnplanned: true, isDeferred: true }],
  } satisfies Partial<World>;

  test('gets a warning once the server no longer plans the copy', () => {
    expect(listWarnings(evaluate({ templates, ...givenUp }).evaluation)).toEqual(['REPLICA_MISSING pve2']);
  });

  test('gets none while a run is queued', () => {
    expect(listWarnings(evaluate({ templates, ...givenUp }).evaluation, [], ['lab'])).toEqual([]);
  });

  test.each<[string, Partial<World>]>([
    ['the copy is due', { newWork: 'IMMINENT' }],
    [
      'the server is about to try again',
      { ...givenUp, dueWork: [{ vmid: 100, node: 'pve2', isUnplanned: true }] },
    ],
    ['the copy waits for a schedule', { newWork: 'DEFERRED' }],
    ['only people start runs', {}],
    ['replication is paused', { ...givenUp, isPaused: true }],
    ['the node is excluded', { ...givenUp, policy: { nodes: { exclude: ['pve2'] } } }],
    ['nobody has requested the copy', { ...givenUp, policy: { mode: 'ON_DEMAND' } }],
    ['the version is retired', { ...givenUp, retired: [1] }],
    ['the version is revoked', { ...givenUp, revoked: [1] }],
    ['the node is off', { ...givenUp, nodes: { pve2: 'OFFLINE' } }],
  ])('gets none if %s', (_title, world) => {
    expect(listWarnings(evaluate({ templates, ...world }).evaluation)).toEqual([]);
  });
});

describe('a template on shared storage whose node is off', () => {
  const { evaluation } = evaluate({
    templates: [original(1, { storageNames: 'nas', onSharedStorage: true })],
    nodes: { pve1: 'OFFLINE' },
    policy: { sharedStorage: 'skip' },
  });
  const outage = (node: string, severity: Problem['severity']) =>
    createProblem(
      { clusterId: 'lab', node },
      { kind: 'UNAVAILABLE', code: 'NODE_OFFLINE', severity, subject: 'cluster', title: '', summary: '' },
    );
  const uncloneable = ['REPLICA_BLOCKED pve2', 'REPLICA_BLOCKED pve3'];

  test.each([
    ['nothing', [], uncloneable],
    ['a note about its node', [outage('pve1', 'INFO')], uncloneable],
    ['a warning about another node', [outage('pve4', 'WARNING')], uncloneable],
    ['a warning about its node', [outage('pve1', 'WARNING')], []],
    ['an acknowledged warning', [{ ...outage('pve1', 'WARNING'), acknowledged: true }], []],
  ])('beside %s', (_title, others, expected) => {
    expect(listWarnings(evaluation, others)).toEqual(expected);
  });
});

describe('an original that cannot be cloned on its own node', () => {
  const templates = [original(1, { cloneStorageNames: '' })];
  const alone = evaluate({ templates, policy: { nodes: { exclude: ['pve2', 'pve3'] } } }).evaluation;
  const blocked = createProblem(
    { clusterId: 'lab', node: 'pve2', vmid: 100 },
    { kind: 'BLOCKED', code: 'SOURCE_USES_HOST_DEVICES', subject: 'replicas', title: '', summary: '' },
  );

  test('gets a warning if nothing else says so', () => {
    expect(listWarnings(alone)).toEqual(['REPLICA_BLOCKED pve1']);
  });

  test('gets none beside the problem of its copies, which has the cause', () => {
    expect(listWarnings(alone, [blocked])).toEqual([]);
  });

  test.each<[string, Partial<World>]>([
    ['it is excluded', { policy: { templates: { exclude: { vmids: [100] } } } }],
    ['nobody has requested it', { policy: { mode: 'ON_DEMAND' } }],
    ['its version is retired', { retired: [1] }],
  ])('gets none if %s', (_title, world) => {
    expect(listWarnings(evaluate({ templates, ...world }).evaluation)).toEqual([]);
  });
});
