import { describe, expect, test } from 'vitest';
import { createCluster, Lab } from './support.ts';

const refusal =
  "node 'pve2' runs Proxmox VE 9.2.11, keeping the guest identity requires 9.2.33 or newer - upgrade the node first";
const oldMeta = 'creation-qemu=10.1.2,ctime=1700000000';

/** Opens a cluster in which only pve1 has been upgraded. */
async function openMixedLab(): Promise<Lab> {
  const lab = new Lab(createCluster({ version: '9.2.11' }));
  await lab.control({ do: 'set-guest', vmid: 100, config: { meta: oldMeta } });
  await lab.control({ do: 'upgrade', version: '9.3.1', nodes: ['pve1'] });
  return lab;
}

describe('a cluster with nodes of two versions', () => {
  test('answers with the version and the wording of the node that executes a call', async () => {
    const lab = await openMixedLab();
    const read = async (path: string, node: string) => (await lab.call('GET', path, { node })).data;
    expect(await read('/version', 'pve1')).toMatchObject({ version: '9.3.1' });
    expect(await read('/version', 'pve2')).toMatchObject({ version: '9.2.11' });
    expect(await read('/nodes/pve2/version', 'pve1')).toMatchObject({ version: '9.2.11' });
    expect(await read('/nodes/pve1/status', 'pve2')).toMatchObject({
      pveversion: expect.stringContaining('/9.3.1/'),
    });
    const probe = async (node: string) =>
      (await lab.call('GET', '/cluster/nextid?vmid=100', { node })).errors;
    expect(await probe('pve1')).toEqual({ vmid: 'guest ID 100 is already in use' });
    expect(await probe('pve2')).toEqual({ vmid: 'VM 100 already exists' });
  });

  test('accepts and enforces the flags of next-id only on the upgraded node', async () => {
    const lab = await openMixedLab();
    const body = { 'next-id': 'enforce=1,upper=1000' };
    expect((await lab.call('PUT', '/cluster/options', { body, node: 'pve2' })).status).toBe(400);
    expect((await lab.call('PUT', '/cluster/options', { body, node: 'pve1' })).status).toBe(200);
    expect((await lab.call('POST', '/nodes/pve1/qemu', { body: { vmid: '2000' } })).status).toBe(500);
    expect((await lab.run('POST', '/nodes/pve2/qemu', { body: { vmid: '2000' } })).exit).toBe('OK');
  });

  test('refuses a clone to the old node until it is upgraded', async () => {
    const lab = await openMixedLab();
    const body = { newid: '200', target: 'pve2' };
    expect((await lab.call('POST', '/nodes/pve1/qemu/9001/clone', { body })).reason).toBe(refusal);
    expect((await lab.call('GET', '/nodes/pve1/qemu/9001/feature?feature=clone')).data).toMatchObject({
      nodes: ['pve1'],
    });
    await lab.control({ do: 'upgrade', version: '9.3.1' });
    expect((await lab.run('POST', '/nodes/pve1/qemu/9001/clone', { body })).exit).toBe('OK');
  });

  test('refuses to migrate a guest with an identity to the old node', async () => {
    const lab = await openMixedLab();
    await lab.call('PUT', '/nodes/pve1/qemu/100/config', { body: { description: 'edited' } });
    expect(
      (await lab.call('POST', '/nodes/pve1/qemu/100/migrate', { body: { target: 'pve2' } })).reason,
    ).toBe(refusal);
    expect((await lab.call('GET', '/nodes/pve1/qemu/100/migrate')).data).toMatchObject({
      allowed_nodes: [],
      not_allowed_nodes: {
        pve2: { 'guest-identity-unsupported': { version: '9.2.11', 'required-version': '9.2.33' } },
      },
    });
  });

  test('migrates a guest without an identity both ways, and it gains one on the upgraded node', async () => {
    const lab = await openMixedLab();
    await lab.run('POST', '/nodes/pve1/qemu/100/migrate', { body: { target: 'pve2' } });
    expect(lab.guest(100)).toMatchObject({ node: 'pve2', config: { meta: oldMeta } });
    await lab.run('POST', '/nodes/pve2/qemu/100/migrate', { body: { target: 'pve1' } });
    expect(lab.guest(100)?.config['meta']).toMatch(/,ctime=1700000000,rtime=\d+,uid=[a-z2-7]{20}$/);
  });

  test('keeps its versions and used VMIDs in a snapshot', async () => {
    const lab = await openMixedLab();
    await lab.run('DELETE', '/nodes/pve1/qemu/100');
    const [saved] = lab.simulator.snapshot().clusters;
    const copy = new Lab(saved);
    await copy.control({ do: 'set-options', options: { 'next-id': 'unique=1' } });
    expect((await copy.call('GET', '/cluster/nextid', { node: 'pve1' })).data).toBe('101');
    expect((await copy.call('GET', '/version', { node: 'pve2' })).data).toMatchObject({ version: '9.2.11' });
  });
});

test.each([
  ['9.2.11', 200],
  ['9.3.1', 403],
])('on %s, VM.Config.Network alone gets %i for an edit of ciuser', async (version, status) => {
  const roles = [{ id: 'Network', privileges: ['VM.Config.Network'] }];
  const lab = new Lab(
    createCluster({ version, roles, acl: [{ path: '/', id: 'low@pve', role: 'Network' }] }),
  );
  const headers = await lab.login('low@pve', 'low-secret');
  const reply = await lab.call('PUT', '/nodes/pve1/qemu/100/config', { headers, body: { ciuser: 'ops' } });
  expect(reply.status).toBe(status);
});
