import { describe, expect, test } from 'vitest';
import { Lab, createCluster } from './support.ts';

const defaults = createCluster();
const world = createCluster({
  storages: [...(defaults.storages ?? []), { id: 'isos', type: 'dir', content: ['iso'] }],
  pools: [{ id: 'p1', guests: [100], storages: ['local'] }, { id: 'p1/inner' }],
  roles: [{ id: 'Own', privileges: ['VM.Audit'] }],
  acl: [{ path: '/vms/100', type: 'user', id: 'low@pve', role: 'PVEVMAdmin' }],
});
const lab = new Lab(world);

/** Sends a request and returns the parameter errors of a 400 response, or otherwise the reason phrase. */
async function sendRequest(call: string, headers?: Record<string, string>) {
  const [method = '', path = '', form] = call.split(' ');
  const body = form === undefined ? undefined : Object.fromEntries(new URLSearchParams(form));
  const { status, reason, errors } = await lab.call(method, path, {
    ...(body ? { body } : {}),
    ...(headers ? { headers } : {}),
  });
  return status === 400 ? errors : reason;
}

describe('the simulated Proxmox API', () => {
  test.each([
    ['GET /access/users/nobody@pve', "no such user ('nobody@pve')"],
    ['PUT /access/users/nobody@pve enable=0', "no such user ('nobody@pve')"],
    ['POST /access/users userid=new@pve&groups=none', "create user failed: no such group 'none'"],
    [
      'POST /access/users userid=new@none&password=secret',
      "create user failed: auth domain 'none' does not exist",
    ],
    [
      'POST /access/roles roleid=pveown',
      { roleid: `cannot use role ID starting with the (case-insensitive) 'PVE' namespace` },
    ],
    [
      'POST /access/roles roleid=New&privs=VM.None',
      { privs: "invalid format - invalid privilege 'VM.None'\n" },
    ],
    ['DELETE /access/roles/PVEAdmin', "auto-generated role 'PVEAdmin' cannot be deleted"],
    ['PUT /access/acl path=/vms/12&roles=Own&users=low@pve', { path: "invalid ACL path '/vms/12'" }],
    ['GET /pools/none', "pool 'none' does not exist"],
    ['POST /pools poolid=a/b', "create pool failed: parent 'a' of pool 'a/b' does not exist"],
    ['PUT /pools/p1 storage=local', "update pools failed: Storage 'local' is already a pool member"],
    ['DELETE /pools/p1', "delete pool failed: pool 'p1' is not empty (contains pool 'p1/inner')"],
    [
      'GET /nodes/pve1/qemu/999/feature?feature=clone',
      "unable to find configuration file for VM 999 on node 'pve1'",
    ],
    [
      'GET /nodes/pve1/qemu/100/config?current=1&snapshot=s1',
      {
        snapshot: "cannot use 'snapshot' parameter with 'current'",
        current: "cannot use 'snapshot' parameter with 'current'",
      },
    ],
    [
      'POST /nodes/pve1/qemu vmid=300&ide2=local:iso/x.iso',
      { ide2: "explicit 'media=cdrom' is required for iso images" },
    ],
    ['POST /nodes/pve1/qemu vmid=300&scsi0=local:disk', "unable to parse directory volume name 'disk'"],
    [
      'POST /nodes/pve1/qemu/9000/clone newid=300&storage=isos',
      { storage: "storage 'isos' does not support vm images" },
    ],
    ['POST /nodes/pve1/qemu/100/migrate target=localhost', "no such cluster node 'localhost'"],
  ])('rejects the invalid request "%s" with the same error as Proxmox', async (call, expected) => {
    expect(await sendRequest(call)).toEqual(expected);
  });

  test.each([
    ['POST /access/users userid=new@pve', '/access/realm/pve, Realm.AllocateUser'],
    ['PUT /access/users/low@pve comment=x', '/access/groups, User.Modify'],
    ['POST /nodes/pve1/qemu vmid=300&pool=none', "pool 'none' does not exist"],
    ['POST /nodes/pve1/qemu vmid=100&scsi0=none:1', '/storage/none, Datastore.AllocateSpace'],
  ])('denies the request "%s" from an unprivileged user', async (call, detail) => {
    const headers = await lab.login('low@pve', 'low-secret');
    expect(await sendRequest(call, headers)).toBe(`Permission check failed (${detail})`);
  });
});
