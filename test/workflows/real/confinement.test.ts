import { expect, test, vi } from 'vitest';
import { z } from 'zod';
import { buildPath, type Call } from '../../../src/proxmox/http/call.ts';
import { FakeCluster } from '../../inventory/support/fake-cluster.ts';
import { confineClient } from './confinement.ts';

function listWrites(vmid: number): Omit<Call<unknown>, 'schema'>[] {
  const volumes = [
    `local-lvm:vm-${vmid}-disk-0`,
    `zfs:basevol-705-disk-0/subvol-${vmid}-disk-0`,
    `local:${vmid}/base-${vmid}-disk-0.qcow2`,
    `local:backup/vzdump-lxc-${vmid}-2027_01_01-00_00_00.tar`,
  ];
  return [
    { method: 'DELETE', path: `/nodes/pve1/lxc/${vmid}` },
    { method: 'PUT', path: `/nodes/pve1/qemu/${vmid}/config` },
    { method: 'POST', path: `/nodes/pve1/qemu/${vmid}/clone`, parameters: { newid: 705 } },
    { method: 'POST', path: '/nodes/pve1/qemu/705/clone', parameters: { newid: vmid } },
    { method: 'POST', path: '/nodes/pve1/vzdump', parameters: { vmid } },
    { method: 'PUT', path: '/pools/templates', parameters: { vms: `705,${vmid}` } },
    { method: 'PUT', path: '/access/acl', parameters: { path: `/vms/${vmid}` } },
    { method: 'DELETE', path: buildPath('nodes', 'pve1', 'tasks', `UPID:pve1:1:2:3:qmclone:${vmid}:a@pve:`) },
    ...volumes.map((volume) => ({
      method: 'DELETE' as const,
      path: buildPath('nodes', 'pve1', 'storage', 'local', 'content', volume),
    })),
  ];
}

function createClient() {
  const call = vi.fn().mockResolvedValue('sent');
  return { call, client: confineClient({ ...new FakeCluster().client, call }, { first: 700, last: 719 }) };
}

const schema = z.unknown();

test.each([699, 720, 7000])('sends only reads for guest %i, which is outside the range', async (vmid) => {
  const { call, client } = createClient();
  for (const write of listWrites(vmid))
    await expect(client.call({ ...write, schema }), write.path).rejects.toMatchObject({ code: 'FORBIDDEN' });
  expect(call).not.toHaveBeenCalled();
  expect(await client.call({ method: 'GET', path: `/nodes/pve1/qemu/${vmid}/config`, schema })).toBe('sent');
});

test.each([700, 719])('sends the writes for guest %i', async (vmid) => {
  const { client } = createClient();
  for (const write of listWrites(vmid)) expect(await client.call({ ...write, schema })).toBe('sent');
});
