import { expect, test } from 'vitest';
import { createStorageMap, planBootIsos } from '../../src/guests/index.ts';
import { parseDisks } from '../../src/proxmox/guests/disks.ts';
import { parseHostRequirements } from '../../src/proxmox/guests/host-requirements.ts';

const volume = 'local:iso/talos.iso';

/** @param sizes - The size of the ISO on each node whose storage could be listed. The configuration says 100. */
function plan(changes: Record<string, string>, sizes: Record<string, number>, active = true) {
  const options = {
    scsi0: 'data:base-1-disk-0',
    net0: 'virtio',
    ide2: `${volume},media=cdrom,size=100`,
    ...changes,
  };
  const facts = {
    isos: new Map(Object.entries(sizes).map(([node, size]) => [`${node}/local`, [{ volume, size }]])),
  };
  const { insert, warnings } = planBootIsos({
    template: 'talos',
    guest: { needs: parseHostRequirements('qemu', options), disks: parseDisks(options) },
    origin: { node: 'pve1', facts },
    node: 'pve2',
    facts,
    detach: ['ide2'],
    storages: createStorageMap([
      { node: 'pve2', name: 'local', type: 'dir', shared: false, content: ['iso'], active },
    ]),
  });
  return { size: insert?.[0]?.size, warns: warnings.length > 0 };
}

test.each<[Record<string, string>, boolean, boolean]>([
  [{ boot: 'order=ide2;scsi0' }, true, true],
  [{ boot: 'order=scsi0;ide2' }, true, false],
  [{ boot: 'order=scsi5;ide2' }, true, true],
  [{ boot: 'order=scsi0' }, false, false],
  [{ boot: 'dc', bootdisk: 'scsi0' }, true, true],
  [{ boot: 'nd' }, true, false],
  [{ boot: 'c', bootdisk: 'scsi0' }, false, false],
  [{ bootdisk: 'scsi0' }, true, false],
  [{}, true, true],
])('with %o, the ISO is inserted: %s, and missed: %s', (options, isInserted, warns) => {
  expect(plan(options, { pve2: 100 })).toEqual({ size: isInserted ? 100 : undefined, warns: false });
  expect(plan(options, { pve2: 101 })).toEqual({ warns });
});

test("the size of the original's file counts, if it was replaced after its insertion", () => {
  expect(plan({}, { pve1: 200, pve2: 200 }).size).toBe(200);
  expect(plan({}, { pve1: 200, pve2: 100 })).toEqual({ warns: true });
});

test('a storage that could not be listed is left to the step, unless it is inactive', () => {
  expect(plan({}, {})).toEqual({ size: 100, warns: false });
  expect(plan({}, {}, false)).toEqual({ warns: true });
});
