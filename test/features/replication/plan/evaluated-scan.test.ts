import { expect, test } from 'vitest';
import { planReplication } from '../../../../src/features/replication/plan/planner.ts';
import { cluster, input, row, template } from './support/observed.ts';

test('a template that is merely absent from a scan stays, and one that is gone does not', () => {
  const rows = [row(201), row(202, { state: 'MISSING' }), row(203), row(204, { state: 'ORPHANED' })];
  const { originals } = input({ ...cluster(), gone: [203] }, { rows });
  expect(originals.map(({ vmid, observed }) => [vmid, observed])).toEqual([
    [201, undefined],
    [204, undefined],
  ]);
});

test('the evaluation sees a rebuild that no scan has recorded, and the stored rows stay as they are', () => {
  const before = template({ vmid: 100, node: 'pve1' });
  const replica = template({ vmid: 200, node: 'pve2', marker: { generation: before.details?.generation } });
  const { rows, originals } = input(cluster(before, replica));
  expect(originals[0]?.placements.map(({ status }) => status)).toEqual(['PRESENT', 'PRESENT', 'MISSING']);

  const stored = structuredClone(rows);
  const config = { scsi0: 'local:100/base-100-disk-0.raw,size=10G', smbios1: 'uuid=other' };
  const rebuilt = input(
    { ...cluster(template({ vmid: 100, node: 'pve1', config }), replica), at: 1 },
    { rows },
  );
  expect(rebuilt.originals[0]?.placements.map(({ status }) => status)).toEqual([
    'PRESENT',
    'OUTDATED',
    'MISSING',
  ]);
  expect(rows).toEqual(stored);
});

test.each([
  ['deleted', [], [100]],
  [
    'rebuilt',
    [template({ vmid: 100, node: 'pve1', config: { scsi0: 'local:100/base-100-disk-0.raw,size=2G' } })],
    [],
  ],
])('a scan plans nothing if a later one has recorded that its original was %s', (_name, successors, gone) => {
  const original = template({ vmid: 100, node: 'pve1' });
  const replica = template({ vmid: 200, node: 'pve2', marker: { generation: original.details?.generation } });
  const later = input(
    { ...cluster(...successors, replica), gone, at: 2 },
    { rows: input(cluster(original, replica)).rows },
  );
  const rows = later.rows.map((stored) =>
    stored.state === 'MISSING' ? stored : { ...stored, lastVerifiedAt: new Date(2) },
  );
  const plan = planReplication(
    input({ ...cluster(original, replica), at: 1 }, { rows, policy: { orphans: 'remove' } }),
  );
  expect(plan).toMatchObject({ steps: [], removals: [], laterRemovals: [] });
});
