import { expect, test } from 'vitest';
import { groupChanges, type RecentChange } from '../../../../src/dashboard/pages/overview/change-groups.ts';

const earlier = '2026-12-18T09:00:00.000Z';

function copy(node: string, overrides: Partial<RecentChange> = {}): RecentChange {
  return {
    id: node,
    at: '2026-12-18T10:00:00.000Z',
    kind: 'REPLICATED',
    name: `debian-${node}`,
    vmid: 90_000,
    clusterId: 'lab',
    node,
    fromNode: null,
    detail: null,
    runId: 1,
    template: { id: node },
    changed: { name: `debian-${node}`, source: { name: 'debian', vmid: 9000 } },
    ...overrides,
  };
}

test("a run's copies form one group under their original, even if other changes lie between them", () => {
  const changes = [copy('pve3'), copy('pve4', { kind: 'MODIFIED' }), copy('pve2', { at: earlier })];
  expect(groupChanges(changes)).toMatchObject([
    { name: 'debian', vmid: 9000, at: changes[0]?.at, nodes: ['pve3', 'pve2'] },
    { name: 'debian-pve4', vmid: 90_000, nodes: ['pve4'] },
  ]);
});

test.each<[string, Partial<RecentChange>]>([
  ['another run made it', { runId: 2 }],
  ['it is in another cluster', { clusterId: 'edge' }],
  ['its original is unknown', { changed: null }],
  ['its VMID now belongs to another replica', { name: 'rocky-pve2' }],
])('a copy stays apart if %s', (_reason, overrides) => {
  expect(groupChanges([copy('pve3'), copy('pve2', overrides)])).toHaveLength(2);
});

test('changes without a run are grouped by the scan that found them', () => {
  const found = { kind: 'OUTDATED', name: 'debian-replica', runId: null } as const;
  const changes = [copy('pve2', found), copy('pve3', found), copy('pve4', { ...found, at: earlier })];
  expect(groupChanges(changes).map(({ nodes }) => nodes)).toEqual([['pve2', 'pve3'], ['pve4']]);
});

test('a replica that a scan discovered during its run is listed only as a copy', () => {
  const found = { kind: 'DISCOVERED', runId: null } as const;
  expect(groupChanges([copy('pve2'), copy('pve2', found), copy('pve3', found)])).toMatchObject([
    { kind: 'REPLICATED', nodes: ['pve2'] },
    { kind: 'DISCOVERED', nodes: ['pve3'] },
  ]);
});
