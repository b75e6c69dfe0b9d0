import { expect, test } from 'vitest';
import { evaluateCluster } from '../../../src/features/placements/evaluate.ts';
import { listOutstandingWork } from '../../../src/features/placements/outstanding.ts';
import type { SnapshotTemplate } from '../../../src/features/placements/snapshot.ts';
import { buildSnapshot, original, replica, type World } from './world.ts';

const ofClass = { isReplica: true, isClassTemplate: true, classId: 1, versionId: null };
const base = original(1, { ...ofClass, vmid: 410, name: 'net', replicate: true, sourceVmid: 100 });

/** The last digit of the VMID is the number of the node. */
function copy(vmid: number, change: Partial<SnapshotTemplate> = {}): SnapshotTemplate {
  return replica(1, vmid % 10, {
    ...ofClass,
    vmid,
    name: 'net-replica',
    isBaseCopy: true,
    sourceVmid: 410,
    ...change,
  });
}

function evaluate(copies: SnapshotTemplate[], world: Partial<World> = {}) {
  const { cluster, catalog } = buildSnapshot({ newWork: 'IMMINENT', ...world, templates: [base, ...copies] });
  const evaluated = evaluateCluster(
    { ...cluster, baseOrders: new Map([[1, { classId: 1, nodes: [] }]]) },
    catalog,
  );
  return {
    statuses: evaluated.bases.flatMap(({ placements }) => placements.slice(1).map(({ status }) => status)),
    work: listOutstandingWork(evaluated, { ...catalog, clusters: [evaluated] }, 0).map(
      ({ target }) => `${target.vmid} ${target.node}`,
    ),
    names: [...evaluated.names.values()].map(({ assigned }) => assigned),
  };
}

const toShared = { policy: { storage: { '*': 'nas' } } };

test.each<[string, SnapshotTemplate[], Partial<World>, string[], string[]]>([
  ['a missing copy', [copy(502)], {}, ['PRESENT', 'WAITING'], ['410 pve3']],
  [
    'old settings',
    [copy(502), copy(503, { integrity: 'OUTDATED' })],
    {},
    ['PRESENT', 'WAITING'],
    ['410 pve3'],
  ],
  ['an orphan', [copy(502), copy(503, { state: 'ORPHANED' })], {}, ['PRESENT', 'WAITING'], ['410 pve3']],
  ['a copy beside its base', [copy(501), copy(502), copy(503)], {}, ['PRESENT', 'PRESENT'], ['501 pve1']],
  ['a shared copy that is missing', [], toShared, ['WAITING', 'WAITING'], ['410 pve2']],
  ['a shared copy', [copy(503, { storageNames: 'nas' })], toShared, ['SHARED', 'PRESENT'], []],
  ['a revoked build', [], { revoked: [1] }, ['EXCLUDED', 'EXCLUDED'], []],
])('the placements and the work with %s', (_title, copies, world, ...[statuses, work]) => {
  expect(evaluate(copies, world)).toMatchObject({ statuses, work });
});

test.each<[string, SnapshotTemplate[], string[]]>([
  ['a current copy keeps its name', [copy(502)], []],
  ['an outdated copy keeps its name until it is replaced', [copy(502, { state: 'OUTDATED' })], []],
  ['a replaced copy is renamed', [copy(502, { state: 'OUTDATED' }), copy(602)], ['outdated-502-net-replica']],
  ['the kept copy is renamed', [copy(502, { state: 'ORPHANED' }), copy(602)], ['outdated-502-net-replica']],
  [
    'an orphan with a name of its own keeps it',
    [copy(502, { state: 'ORPHANED', name: 'web' }), copy(602)],
    [],
  ],
  ['an edited copy is withdrawn', [copy(502, { integrity: 'MODIFIED' })], ['modified-502-net-replica']],
  ['an imported copy is never renamed', [copy(502, { integrity: 'MODIFIED', sourceGeneration: null })], []],
])('%s', (_title, copies, names) => {
  expect(evaluate(copies).names).toEqual(names);
});
