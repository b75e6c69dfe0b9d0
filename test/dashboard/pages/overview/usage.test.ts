import { expect, test } from 'vitest';
import { listDiskStorages } from '../../../../src/dashboard/pages/overview/usage.ts';

const sizes = { totalBytes: 100, availableBytes: 60, reserveBytes: 10, templateBytes: 30 };
const local = { ...sizes, type: 'lvm', shared: false, active: true, holdsDisks: true };

test('there is one bar per node and disk storage, and one per shared storage', () => {
  const storages = ['pve1', 'pve2'].flatMap((node) => [
    { ...local, node, name: 'lvm' },
    { ...local, node, name: 'ceph', shared: true },
    { ...local, node, name: 'iso', holdsDisks: false },
    { ...local, node, name: 'usb', active: false },
  ]);
  expect(listDiskStorages(storages)).toEqual(
    ['pve1 · lvm', 'pve2 · lvm', 'Shared · ceph'].map((label) => ({
      label,
      total: 100,
      free: 60,
      reserve: 10,
      templates: 30,
    })),
  );
});

test.each([null, 41])(
  "the templates' share of 40 used bytes is unknown if %s are provisioned",
  (templateBytes) => {
    const [bar] = listDiskStorages([{ ...local, node: 'pve1', name: 'lvm', templateBytes }]);
    expect(bar).toMatchObject({ free: 60, templates: undefined });
  },
);

test.each(['lvmthin', 'zfspool', 'dir', 'nfs', 'rbd', 'unknown'])(
  "the templates' share is unknown on %s storage, even if their nominal size fits into the used space",
  (type) => {
    const [bar] = listDiskStorages([{ ...local, node: 'pve1', name: 'data', type }]);
    expect(bar).toMatchObject({ free: 60, templates: undefined });
  },
);
