import { expect, test } from 'vitest';
import { findReplacingVmid } from '../../../../src/features/doctor/checks/access.ts';
import { readProfile, type TemplateProfile } from '../../../../src/inventory/lineage/profile.ts';
import type { FamilyLookup } from '../../../../src/inventory/lineage/successors.ts';

const former = readProfile({ vmid: 500, name: 'web-1', pool: 'students' });
const findFamily: FamilyLookup = ({ name }) =>
  name.startsWith('web-') ? { family: 'web', version: name, hasRetention: false } : undefined;

test.each<[string, Partial<TemplateProfile>[], number | undefined]>([
  ['its rebuild, even in another pool', [{ pool: 'staff' }, { vmid: 501 }], 500],
  ["a namesake in its pool, before a tenant's", [{ vmid: 501 }, { vmid: 502, pool: 'tenant' }], 501],
  [
    "its family's newest version",
    [
      { vmid: 503, name: 'web-3', discoveredAt: 1 },
      { vmid: 502, name: 'web-2' },
    ],
    503,
  ],
  ['no unrelated template', [{ name: 'rocky' }, { vmid: 501, kind: 'lxc' }], undefined],
])('a previous image is compared with %s', (_title, changes, expected) => {
  const originals = changes.map((change) => ({ ...former, ...change }));
  expect(findReplacingVmid(former, originals, findFamily)).toBe(expected);
});
