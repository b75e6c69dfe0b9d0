import { expect, test } from 'vitest';
import { validatePolicy } from '../../../../src/features/placements/policy/validation.ts';
import { chooseRecoveryRoute } from '../../../../src/features/replication/plan/recovery-differences.ts';
import { readProfile, type TemplateProfile } from '../../../../src/inventory/lineage/profile.ts';
import { gibibyte, storage } from './support/observed.ts';

const storages = [
  ...['pve2/a', 'pve2/b', 'pve1/a', 'pve1/b', 'pve1/fast', 'pve1/replicas', 'pve1/denied'].map((where) =>
    storage(where),
  ),
  storage('pve1/full', { available: 0 }),
  storage('pve1/off', { active: false }),
];
const disks = ['a', 'b'].map((name, index) => ({
  drive: `scsi${index}`,
  storage: storage(`pve2/${name}`),
  format: 'raw' as const,
  size: gibibyte,
}));

test.each<[string, Partial<TemplateProfile>, string[]]>([
  ['one storage', { storages: ['fast'] }, ['fast']],
  ["the copy's two storages", { storages: ['a', 'b'] }, ['a', 'b']],
  ['two other storages', { storages: ['a', 'fast'] }, ['replicas']],
  ['a full storage', { storages: ['full'] }, ['replicas']],
  ['an inactive storage', { storages: ['off'] }, ['replicas']],
  ['a storage that the account may not use', { storages: ['denied'] }, ['replicas']],
  ['an unrecorded storage', {}, ['replicas']],
  ['an estimated storage', { storages: ['fast'], isEstimate: true }, ['replicas']],
])('chooses the storage for an original that had %s', (_title, change, expected) => {
  const original = { ...readProfile({ vmid: 500, name: 'noble' }), ...change };
  const result = chooseRecoveryRoute(
    { source: { kind: 'qemu', node: 'pve2', disks, cds: [] }, target: 'pve1', original },
    {
      storages,
      policy: validatePolicy({ storage: { pve1: 'replicas' } }),
      permissions: { '/storage/denied': {} },
    },
  );
  expect(result).toMatchObject({ storages: expected });
});
