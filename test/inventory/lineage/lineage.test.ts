import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { resolveLineage, type LineageRow } from '../../../src/inventory/lineage/lineage.ts';

function row(vmid: number, more: Partial<LineageRow> = {}): LineageRow {
  const defaults = { sourceVmid: null, classId: null, sourceGeneration: null, copiedAt: null };
  return { vmid, name: `t${vmid}`, isReplica: false, isClassTemplate: false, ...defaults, ...more };
}

function resolve(...rows: LineageRow[]) {
  return resolveLineage({
    at: 0,
    templates: rows.map(({ vmid, name }) => ({ vmid, name })),
    rows,
    nodes: ['pve1', 'pve2'],
  });
}

describe('resolveLineage', () => {
  it('traces every replica in a chain of copies back to the original template', () => {
    const lineages = resolve(
      row(100),
      row(101, { isReplica: true, sourceVmid: 100, sourceGeneration: 'g' }),
      row(102, { isReplica: true, sourceVmid: 101, sourceGeneration: 'of 101' }),
    );
    expect(lineages.get(101)).toMatchObject({ role: 'replica', sourceVmid: 100, sourceGeneration: 'g' });
    expect(lineages.get(102)).toMatchObject({
      role: 'replica',
      sourceVmid: 100,
      sourceGeneration: undefined,
    });
  });

  it('stops following source references when it reaches the base template of a class', () => {
    const lineages = resolve(
      row(100),
      row(101, { isReplica: true, isClassTemplate: true, sourceVmid: 100, classId: 5 }),
      row(102, { isReplica: true, sourceVmid: 101 }),
    );
    expect(lineages.get(101)).toMatchObject({ role: 'class-base', sourceVmid: 100, classId: 5 });
    expect(lineages.get(102)).toMatchObject({ role: 'replica', sourceVmid: 101 });
  });

  it('treats a template without a marker or database row as an original', () => {
    const lineages = resolveLineage({
      at: 0,
      templates: [{ vmid: 100, name: 'debian' }],
      rows: [],
      nodes: [],
    });
    expect(lineages.get(100)).toEqual({ role: 'original', marked: false });
  });

  it('treats a replica without a valid source as an original', () => {
    const lineages = resolve(row(100, { isReplica: true, sourceVmid: 100 }), row(101, { isReplica: true }));
    expect([...lineages.values()].map(({ role }) => role)).toEqual(['original', 'original']);
  });

  it('uses the stored copy times to choose the newest cross-cluster copy as the local original', () => {
    const copy = { sourceClusterId: 'north', sourceVmid: 9000, sourceGeneration: 'g' };
    const lineages = resolve(
      row(700, { ...copy, copiedAt: new Date(1000) }),
      row(701, { ...copy, copiedAt: new Date(5000) }),
    );
    const origin = { clusterId: 'north', vmid: 9000, generation: 'g', at: 5 };
    expect(lineages.get(701)).toMatchObject({ role: 'original', marked: false, origin });
    expect(lineages.get(700)).toMatchObject({ role: 'replica', sourceVmid: 701, marked: false });
    const [only] = resolve(row(702, { ...copy, copiedAt: null })).values();
    expect(only?.origin?.at).toBe(0);
  });

  it('terminates on circular source references', () => {
    const cycle = [101, 102, 103].map((vmid, index) =>
      row(vmid, { isReplica: true, sourceVmid: [102, 103, 101][index] }),
    );
    const lineages = resolve(row(100), ...cycle, row(104, { isReplica: true, sourceVmid: 101 }));
    expect([...lineages.values()].map(({ role }) => role)).toEqual(['original', ...Array(4).fill('replica')]);
  });

  it('never loops forever on randomly generated template rows', async () => {
    const any = fc.record({
      vmid: fc.integer({ min: 100, max: 106 }),
      isReplica: fc.boolean(),
      sourceVmid: fc.option(fc.integer({ min: 100, max: 106 })),
      isClassTemplate: fc.boolean(),
    });
    await fc.assert(
      fc.property(fc.array(any), (rows) => {
        const lineages = resolve(...rows.map(({ vmid, ...more }) => row(vmid, more)));
        expect(lineages.size).toBe(new Set(rows.map(({ vmid }) => vmid)).size);
      }),
    );
  });

  it('recognizes a legacy replica by name if its database row has no lineage information', () => {
    const lineages = resolve(row(100, { name: 'a' }), row(101, { name: 'a-replica-pve2' }));
    expect(lineages.get(101)).toMatchObject({ role: 'replica', sourceVmid: 100, marked: false });
  });
});
