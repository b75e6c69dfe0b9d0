import { expect, test } from 'vitest';
import { hasNewDisk } from '../../src/inventory/new-disks.ts';
import type { TemplateDetails } from '../../src/inventory/observation.ts';
import type { TemplateRow } from '../../src/inventory/template-rows.ts';
import { template } from '../features/replication/plan/support/observed.ts';
import { templateRow } from './support/template-row.ts';

const { node, details } = template({ vmid: 100, node: 'pve1' });
const recorded = { diskCreatedAt: new Date(1000) };

test.each<[string, Partial<TemplateRow>, Partial<TemplateDetails>, boolean]>([
  ['another creation time', recorded, { diskCreatedAt: 2000 }, true],
  ['the same creation time', recorded, { diskCreatedAt: 1000 }, false],
  ['a time that was not recorded before', {}, { diskCreatedAt: 2000 }, false],
  ['a time that could not be read', recorded, {}, false],
  ['a migration', { ...recorded, node: 'pve2' }, { diskCreatedAt: 2000 }, false],
  [
    'another node without a machine ID',
    { ...recorded, node: 'pve2' },
    { diskCreatedAt: 2000, machineId: undefined },
    true,
  ],
  ["a replica's new disk", { ...recorded, sourceVmid: 9000 }, { diskCreatedAt: 2000 }, false],
  ['a volume that returns without a time', { integrity: 'DISK_MISSING' }, { missingDisks: [] }, true],
  [
    'a volume that returns with its time',
    { ...recorded, integrity: 'DISK_MISSING' },
    { missingDisks: [], diskCreatedAt: 1000 },
    false,
  ],
  ['one of several disks that is attached again', { diskBytes: 1n, generation: 'earlier' }, {}, true],
  ['an EFI disk whose size was rewritten', { diskBytes: 1n, generation: details?.generation }, {}, false],
])('%s', (_name, columns, change, expected) => {
  const row = templateRow({ diskBytes: BigInt(details?.diskBytes ?? 0), ...columns });
  expect(hasNewDisk({ node, details: details && { ...details, ...change } }, row)).toBe(expected);
});
