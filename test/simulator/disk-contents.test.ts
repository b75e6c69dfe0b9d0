import { describe, expect, test } from 'vitest';
import { Lab, createCluster } from './support.ts';

async function createLab(storage: string): Promise<Lab> {
  const disks = [{ key: 'scsi0', storage, size: 1024 ** 3 }];
  const lab = new Lab(createCluster({ guests: [{ vmid: 100, node: 'pve1', running: true, disks }] }));
  await lab.control({ do: 'write-data', vmid: 100, image: 'week 1' });
  return lab;
}

const readImage = (lab: Lab, vmid: number) =>
  lab.simulator.state().clusters[0]?.volumes.find((volume) => volume.vmid === vmid)?.image;

describe("a VM's disk content", () => {
  test.each(['local', 'tank'])('on %s reaches a linked clone on another node', async (storage) => {
    const lab = await createLab(storage);
    await lab.run('POST', '/nodes/pve1/qemu/100/status/shutdown');
    await lab.run('POST', '/nodes/pve1/qemu/100/clone', { body: { newid: '101' } });
    await lab.control({ do: 'write-data', vmid: 100, image: 'week 2' });
    await lab.run('POST', '/nodes/pve1/qemu/101/migrate', { body: { target: 'pve2' } });
    await lab.run('POST', '/nodes/pve2/qemu/101/template');
    await lab.run('POST', '/nodes/pve2/qemu/101/clone', { body: { newid: '102' } });
    expect([100, 101, 102].map((vmid) => readImage(lab, vmid))).toEqual(['week 2', 'week 1', 'week 1']);
    expect(lab.guest(100)).toMatchObject({ running: false, template: false });
  });
});

describe('a guest that ignores a shutdown request', () => {
  test('keeps running, and the task times out', async () => {
    const lab = await createLab('local');
    await lab.fault({ kind: 'ignores-shutdown', vmid: 100 });
    const { exit } = await lab.run('POST', '/nodes/pve1/qemu/100/status/shutdown');
    expect(exit).toBe('VM quit/powerdown failed - got timeout');
    expect(lab.guest(100)?.running).toBe(true);
  });
});
