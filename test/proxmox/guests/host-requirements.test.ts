import { describe, expect, it } from 'vitest';
import { parseHostRequirements } from '../../../src/proxmox/guests/host-requirements.ts';

const local = { rootOnly: false, local: true };
const rootOnly = { rootOnly: true, local: true };
const mapped = (mapping: string) => ({ rootOnly: false, local: false, mapping });

describe('parseHostRequirements', () => {
  it.each([
    ['usb0', 'host=046d:c52b,usb3=1', rootOnly],
    ['usb0', 'mapping=key', mapped('usb/key')],
    ['usb0', 'SPICE', undefined],
    ['hostpci0', '0000:01:00', rootOnly],
    ['hostpci0', 'mapping=gpu,pcie=1', mapped('pci/gpu')],
    ['virtiofs0', 'share,cache=auto', mapped('dir/share')],
    ['virtiofs0', 'cache=auto', undefined],
    ['rng0', 'source=/dev/hwrng', mapped('hwrng')],
    ['rng0', '/dev/hwrng', mapped('hwrng')],
    ['rng0', 'source=/dev/urandom', undefined],
    ['serial0', '/dev/ttyS0', local],
    ['serial0', 'socket', undefined],
    ['parallel0', '/dev/parport0', local],
    ['ivshmem', 'size=32', local],
    ['memory', '2048', undefined],
  ])(
    'determines whether the option %s with the value "%s" requires a host device',
    (key, value, expected) => {
      const devices = expected ? [{ key, ...expected }] : [];
      expect(parseHostRequirements('qemu', { [key]: value })).toEqual({
        devices,
        networkDevices: [],
        files: [],
      });
      expect(parseHostRequirements('lxc', { [key]: value }).devices).toEqual([]);
    },
  );
});

it('parseHostRequirements lists the bridges and snippet files that a VM or container needs', () => {
  const options = {
    net1: 'name=eth1,hwaddr=BC:24:11:00:00:01',
    net0: 'virtio=BC:24:11:00:00:02,bridge=vmbr1',
    network: 'bridge=vmbr9',
    hookscript: 'local:snippets/hook.pl',
    cicustom: 'user=nas:snippets/user.yaml,meta=/etc/meta.yaml',
    description: 'nas:snippets/none.yaml',
  };
  for (const kind of ['qemu', 'lxc'] as const)
    expect(parseHostRequirements(kind, options)).toEqual({
      devices: [],
      networkDevices: [{ key: 'net0', bridge: 'vmbr1' }],
      files: [
        { key: 'cicustom', volume: 'nas:snippets/user.yaml', storage: 'nas' },
        { key: 'hookscript', volume: 'local:snippets/hook.pl', storage: 'local' },
      ],
    });
});

it('counts the CPUs only of a VM, because a container starts with those that its node has', () => {
  expect(parseHostRequirements('qemu', { cores: '4', sockets: '2' }).cpus).toBe(8);
  expect(parseHostRequirements('lxc', { cores: '4' }).cpus).toBeUndefined();
});
