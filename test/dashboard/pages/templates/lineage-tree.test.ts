import { describe, expect, it } from 'vitest';
import {
  buildLineage,
  listAbsentSources,
  selectRelatives,
  type LineageRow,
} from '../../../../src/dashboard/pages/templates/lineage-tree.ts';

function createRow(clusterId: string, vmid: number, overrides: Partial<LineageRow> = {}): LineageRow {
  return {
    id: `${clusterId}/${vmid}`,
    clusterId,
    vmid,
    name: 'debian',
    node: 'pve1',
    state: 'PRESENT',
    integrity: 'VERIFIED',
    displacedByVmid: null,
    version: null,
    clusterNode: null,
    isReplica: false,
    isClassTemplate: false,
    isBaseCopy: false,
    sourceVmid: null,
    sourceClusterId: null,
    buildId: null,
    class: null,
    ...overrides,
  };
}

describe('buildLineage', () => {
  it('shows no unknown original for a previous image', () => {
    const rows = [createRow('north', 9000), createRow('north', 100, { isReplica: true, state: 'PREVIOUS' })];
    expect(buildLineage(rows)).toMatchObject([{ vmid: 9000, replicas: [] }]);
  });

  it('gives an orphaned replica to no template that has taken the VMID of its original', () => {
    const orphan = createRow('north', 100, { isReplica: true, sourceVmid: 9000, state: 'ORPHANED' });
    const [unrelated, deleted] = buildLineage([createRow('north', 9000), orphan]);
    expect([unrelated?.replicas, deleted?.template, deleted?.replicas]).toEqual([[], undefined, [orphan]]);
  });

  it('finds the rebuild that old replicas name, once', () => {
    const rows = [100, 101].map((vmid) => createRow('north', vmid, { isReplica: true, sourceVmid: 131 }));
    const absent = listAbsentSources(rows, [{ clusterId: 'north', vmid: 111 }]);
    expect(absent).toEqual([{ clusterId: 'north', vmid: 131 }]);
    expect(listAbsentSources(rows, absent)).toEqual([]);
  });

  it('shows no deleted original for the kept copy of a deleted base', () => {
    const copy = { isReplica: true, isClassTemplate: true, isBaseCopy: true, sourceVmid: 200 };
    const rows = [createRow('north', 9000), createRow('north', 201, copy)];
    expect(buildLineage(rows)).toMatchObject([{ vmid: 9000 }]);
  });

  it('nests cross-cluster copies, replicas and classes under their source templates', () => {
    const base = { isClassTemplate: true, class: { databaseId: 1, name: 'Linux' } };
    const roots = buildLineage([
      createRow('south', 100, { isReplica: true, sourceVmid: 9000 }),
      createRow('south', 9000, { sourceClusterId: 'north', sourceVmid: 9000 }),
      createRow('north', 9000),
      createRow('north', 200, { ...base, sourceVmid: 9000 }),
      createRow('north', 201, { ...base, isReplica: true, sourceVmid: 200 }),
    ]);
    expect(roots).toMatchObject([
      {
        clusterId: 'north',
        replicas: [],
        classes: new Map([[1, 'Linux']]),
        linkCopies: [{ clusterId: 'south', replicas: [{ vmid: 100 }] }],
      },
    ]);
  });

  it('includes replicas whose original template no longer exists', () => {
    const roots = buildLineage([createRow('north', 100, { isReplica: true, sourceVmid: 9000 })]);
    expect(roots).toMatchObject([{ vmid: 9000, replicas: [{ vmid: 100 }] }]);
    expect(roots[0]?.template).toBeUndefined();
  });

  it('lists each cross-cluster copy only once if the source references form a cycle', () => {
    const roots = buildLineage([
      createRow('north', 100, { sourceClusterId: 'south', sourceVmid: 100 }),
      createRow('south', 100, { sourceClusterId: 'north', sourceVmid: 100 }),
    ]);
    expect(roots).toMatchObject([{ linkCopies: [{ linkCopies: [] }] }]);
  });
});

it('a deleted original and the next template with its VMID are not relatives', () => {
  const copy = { isReplica: true, sourceVmid: 109 };
  const orphan = createRow('lab', 100, { ...copy, state: 'ORPHANED', buildId: 'git' });
  const successor = createRow('lab', 109, { buildId: 'jenkins' });
  const outdated = createRow('lab', 101, { ...copy, state: 'OUTDATED', buildId: 'earlier jenkins' });
  const rows = [orphan, successor, outdated];
  expect(selectRelatives(rows, successor)).toEqual([successor, outdated]);
  expect(selectRelatives(rows, orphan)).toEqual([orphan]);
});
