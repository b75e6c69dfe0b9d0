/** Proxmox appends a CD drive to the boot order when its ISO is ejected. That is not an edit of the copy. */
import { expect, test } from 'vitest';
import { labToEdge, openScenario } from '../../support/environment/scenario.ts';

const iso = 'local:iso/drivers.iso,media=cdrom';

async function openWithDriverDisc(world: string, config: Record<string, string> = {}) {
  const lab = await openScenario(world, world === 'link' ? { links: [labToEdge] } : {});
  const volume = { storage: 'local', node: 'pve1', name: 'iso/drivers.iso', size: '600M' };
  await lab.apply({ do: 'add-volume', cluster: 'lab', volume: { ...volume, format: 'iso', content: 'iso' } });
  await lab.set(9000, { boot: 'order=scsi0', ide0: iso, ide1: iso, ...config });
  return lab;
}

test('a link copy and its replica keep the boot order, and recover if they were made without it', async () => {
  const lab = await openWithDriverDisc('link');
  const observe = async () => {
    await lab.run();
    await lab.run();
    const served = [await lab.resolve('debian-1.0.0', 'edge1'), await lab.resolve('debian-1.0.0', 'edge2')];
    return {
      served,
      copies: lab.guests('edge').map(({ vmid, name, config }) => [vmid, name, config['smbios1']]),
    };
  };
  const setBoot = async (boot: string) => {
    for (const { vmid } of lab.guests('edge')) await lab.set(vmid, { boot }, 'edge');
  };
  const intact = await observe();
  expect(lab.guests('edge').map(({ config }) => config['boot'])).toEqual(['order=scsi0', 'order=scsi0']);
  expect(intact.served).not.toContain(null);

  await setBoot('order=ide0;scsi0');
  expect((await observe()).served).toEqual([null, null]);
  expect(lab.guests('edge').filter(({ name }) => name?.startsWith('modified-'))).toHaveLength(2);

  // The copies are now as Template Hub 0.3.0 left them: marked, renamed, and with appended drives.
  await setBoot('order=scsi0;ide1;ide0');
  expect(await observe()).toEqual(intact);

  await lab.set(9000, { agent: '1' });
  expect(await observe()).toEqual(intact);
  expect(lab.guests('edge').map(({ config }) => config['agent'])).toEqual(['1', '1']);
});

test('a replica is served if its boot order cannot be set again', async () => {
  const lab = await openWithDriverDisc('class-privileges', { bootdisk: 'scsi0' });
  expect(await lab.run()).toMatchObject({ code: 0 });
  await lab.hub('scan');
  const replica = lab.guests().find(({ node }) => node === 'pve2');
  expect(replica?.config).toMatchObject({ bootdisk: 'scsi0', ide0: 'none,media=cdrom' });
  expect(await lab.resolve('debian-12', 'pve2')).toBe(replica?.vmid);
});

test('the guests of a class keep the boot order', async () => {
  const lab = await openWithDriverDisc('class-privileges');
  await lab.hub('scan');
  await lab.hub('class', 'create', 'Rust', '--cluster', 'lab', '--source', '9000', '--students', '2');
  expect(await lab.hub('class', 'deploy', '1')).toMatchObject({ code: 0 });
  expect(lab.guests().map(({ config }) => config['ide0'])).toContain('none,media=cdrom');
  expect(new Set(lab.guests().map(({ config }) => config['boot']))).toEqual(new Set(['order=scsi0']));
});
