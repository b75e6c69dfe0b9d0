import { describe, expect, test } from 'vitest';
import { familyOf } from '../../support/environment/scenario.ts';
import { hourMs, openSite } from './support.ts';

const warning = (vmid: number) => ({ code: 'UNTRUSTED', severity: 'WARNING', vmid });

describe('a template in service that joins a managed pool', () => {
  const note = { code: 'POOL_UNTRUSTED', severity: 'INFO', vmid: 300 };

  async function join() {
    const site = await openSite();
    await site.make(300, 'ubuntu', 'ours', { pool: 'templates' });
    await site.run();
    await site.grant('/pool/templates');
    await site.run();
    await site.leave(300, 'templates');
    await site.join(300, 'tenant');
    await site.run();
    expect(await site.gives('ubuntu')).toEqual(['ours', 'ours']);
    expect(await site.listProblems()).toEqual([note]);
    await site.advance(24 * hourMs);
    return site;
  }

  test('stays in service, and gives the pool no trust', async () => {
    const site = await join();
    await site.make(500, 'ubuntu', 'forged', { pool: 'tenant', node: 'pve2' });
    await site.run();
    expect(await site.gives('ubuntu')).toEqual(['ours', 'ours']);
    expect(await site.listProblems()).toEqual([warning(500), note]);
  });

  test('gives it trust by the adoption that the note offers', async () => {
    const site = await join();
    expect(await site.pasteAdoption(300)).toBe(0);
    expect(await site.listProblems()).toEqual([]);
    await site.delete(300);
    await site.make(301, 'ubuntu', 'rebuilt', { pool: 'tenant' });
    await site.run();
    expect(await site.gives('ubuntu')).toEqual(['rebuilt', 'rebuilt']);
  });
});

test("a student who is denied the templates' pool adds no version to their family", async () => {
  const site = await openSite({ families: [familyOf('debian')] });
  await site.grant('/vms');
  await site.grant('/pool/templates', 'NoAccess');
  await site.make(300, 'debian-1.0.0', 'ours', { pool: 'templates' });
  await site.run();
  await site.make(500, 'debian-9.0.0', 'forged', { node: 'pve2' });
  await site.run();

  expect(await site.gives('debian')).toEqual(['ours', 'ours']);
  expect(await site.listProblems()).toEqual([warning(500)]);
});

test('an empty group and a closed account make a template untrusted', async () => {
  const site = await openSite();
  await site.admin('POST', '/access/groups', { groupid: 'builders' });
  await site.admin('PUT', '/access/acl', { path: '/pool/other', groups: 'builders', roles: 'PVEVMAdmin' });
  await site.admin('PUT', '/access/users/tenant@pve', { enable: '0' });
  await site.make(500, 'app', 'own', { pool: 'other' });
  await site.make(501, 'web', 'own', { pool: 'tenant' });
  await site.hub('scan');

  expect([await site.integrity(500), await site.integrity(501)]).toEqual(['UNTRUSTED', 'UNTRUSTED']);
  expect((await site.hub('status')).stdout).toMatch(/closed\s+account\s+tenant@pve/);
});
