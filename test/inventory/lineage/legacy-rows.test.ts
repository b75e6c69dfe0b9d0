import { expect, test } from 'vitest';
import { isImportedVmidReused } from '../../../src/inventory/lineage/legacy.ts';

const createdAt = new Date(1_000_000);
const replica = { isReplica: true, name: 'ubuntu-replica-pve2', createdAt };
const base = { isReplica: false, name: 'registered as people like', createdAt };

test.each([
  { so: 'as it was', row: replica, guest: { name: replica.name }, isAnother: false },
  { so: 'built later', row: replica, guest: { name: replica.name, builtAt: 1_000_001 }, isAnother: true },
  {
    so: 'called something else',
    row: replica,
    guest: { name: 'windows', builtAt: 900_000 },
    isAnother: true,
  },
  {
    so: 'renamed, a clone still',
    row: replica,
    guest: { name: 'ubuntu', builtAt: 800_000 },
    isAnother: false,
  },
  { so: 'a base of a free name', row: base, guest: { name: 'python', builtAt: 900_000 }, isAnother: false },
  { so: 'a base built later', row: base, guest: { name: base.name, builtAt: 1_000_001 }, isAnother: true },
])('$so', ({ row, guest, isAnother }) => {
  expect(isImportedVmidReused(row, guest, 800_000)).toBe(isAnother);
});
