import { describe, expect, it } from 'vitest';
import { listUnrelatedReplicas, type SubjectRow } from '../../../src/inventory/scan/subject.ts';

function original(vmid: number, name: string): SubjectRow {
  const role = { isReplica: false, isClassTemplate: false, sourceClusterId: null };
  return { ...role, vmid, name, state: 'PRESENT', integrity: 'VERIFIED', sourceVmid: null };
}

function replica(vmid: number, sourceVmid: number | null, columns: Partial<SubjectRow> = {}): SubjectRow {
  return { ...original(vmid, 'replica'), isReplica: true, sourceVmid, ...columns };
}

const rows = [
  original(100, 'debian'),
  replica(101, 100),
  replica(102, 100),
  original(200, 'rocky'),
  replica(201, 200),
];

describe('listUnrelatedReplicas', () => {
  it('lists only the replicas of other originals', () => {
    expect(listUnrelatedReplicas(rows, [100])).toEqual([201]);
    expect(listUnrelatedReplicas(rows, [100, 200])).toEqual([]);
    expect(listUnrelatedReplicas(rows, [999])).toEqual([101, 102, 201]);
  });

  it('takes a replica for its original', () => {
    expect(listUnrelatedReplicas(rows, [101])).toEqual([201]);
  });

  it('omits the replicas of a namesake', () => {
    expect(listUnrelatedReplicas([...rows, original(300, 'debian'), replica(301, 300)], [100])).toEqual([
      201,
    ]);
  });

  it.each<Partial<SubjectRow>>([
    { state: 'OUTDATED' },
    { state: 'ORPHANED' },
    { state: 'PREVIOUS', sourceVmid: null },
    { integrity: 'DISK_MISSING' },
    { isClassTemplate: true },
  ])('omits a copy of another original with %j', (columns) => {
    expect(listUnrelatedReplicas([...rows, replica(202, 200, columns)], [100])).toEqual([201]);
  });
});
