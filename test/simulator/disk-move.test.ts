import { describe, expect, it } from 'vitest';
import { moveDisks, removeStorage } from '../support/storage-maintenance.ts';
import { createCluster, Lab } from './support.ts';

const [vm, container] = ['/nodes/pve1/qemu/600', '/nodes/pve1/lxc/610'];

function createLab(): Lab {
  const storage = { content: ['images', 'rootdir'], bandwidth: 10 * 1024 ** 2 };
  const disk = { storage: 'old', size: '4G', data: '1G', image: 'golden' };
  return new Lab(
    createCluster({
      version: '9.2.11',
      storages: [
        { id: 'old', type: 'dir', ...storage },
        { id: 'thin', type: 'lvmthin', ...storage },
        { id: 'thick', type: 'lvm', ...storage },
        { id: 'zfs', type: 'zfspool', ...storage },
      ],
      guests: [
        { vmid: 600, node: 'pve1', template: true, disks: [{ key: 'scsi0', ...disk }] },
        { vmid: 610, type: 'lxc', node: 'pve1', template: true, disks: [{ key: 'rootfs', ...disk }] },
      ],
    }),
  );
}

describe('moving a disk', () => {
  it.each([
    { vmid: 600, key: 'scsi0', storage: 'thin', name: 'base-600-disk-0' },
    { vmid: 600, key: 'scsi0', storage: 'thick', name: 'vm-600-disk-0' },
    { vmid: 600, key: 'scsi0', storage: 'zfs', name: 'base-600-disk-0' },
    { vmid: 610, key: 'rootfs', storage: 'thin', name: 'base-610-disk-0' },
    { vmid: 610, key: 'rootfs', storage: 'zfs', name: 'basevol-610-disk-0' },
  ])('gives $storage:$name with the same content', async ({ vmid, key, storage, name }) => {
    const lab = createLab();
    const before = lab.guest(vmid)?.config;
    await moveDisks(lab, { vmid, storage, deleteSource: true });
    expect(lab.guest(vmid)?.config).toEqual({ ...before, [key]: `${storage}:${name},size=4G` });
    const volumes = lab.simulator.state().clusters[0]?.volumes.filter((volume) => volume.vmid === vmid);
    expect(volumes).toMatchObject([{ volid: `${storage}:${name}`, image: 'golden' }]);
  });

  it.each([
    { vmid: 600, disk: 'scsi0', storage: 'thin', size: '8M' },
    { vmid: 600, disk: 'scsi0', storage: 'zfs', size: '5M' },
    { vmid: 610, disk: 'rootfs', storage: 'thin', size: '4100K' },
  ])('records $size for a $disk of 4100K on $storage', async ({ vmid, disk, storage, size }) => {
    const lab = createLab();
    await lab.control({ do: 'resize-disk', vmid, disk, size: '4100K' });
    await moveDisks(lab, { vmid, storage });
    expect(lab.guest(vmid)?.config[disk]).toContain(`size=${size}`);
  });

  it('fails for a container template on a storage without base volumes', async () => {
    await expect(moveDisks(createLab(), { vmid: 610, storage: 'thick' })).rejects.toThrow('base images');
  });

  it('blocks clones of a VM without showing a lock', async () => {
    const lab = createLab();
    const before = lab.guest(600)?.config;
    const move = await lab.call('POST', `${vm}/move_disk`, { body: { disk: 'scsi0', storage: 'thin' } });
    const clone = await lab.run('POST', `${vm}/clone`, { body: { newid: '601' } });
    expect(clone.exit).toContain(`can't lock file`);
    expect(lab.guest(600)?.config).toEqual(before);
    await lab.finish(String(move.data));
    expect(lab.guest(600)?.config['unused0']).toBe('old:600/base-600-disk-0.qcow2');
  });

  it('locks a container until the move ends', async () => {
    const lab = createLab();
    const move = await lab.call('POST', `${container}/move_volume`, {
      body: { volume: 'rootfs', storage: 'thin' },
    });
    expect(lab.guest(610)?.lock).toBe('disk');
    await lab.finish(String(move.data));
    expect(lab.guest(610)?.lock).toBeUndefined();
  });

  it.each([600, 610])('changes nothing if the copy of guest %i fails', async (vmid) => {
    const lab = createLab();
    const before = [lab.guest(vmid), lab.volumes()];
    await lab.fault({ kind: 'copy-fails' });
    await expect(moveDisks(lab, { vmid, storage: 'thin', deleteSource: true })).rejects.toThrow('failed');
    expect([lab.guest(vmid), lab.volumes()]).toEqual(before);
  });
});

describe('removing a storage', () => {
  it('leaves the volume of a VM that is then destroyed', async () => {
    const lab = createLab();
    await lab.call('DELETE', '/storage/old');
    expect((await lab.run('DELETE', vm)).exit).toBe('WARNINGS: 2');
    expect(lab.volumes()).toContain('pve1 old:600/base-600-disk-0.qcow2');
  });

  it('leaves a moved container without its root disk if it is destroyed with an unused volume there', async () => {
    const lab = createLab();
    await moveDisks(lab, { vmid: 610, storage: 'thin' });
    await removeStorage(lab, { storage: 'old' });
    expect((await lab.run('DELETE', container)).exit).toBe(`storage 'old' does not exist`);
    expect(lab.volumes()).not.toContain('pve1 thin:base-610-disk-0');
  });

  it('keeps a container from being destroyed until the storage is added again', async () => {
    const lab = createLab();
    const addAgain = await removeStorage(lab, { storage: 'old' });
    expect((await lab.run('DELETE', container)).exit).toBe(`storage 'old' does not exist`);
    await addAgain();
    expect((await lab.run('DELETE', container)).exit).toBe('OK');
    expect(lab.volumes()).toEqual(['pve1 old:600/base-600-disk-0.qcow2']);
  });
});
