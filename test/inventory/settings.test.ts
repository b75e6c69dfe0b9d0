import { expect, test } from 'vitest';
import {
  diffSettings,
  mapBridges,
  readEarlierBootOrders,
  readSettings,
  withBridges,
  writeBaselineNote,
} from '../../src/inventory/settings.ts';

test.for([
  ['net0', 'virtio,bridge=vmbr0,tag=3', 'virtio=BC:24:11:00:00:02,tag=3,bridge=vmbr0'],
  ['scsi0', 'a:9/base-9-disk-0.qcow2,ssd=1,size=1M', 'b:base-1-disk-1,format=raw,size=4M,ssd=1'],
  ['ide2', 'local:iso/a.iso,media=cdrom,size=1G', 'none,media=cdrom'],
  ['smbios1', 'uuid=1,serial=a', 'serial=a,uuid=2'],
] as const)(
  'the settings comparison ignores the changes that copying makes to %s',
  ([key, original, copy]) => {
    expect(diffSettings(readSettings({ [key]: original }), readSettings({ [key]: copy }))).toEqual([]);
  },
);

test('the settings comparison applies the bridge mapping to network interfaces', () => {
  const options = { net0: 'virtio=BC:24:11:00:00:02,bridge=vmbr0' };
  const original = readSettings(options);
  const copy = readSettings(mapBridges(options, 'vmbr0:edge,vmbr1:other'));
  expect(diffSettings(copy, original)).toEqual(['net0']);
  expect(copy).toEqual(withBridges(original, [{ key: 'net0', bridge: 'edge' }]));
});

test.for([
  [{ boot: 'order=scsi0;ide2;ide0' }, []],
  [{ boot: 'order=scsi0;ide2;ide1;ide0' }, []],
  [{ boot: 'order=scsi0' }, ['boot']],
  [{ boot: 'order=scsi0;ide0;ide2' }, ['boot']],
  [{ boot: 'order=ide0;scsi0;ide2' }, ['boot']],
  [{ boot: 'order=scsi0;ide2;net0' }, ['boot']],
  [{ boot: 'order=scsi0;ide2;ide0', ide0: 'local:iso/a.iso,media=cdrom' }, ['boot']],
  [{ boot: 'order=scsi0;ide2;ide0', description: '' }, ['boot']],
] as const)(
  'only appended empty drives are ignored in the boot order of a copy with %o',
  ([change, keys]) => {
    const empty = 'none,media=cdrom';
    const options = {
      boot: 'order=scsi0;ide2',
      scsi0: 'a:b',
      net0: 'virtio',
      ide0: empty,
      ide1: empty,
      ide2: empty,
    };
    const original = readSettings(options);
    const copy = readSettings({ ...options, description: writeBaselineNote('', original), ...change });
    expect(diffSettings(copy, original)).toEqual(keys);
  },
);

test.for([
  ['order=scsi0;ide0;ide1', ['order=scsi0;ide0', 'order=scsi0']],
  ['order=ide0;scsi0', undefined],
  ['order=scsi0;ide2', undefined],
] as const)('before ISOs were ejected, %s may have been %o', ([boot, earlier]) => {
  const drives = {
    scsi0: 'a:b',
    ide0: 'none,media=cdrom',
    ide1: 'none,media=cdrom',
    ide2: 'a:iso/a.iso,media=cdrom',
  };
  expect(readEarlierBootOrders({ ...drives, boot })).toEqual(
    earlier?.map((order) => readSettings({ boot: order })['boot']),
  );
});
