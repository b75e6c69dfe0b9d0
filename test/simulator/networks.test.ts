import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import { Lab, createCluster } from './support.ts';

const nodes = [
  { name: 'pve1', ip: '10.0.0.1', bridges: ['vmbr0', 'vmbr1'] },
  { name: 'pve2', ip: '10.0.0.2' },
];
const vnets = [{ id: 'students', zone: 'campus', nodes: ['pve2'] }];

async function listNames(lab: Lab, path: string, options = {}): Promise<string[]> {
  const { data } = await lab.call('GET', path, options);
  return z
    .array(z.object({ iface: z.string() }))
    .parse(data)
    .map(({ iface }) => iface)
    .sort();
}

describe('the node network API', () => {
  test('lists the bridges and VNets available on each node', async () => {
    const lab = new Lab(createCluster({ nodes, vnets }));
    expect(await listNames(lab, '/nodes/pve1/network?type=any_bridge')).toEqual(['vmbr0', 'vmbr1']);
    expect(await listNames(lab, '/nodes/pve2/network?type=any_bridge')).toEqual(['students', 'vmbr0']);
    expect(await listNames(lab, '/nodes/pve2/network?type=any_local_bridge')).toEqual(['vmbr0']);
    expect(await listNames(lab, '/nodes/pve1/network')).toEqual(['enp1s0', 'enp2s0', 'vmbr0', 'vmbr1']);
    await lab.control({ do: 'set-node', node: 'pve2', bridges: ['vmbr9'] });
    expect(await listNames(lab, '/nodes/pve2/network?type=bridge')).toEqual(['vmbr9']);
  });

  // As observed on Proxmox VE 9.2.11.
  test('lists a pending bridge without "active", and omits one from interfaces.d', async () => {
    const lab = new Lab(createCluster({ nodes }));
    await lab.control({ do: 'set-node', node: 'pve1', unlistedBridges: ['vmbr1'] });
    await lab.control({ do: 'set-node', node: 'pve2', pendingBridges: ['vmbr1'] });
    expect(await listNames(lab, '/nodes/pve1/network?type=any_bridge')).toEqual(['vmbr0']);
    const { data } = await lab.call('GET', '/nodes/pve2/network?type=any_bridge');
    expect(data).toEqual([
      expect.objectContaining({ iface: 'vmbr0', active: 1 }),
      {
        iface: 'vmbr1',
        type: 'bridge',
        autostart: 1,
        method: 'manual',
        method6: 'manual',
        families: ['inet'],
        bridge_ports: '',
        bridge_stp: 'off',
        bridge_fd: '0',
        priority: expect.any(Number),
      },
    ]);
  });

  test('lists only the bridges that the caller can use or audit', async () => {
    const acl = [{ path: '/sdn/zones/localnetwork/vmbr1', id: 'low@pve', role: 'PVESDNUser' }];
    const lab = new Lab(createCluster({ nodes, vnets, acl }));
    const headers = await lab.login('low@pve', 'low-secret');
    expect(await listNames(lab, '/nodes/pve1/network?type=any_bridge', { headers })).toEqual(['vmbr1']);
  });

  test('checks the SDN.Use privilege for a VNet under the ACL path of its zone', async () => {
    const grant = (path: string, role: string) => ({ path, id: 'low@pve', role });
    const acl = [grant('/vms', 'PVEVMAdmin'), grant('/storage', 'PVEDatastoreUser')];
    const lab = new Lab(createCluster({ nodes, vnets, acl }));
    await lab.control({
      do: 'set-guest',
      vmid: 9000,
      config: { net0: 'virtio=BC:24:11:00:00:01,bridge=students,tag=7' },
    });
    const headers = await lab.login('low@pve', 'low-secret');
    const clone = () => lab.call('POST', '/nodes/pve1/qemu/9000/clone', { headers, body: { newid: '160' } });
    expect((await clone()).reason).toBe('Permission check failed (/sdn/zones/campus/students/7, SDN.Use)');
    await lab.control({ do: 'set-acl', acl: grant('/sdn/zones/campus', 'PVESDNUser') });
    expect((await clone()).status).toBe(200);
    expect((await lab.call('GET', '/cluster/sdn/vnets')).data).toEqual([
      { vnet: 'students', zone: 'campus', type: 'vnet' },
    ]);
  });
});

describe('the simulator, given a user name that contains an @', () => {
  const user = 'jane.doe@example.com@entra';
  const createLab = () =>
    new Lab(
      createCluster({
        users: [
          { id: 'root@pam', password: 'secret' },
          { id: user, password: 'long-secret' },
        ],
        tokens: [
          { user: 'root@pam', id: 'full', secret: 'full-secret', privsep: false },
          { user, id: 'hub', secret: 'token-secret', privsep: true },
        ],
        acl: [
          { path: '/', id: user, role: 'PVEAuditor' },
          { path: '/vms/100', type: 'token', id: `${user}!hub`, role: 'PVEAuditor' },
        ],
      }),
    );

  test.each([
    ['unencoded', `${user}!hub=token-secret`],
    ['encoded', `${encodeURIComponent(`${user}!hub`)}=token-secret`],
  ])('accepts an %s token ID', async (_label, text) => {
    const lab = createLab();
    const headers = { authorization: `PVEAPIToken=${text}` };
    expect((await lab.call('GET', '/nodes/pve1/qemu/100/config', { headers })).status).toBe(200);
    expect((await lab.call('GET', '/nodes/pve1/qemu/9000/config', { headers })).status).toBe(403);
  });

  test.each([
    ['in the user name', { username: user, password: 'long-secret' }],
    [
      'as a separate parameter',
      { username: 'jane.doe@example.com', realm: 'entra', password: 'long-secret' },
    ],
  ])('accepts a login that passes the realm %s', async (_label, body) => {
    const lab = createLab();
    const { data } = await lab.call('POST', '/access/ticket', { headers: {}, body });
    const { ticket } = z.object({ ticket: z.string(), username: z.literal(user) }).parse(data);
    const headers = { cookie: `PVEAuthCookie=${encodeURIComponent(ticket)}` };
    expect((await lab.call('GET', '/cluster/status', { headers })).status).toBe(200);
  });

  test('accepts the user name in the user, token, realm and ACL endpoints', async () => {
    const lab = createLab();
    expect((await lab.call('GET', `/access/users/${user}/token/hub`)).data).toMatchObject({ privsep: 1 });
    expect((await lab.call('GET', '/access/domains')).data).toContainEqual({
      realm: 'entra',
      type: 'openid',
    });
    expect(
      (await lab.call('POST', '/access/users', { body: { userid: 'joe@example.com@entra' } })).status,
    ).toBe(200);
    const acl = { path: '/vms/9000', roles: 'PVEAuditor', tokens: `${user}!hub` };
    expect((await lab.call('PUT', '/access/acl', { body: acl })).status).toBe(200);
  });
});
