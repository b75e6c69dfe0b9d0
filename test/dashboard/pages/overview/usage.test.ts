import { expect, test } from 'vitest';
import { listFillingStorages } from '../../../../src/dashboard/pages/overview/usage.ts';

const sizes = { totalBytes: 100, availableBytes: 20, reserveBytes: 10, templateBytes: 30 };
const local = { ...sizes, type: 'lvm', shared: false, active: true, holdsDisks: true };

test('there is one bar per node and filling disk storage, and one per shared one', () => {
  const storages = ['pve1', 'pve2'].flatMap((node) => [
    { ...local, node, name: 'lvm' },
    { ...local, node, name: 'ceph', shared: true },
    { ...local, node, name: 'iso', holdsDisks: false },
    { ...local, node, name: 'roomy', availableBytes: 25 },
    { ...local, node, name: 'usb', active: false },
  ]);
  expect(listFillingStorages(storages)).toEqual(
    ['pve1 · lvm', 'pve2 · lvm', 'Shared · ceph'].map((label) => ({
      label,
      total: 100,
      free: 20,
      reserve: 10,
      templates: 30,
    })),
  );
});

test.each([null, 81])(
  "the templates' share of 80 used bytes is unknown if %s are provisioned",
  (templateBytes) => {
    const [bar] = listFillingStorages([{ ...local, node: 'pve1', name: 'lvm', templateBytes }]);
    expect(bar).toMatchObject({ free: 20, templates: undefined });
  },
);

test.each(['lvmthin', 'zfspool', 'dir', 'nfs', 'rbd', 'unknown'])(
  "the templates' share is unknown on %s storage, even if their nominal size fits into the used space",
  (type) => {
    const [bar] = listFillingStorages([{ ...local, node: 'pve1', name: 'data', type }]);
    expect(bar).toMatchObject({ free: 20, templates: undefined });
  },
);
