import { assert, expect, test } from 'vitest';
import { findOptionBlocker } from '../../../../src/features/links/plan/options.ts';
import type { GuestKind } from '../../../../src/proxmox/guests/address.ts';
import { template } from '../../replication/plan/support/observed.ts';

function check(kind: GuestKind, config: Record<string, string>, version: string, granted = {}) {
  const { details, ...seen } = template({ vmid: 9000, node: 'pve1', kind, config });
  assert(details);
  const permissions = { '/': granted, '/vms': granted, '/mapping/pci/gpu': granted, '/storage/nas': granted };
  return findOptionBlocker(
    { ...seen, details },
    { clusterId: 'edge', version, permissions, removed: [], missingStorages: new Set(['gone']) },
  );
}

test.each([
  ['qemu', { args: '-x', hugepages: '2', startup: 'order=1' }, '9.2.11', /args.*hugepages.*startup/],
  ['qemu', { 'allow-ksm': '0' }, '8.4.21', /allow-ksm/],
  ['qemu', { hostpci0: 'mapping=gpu' }, '9.2.11', /Mapping\.Use.*hostpci0/],
  [
    'qemu',
    { hostpci0: 'mapping=gpu,romfile=vbios.bin' },
    '9.3.1',
    /Only root can set the romfile of hostpci0/,
  ],
  ['qemu', { cicustom: 'user=gone:snippets/a.yaml' }, '9.3.1', /no storage gone/],
  ['qemu', { cicustom: 'user=nas:snippets/a.yaml' }, '9.3.1', /AllocateSpace on \/storage\/nas/],
  ['lxc', { unprivileged: '1', features: 'keyctl=1,nesting=1' }, '8.4.21', /features \(keyctl=1\)/],
  ['lxc', { features: 'nesting=1' }, '8.4.21', /privileged container/],
  ['lxc', {}, '9.2.11', /Sys\.Modify.*unprivileged/],
] as const)(
  'a %s template with the options %j cannot be transferred to Proxmox VE %s',
  (kind, config, version, named) => {
    expect(check(kind, config, version)?.message).toMatch(named);
  },
);

test.each([
  ['qemu', { startup: 'order=1' }, '9.2.11', { 'Sys.Modify': true }],
  ['qemu', { 'allow-ksm': '0', rng0: '/dev/urandom' }, '10.0.1', {}],
  ['lxc', { unprivileged: '1', features: 'nesting=1' }, '9.2.11', {}],
  ['lxc', {}, '8.4.21', {}],
  ['qemu', { cicustom: 'user=gone:snippets/a.yaml,meta=nas:snippets/b.yaml' }, '9.2.11', {}],
  ['qemu', { cicustom: 'user=nas:snippets/a.yaml' }, '9.3.1', { 'Datastore.AllocateSpace': true }],
] as const)(
  'a %s template with the options %j can be transferred to Proxmox VE %s, given the privileges %j',
  (kind, config, version, granted) => {
    expect(check(kind, config, version, granted)).toBeUndefined();
  },
);
