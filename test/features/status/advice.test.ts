import { describe, expect, test } from 'vitest';
import { cliStep, createRemedy, mutationStep, type Remedy } from '../../../src/domain/remedy.ts';
import { assessRemedy, orderRemedies } from '../../../src/features/status/advice.ts';
import { createDeleteRemedy } from '../../../src/features/status/template-remedies.ts';
import type { TemplateRow } from '../../../src/inventory/template-rows.ts';
import { templateRow } from '../../inventory/support/template-row.ts';

describe('orderRemedies', () => {
  const steps = [cliStep('scan')];
  const safe = { label: 'safe', steps };
  const displace = { label: 'displace', steps, displacesOriginal: true };
  const lose = { label: 'lose', steps, deletesLastCopies: true };

  test.each<[string[], Remedy[]]>([
    [[], []],
    [
      ['safe', 'lose'],
      [lose, safe],
    ],
    [['advice', 'lose'], [lose]],
    [
      ['advice', 'displace', 'lose'],
      [lose, displace],
    ],
    [
      ['safe', 'displace', 'lose'],
      [lose, displace, safe],
    ],
    [
      ['advice', 'safe'],
      [createRemedy('Wait'), safe],
    ],
  ])('gives the order %j', (expected, remedies) => {
    expect(
      orderRemedies(remedies).map((remedy) => (remedy.steps.length > 0 ? remedy.label : 'advice')),
    ).toEqual(expected);
  });
});

describe('assessRemedy', () => {
  const original = templateRow({
    clusterId: 'lab',
    vmid: 100,
    node: 'pve1',
    buildId: 'a',
    configDigest: 'abc',
  });
  const replica = (vmid: number, change: Partial<TemplateRow> = {}): TemplateRow => ({
    ...original,
    vmid,
    isReplica: true,
    sourceVmid: 100,
    sourceGeneration: 'a',
    ...change,
  });
  const orphan = (vmid: number, change: Partial<TemplateRow> = {}) =>
    replica(vmid, { state: 'ORPHANED', ...change });
  const cluster = {
    id: 'lab',
    quorate: true,
    nodes: [
      { name: 'dead', state: 'OFFLINE' },
      { name: 'silent', state: 'UNKNOWN' },
      { name: 'pve1', state: 'ONLINE' },
      { name: 'pve3', state: 'ONLINE' },
    ],
    storages: [{ node: 'pve3', name: 'nas', shared: true, active: false, enabled: true }],
  } as const;
  const assess = (remedy: Remedy, templates: TemplateRow[]) =>
    assessRemedy(remedy, 'lab', { templates, clusters: [cluster] });

  test.each<[string, TemplateRow, TemplateRow[]]>([
    ['the only orphan', orphan(101), []],
    ['an original without replicas', original, []],
    ['a previous image of a reopened original', replica(101, { state: 'PREVIOUS' }), [original]],
    ['the replica of a damaged original', replica(101), [{ ...original, integrity: 'DISK_MISSING' }]],
    ['an orphan beside an edited one', orphan(101), [orphan(102, { integrity: 'MODIFIED' })]],
    ['an orphan beside a legacy one', orphan(101), [orphan(102, { sourceGeneration: null })]],
    ['an orphan beside an offline one', orphan(101), [orphan(102, { node: 'dead' })]],
    [
      'an orphan beside one on an inactive storage',
      orphan(101),
      [orphan(102, { node: 'pve3', storageNames: 'nas' })],
    ],
    ['an orphan beside another build', orphan(101), [orphan(102, { buildId: 'b' })]],
    ['an orphan with a copy in another cluster', orphan(101), [orphan(102, { clusterId: 'edge' })]],
  ])('%s is a last copy', (_name, row, others) => {
    expect(assess(createDeleteRemedy('Delete', [row]), [row, ...others]).deletesLastCopies).toBe(true);
  });

  test.each<[string, TemplateRow, TemplateRow[]]>([
    ['one of two orphans', orphan(101), [orphan(102)]],
    ['the replica of an intact original', replica(101), [original]],
    ['a damaged original', { ...original, integrity: 'DISK_MISSING' }, []],
  ])('deleting %s loses nothing', (_name, row, others) => {
    const remedy = createDeleteRemedy('Delete', [row]);
    expect(assess(remedy, [row, ...others])).toEqual(remedy);
  });

  test('names the nodes of the copies that are out of reach, and keeps its own caution', () => {
    const remedy = { ...createDeleteRemedy('Delete', [orphan(101)]), caution: 'Own caution' };
    const assessed = assess(remedy, [orphan(101), orphan(102, { node: 'silent' })]);
    expect(assessed.deletesLastCopies).toBe(true);
    expect(assessed.caution).toMatch(/last copies.*silent.*Own caution/);
  });

  test('marks the deletion of an intact original that has replicas', () => {
    const remedy = createDeleteRemedy('Delete', [original]);
    expect(assess(remedy, [original, replica(101)])).toEqual({ ...remedy, displacesOriginal: true });
  });

  test.each([
    ['removeReplicas', 2],
    ['approveRemovals', 50],
  ] as const)('sees that %s covers all %i copies', (mutation, length) => {
    const vmids = Array.from({ length }, (_, index) => 101 + index);
    const remedy = createRemedy('Remove', mutationStep(mutation, { clusterId: 'lab', vmids }));
    expect(
      assess(
        remedy,
        vmids.map((vmid) => orphan(vmid)),
      ),
    ).toMatchObject({ deletesLastCopies: true });
  });
});
