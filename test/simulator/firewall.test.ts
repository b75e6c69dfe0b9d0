import { describe, expect, test } from 'vitest';
import { Sites } from './sites.ts';
import { createCluster, Lab } from './support.ts';

const path = (vmid: number, rest: string, node = 'pve1') => `/nodes/${node}/qemu/${vmid}/firewall/${rest}`;
const rule = { type: 'in', action: 'ACCEPT', proto: 'tcp', dport: '22' };
const firewall = { options: { enable: 1 }, rules: [rule] };

async function openWithFirewall(vmid = 9000) {
  const lab = new Lab();
  await lab.control({ do: 'set-guest', vmid, firewall });
  return lab;
}

describe('the firewall API', () => {
  test('answers with the digests that Proxmox VE 9.3.1 gave, and leaves the configuration alone', async () => {
    const lab = new Lab();
    const read = async (rest: string) => (await lab.call('GET', path(9000, rest))).data;
    const config = lab.guest(9000)?.config;
    expect(await read('options')).toEqual({ digest: 'da39a3ee5e6b4b0d3255bfef95601890afd80709' });
    const edits: [string, string, Record<string, string>][] = [
      ['PUT', 'options', { enable: '1', policy_in: 'DROP', dhcp: '0', log_level_in: 'info' }],
      ['POST', 'aliases', { name: 'Office', cidr: '198.51.100.0/24', comment: 'Büro 1' }],
      ['POST', 'aliases', { name: 'dns', cidr: '198.51.100.53' }],
      ['POST', 'ipset', { name: 'Admins', comment: 'people' }],
      ['POST', 'ipset', { name: 'empty' }],
      ['POST', 'ipset/admins', { cidr: '203.0.113.9', nomatch: '1', comment: 'no' }],
      ['POST', 'ipset/admins', { cidr: '203.0.113.0/24' }],
      ['POST', 'ipset/admins', { cidr: 'guest/office' }],
      ['POST', 'rules', { type: 'out', action: 'DROP', macro: 'SMTP', log: 'nolog', iface: 'net0' }],
      ['POST', 'rules', { type: 'group', action: 'web', enable: '1' }],
    ];
    for (const [method, rest, body] of edits) await lab.call(method, path(9000, rest), { body });
    const findDigest = async (rest: string) =>
      /"digest":"(\w{8})/.exec(JSON.stringify(await read(rest)))?.[1];
    const digests = [];
    for (const rest of ['options', 'rules', 'aliases', 'ipset', 'ipset/admins'])
      digests.push(await findDigest(rest));
    expect(digests).toEqual(['68570e98', '56e4f24b', 'fb880b16', 'abdec144', 'bfe25feb']);
    expect(lab.guest(9000)?.config).toEqual(config);

    await lab.call('DELETE', path(9000, 'ipset/admins/203.0.113.0/24'));
    await lab.call('DELETE', path(9000, 'rules/0'));
    expect(await read('ipset/admins')).toMatchObject([{ cidr: '203.0.113.9' }, { cidr: 'guest/office' }]);
    expect(await read('rules')).toMatchObject([{ pos: 0, macro: 'SMTP', enable: 0 }]);
    expect((await lab.call('GET', path(9000, 'ipset/Admins'))).status).toBe(500);
  });

  test.for<[string, string[], number[]]>([
    ['neither privilege', ['VM.Clone'], [403, 403]],
    ['VM.Audit', ['VM.Audit'], [200, 403]],
    ['VM.Config.Network', ['VM.Config.Network'], [403, 200]],
  ])('with %s, a read and an edit', async ([, privileges, statuses]) => {
    const lab = await openAs(privileges);
    const headers = await lab.login('low@pve', 'low-secret');
    const read = await lab.call('GET', path(9000, 'rules'), { headers });
    const edit = await lab.call('POST', path(9000, 'rules'), { headers, body: rule });
    expect([read.status, edit.status]).toEqual(statuses);
  });
});

describe("a guest's firewall", () => {
  test('passes to a clone once, moves with it, and is deleted with it', async () => {
    const lab = await openWithFirewall();
    await lab.run('POST', '/nodes/pve1/qemu/9000/clone', { body: { newid: '700', full: '1' } });
    await lab.call('DELETE', path(9000, 'rules/0'));
    await lab.run('POST', '/nodes/pve1/qemu/700/migrate', { body: { target: 'pve2' } });
    expect((await lab.call('GET', path(700, 'rules', 'pve2'))).data).toMatchObject([rule]);
    await lab.run('DELETE', '/nodes/pve2/qemu/700');
    expect((await lab.call('GET', path(700, 'rules', 'pve2'))).data).toEqual([]);
  });

  test('is restored from a backup', async () => {
    const lab = await openWithFirewall(100);
    await lab.control({ do: 'restore-guest', vmid: 100, as: 700 });
    expect(lab.guest(700)?.firewall).toMatchObject(firewall);

    await lab.control({ do: 'set-storage', storage: { id: 'dumps', type: 'nfs', content: ['backup'] } });
    await lab.control({ do: 'add-guest', guest: { vmid: 701, node: 'pve1', firewall } });
    await lab.run('POST', '/nodes/pve1/vzdump', { body: { vmid: '701', storage: 'dumps' } });
    await lab.call('DELETE', path(701, 'rules/0'));
    const archive =
      lab
        .volumes()
        .find((volume) => volume.includes('vzdump'))
        ?.split(' ')[1] ?? '';
    await lab.run('POST', '/nodes/pve1/qemu', { body: { vmid: '701', archive, force: '1' } });
    expect(lab.guest(701)?.firewall).toMatchObject(firewall);
  });

  test('is rewritten by a remote migration, which also hashes a plain password', async () => {
    const sites = await Sites.open('9.3.1');
    await sites.clone(9000, 700);
    const [first, second] = [{ cidr: '192.0.2.1' }, { cidr: '192.0.2.2' }];
    await sites.control({
      do: 'set-guest',
      cluster: 'north',
      vmid: 700,
      config: { cipassword: 'example' },
      firewall: { ...firewall, ipsets: [{ name: 'admins', entries: [second, first, second] }] },
    });
    const body = sites.parameters({ 'target-vmid': '500' });
    await sites.run('POST', '/nodes/north1/qemu/700/remote_migrate', { body });
    expect(sites.guest('south', 500)).toMatchObject({
      config: { cipassword: expect.stringMatching(/^\$5\$/) },
      firewall: { ...firewall, ipsets: [{ entries: [first, second] }] },
    });
  });
});

test.for<[string[], string]>([
  [['VM.Audit'], '**********'],
  [['VM.Audit', 'VM.Config.Cloudinit'], 'example'],
])('with %j, the user data shows the password as %s', async ([privileges, shown]) => {
  const lab = await openAs(privileges);
  await lab.control({ do: 'set-guest', vmid: 9000, config: { cipassword: 'example' } });
  const headers = await lab.login('low@pve', 'low-secret');
  const { data } = await lab.call('GET', '/nodes/pve1/qemu/9000/cloudinit/dump?type=user', { headers });
  expect(data).toContain(`\npassword: ${shown}\n`);
});

async function openAs(privileges: string[]) {
  const lab = new Lab(createCluster({ version: '9.3.1', roles: [{ id: 'Own', privileges }] }));
  await lab.control({ do: 'set-acl', acl: { path: '/vms', id: 'low@pve', role: 'Own' } });
  return lab;
}
