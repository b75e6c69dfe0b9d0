/** Edits of an original's settings, with the standard role and with one that cannot change hardware. */
import { expect, test } from 'vitest';
import { roles } from '../../../src/proxmox/privileges.ts';
import { listProblems, openCurrent, paste, type Lab } from '../../app/proxmox-upgrade/support.ts';

const vmEdits = {
  memory: '4096',
  balloon: '1024',
  'allow-ksm': '0',
  cores: '2',
  cpu: 'host',
  machine: 'q35',
  scsihw: 'virtio-scsi-single',
  serial0: 'socket',
  vga: 'serial0',
  rng0: 'source=/dev/urandom',
  usb0: 'spice',
  migrate_downtime: '1',
};
const containerEdits = {
  memory: '2048',
  swap: '0',
  cores: '2',
  features: 'nesting=1',
  startup: 'order=2',
  ostype: 'ubuntu',
};

const container = {
  vmid: 8000,
  type: 'lxc' as const,
  name: 'alpine',
  node: 'pve1',
  template: true,
  disks: [{ key: 'rootfs', storage: 'local-lvm', size: '1G' }],
  config: { unprivileged: '1', net0: 'name=eth0,bridge=vmbr0,hwaddr=BC:24:11:00:00:09,type=veth' },
};

function findReplica(lab: Lab, type = 'qemu') {
  return lab.guests().find((guest) => guest.node === 'pve2' && guest.type === type);
}

test.for([
  { type: 'qemu', original: 9000, edits: vmEdits },
  { type: 'lxc', original: container.vmid, edits: containerEdits },
])(
  'the standard role adds and removes the settings of a $type in place',
  async ({ type, original, edits }) => {
    const lab = await openCurrent('one-template');
    if (type === 'lxc') await lab.apply({ do: 'add-guest', guest: container });
    await lab.run();
    const vmid = findReplica(lab, type)?.vmid;

    await lab.set(original, { ...edits });
    expect(await lab.run()).toMatchObject({ code: 0 });
    expect(findReplica(lab, type)).toMatchObject({ vmid, config: edits });

    await lab.set(original, Object.fromEntries(Object.keys(edits).map((key) => [key, null])));
    expect(await lab.run()).toMatchObject({ code: 0 });
    expect(findReplica(lab, type)?.vmid).toBe(vmid);
    expect(Object.keys(findReplica(lab, type)?.config ?? {}).filter((key) => key in edits)).toEqual([]);
    expect(await listProblems(lab)).toEqual([]);
  },
);

test('a replica keeps its UUID when it gets other SMBIOS values', async () => {
  const lab = await openCurrent('one-template');
  await lab.run();
  const before = findReplica(lab);
  const uuid = lab.guests().find(({ vmid }) => vmid === 9000)?.config['smbios1'];
  for (const values of [',serial=YQ==,base64=1', '']) {
    await lab.set(9000, { smbios1: `${uuid}${values}` });
    await lab.run();
    expect(findReplica(lab)).toMatchObject({
      vmid: before?.vmid,
      config: { smbios1: `${before?.config['smbios1']}${values}` },
    });
  }
  expect(await listProblems(lab)).toEqual([]);
});

test("a role without the hardware privileges makes new copies, until the grant in the doctor's note", async () => {
  const privileges = roles.TemplateHub.filter((name) => !/CPU|HWType|Memory/.test(name));
  const lab = await openCurrent('one-template', { privileges });
  await lab.run();
  const first = findReplica(lab)?.vmid;
  await lab.set(9000, { memory: '4096' });
  await lab.run();
  const second = findReplica(lab);
  expect(second?.vmid).not.toBe(first);
  expect(second?.config).toMatchObject({ memory: '4096' });
  expect(await listProblems(lab)).toEqual([]);

  const note = 'VM.Config.CPU, VM.Config.HWType, VM.Config.Memory missing';
  const doctor = await lab.hub('doctor');
  expect(doctor).toMatchObject({ code: 0, stdout: expect.stringContaining(note) });
  expect(await lab.hubJson('doctor')).toMatchObject([
    {
      checks: expect.arrayContaining([
        expect.objectContaining({ level: 'ok', message: expect.stringContaining(note) }),
      ]),
    },
  ]);
  await paste(lab, doctor.stdout);
  expect((await lab.hub('doctor')).stdout).not.toContain(note);
  await lab.set(9000, { memory: '8192' });
  await lab.run();
  expect(findReplica(lab)).toMatchObject({ vmid: second?.vmid, config: { memory: '8192' } });
});

test("a container's replica gains and loses a second network device in place", async () => {
  const lab = await openCurrent('one-template');
  await lab.apply({ do: 'add-guest', guest: container });
  await lab.run();
  const vmid = findReplica(lab, 'lxc')?.vmid;
  for (const net1 of ['name=eth1,bridge=vmbr0,hwaddr=BC:24:11:00:00:0A,type=veth', null]) {
    await lab.set(container.vmid, { net1 });
    await lab.run();
    expect(await lab.resolve(container.name, 'pve2')).toBe(vmid);
    expect(findReplica(lab, 'lxc')?.config['net1']?.includes('eth1') ?? false).toBe(net1 !== null);
  }
  expect(await listProblems(lab)).toEqual([]);
});
