import { expect, test } from 'vitest';
import { isImportedVmidReused } from '../../../src/inventory/lineage/legacy.ts';

const createdAt = new Date(1_000_000);
const replica = { isReplica: true, name: 'ubuntu-replica-pve2', createdAt };
const base = { isReplica: false, name: 'custom name', createdAt };

test.each([
  { scenario: 'an unchanged replica', row: replica, guest: { name: replica.name }, isReused: false },
  {
    scenario: 'a guest newer than the row',
    row: replica,
    guest: { name: replica.name, builtAt: 1_000_001 },
    isReused: true,
  },
  {
    scenario: 'a guest with a different name',
    row: replica,
    guest: { name: 'windows', builtAt: 900_000 },
    isReused: true,
  },
  {
    scenario: 'a renamed clone of the source',
    row: replica,
    guest: { name: 'ubuntu', builtAt: 800_000 },
    isReused: false,
  },
  {
    scenario: 'a class base with a different name',
    row: base,
    guest: { name: 'python', builtAt: 900_000 },
    isReused: false,
  },
  {
    scenario: 'a class base newer than the row',
    row: base,
    guest: { name: base.name, builtAt: 1_000_001 },
    isReused: true,
  },
])('isImportedVmidReused returns $isReused for $scenario', ({ row, guest, isReused }) => {
  expect(isImportedVmidReused(row, guest, 800_000)).toBe(isReused);
});
