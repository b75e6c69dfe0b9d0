import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { describe, expect, test } from 'vitest';
import { familyOf } from '../../support/environment/scenario.ts';
import { hourMs, openSite } from './support.ts';

const tenantOnPve2 = { pool: 'tenant', node: 'pve2' };
const warning = (vmid: number) => ({ code: 'UNTRUSTED', severity: 'WARNING', vmid });

describe("without a trust rule, a tenant's template", () => {
  test('does not get a name that a rename releases', async () => {
    const site = await openSite();
    await site.make(300, 'ubuntu', 'old', { pool: 'templates' });
    await site.run();
    await site.make(500, 'ubuntu', 'forged', tenantOnPve2);
    await site.make(301, 'ubuntu-new', 'new', { pool: 'templates' });
    await site.run();

    await site.set(300, { name: 'ubuntu-old' });
    await site.run();
    expect(await site.gives('ubuntu')).toEqual([null, null]);

    await site.set(301, { name: 'ubuntu' });
    await site.run();
    expect(await site.gives('ubuntu')).toEqual(['new', 'new']);
    expect(await site.listProblems()).toEqual([warning(500)]);
  });

  test.each(['qemu', 'lxc'] as const)(
    'does not win by being newer if nobody uses pools (%s)',
    async (type) => {
      const site = await openSite();
      const make = (vmid: number, image: string, node: string) =>
        site.apply({
          do: 'add-guest',
          guest: {
            vmid,
            type,
            node,
            name: 'ubuntu',
            template: true,
            disks: [{ key: type === 'lxc' ? 'rootfs' : 'scsi0', storage: 'local-lvm', size: '2G', image }],
          },
        });
      await make(300, 'ours', 'pve1');
      await site.run();
      await site.advance(24 * hourMs);
      await site.grant('/vms/500');
      await make(500, 'forged', 'pve2');
      await site.run();

      expect(await site.gives('ubuntu')).toEqual(['ours', 'ours']);
      expect(await site.listProblems()).toEqual([warning(500)]);
    },
  );

  test('displaces nothing while its configuration cannot be read', async () => {
    const site = await openSite();
    await site.make(300, 'ubuntu', 'ours');
    await site.run();
    const listOthers = () =>
      site.guests().flatMap(({ vmid, config }) => (vmid === 500 ? [] : [[vmid, config['name']]]));
    const before = listOthers();
    await site.grant('/vms/500');
    await site.make(500, 'ubuntu', 'forged', { node: 'pve2' });
    const path = '/nodes/pve2/qemu/500/config';
    await site.apply({
      do: 'fault-on',
      fault: { kind: 'refuse', status: 500, reason: 'failed', method: 'GET', path },
    });
    await site.run();

    expect(await site.gives('ubuntu')).toEqual(['ours', 'ours']);
    expect(listOthers()).toEqual(before);
  });

  test('does not join a family', async () => {
    const site = await openSite({ families: [familyOf('debian')] });
    await site.make(300, 'debian-1.0.0', 'ours');
    await site.make(500, 'debian-9.0.0', 'forged', tenantOnPve2);
    await site.run();

    expect(await site.gives('debian')).toEqual(['ours', 'ours']);
    expect(await site.listProblems()).toEqual([warning(500)]);
  });

  test.each([false, true])(
    'is no copy because of its name in the first scan (permissions unreadable at first: %s)',
    async (isUnreadable) => {
      const site = await openSite();
      await site.make(300, 'ubuntu', 'ours');
      await site.make(301, 'ubuntu-replica-pve1', 'ours');
      await site.make(500, 'ubuntu-replica-pve2', 'forged', tenantOnPve2);
      if (isUnreadable) {
        await site.failAclRequests();
        await site.hub('scan');
        expect(await site.gives('ubuntu')).toEqual(['ours', null]);
        await site.apply({ do: 'fault-off' });
      }
      await site.run();

      expect(await site.gives('ubuntu')).toEqual(['ours', 'ours']);
      expect(await site.show(500)).toEqual({ integrity: 'UNVERIFIED', isReplica: false });
      expect(await site.show(301)).toEqual({ integrity: 'VERIFIED', isReplica: true });
    },
  );

  test('is no copy either if it leaves its pool before the permissions are readable', async () => {
    const site = await openSite();
    await site.make(300, 'ubuntu', 'ours');
    await site.make(500, 'ubuntu-replica-pve2', 'forged', tenantOnPve2);
    await site.failAclRequests();
    await site.hub('scan');
    await site.leave(500, 'tenant');
    await site.apply({ do: 'fault-off' });
    await site.run();

    expect(await site.gives('ubuntu')).toEqual(['ours', 'ours']);
    expect(await site.show(500)).toEqual({ integrity: 'UNVERIFIED', isReplica: false });
  });

  test('is only a note under a name of its own, and is copied once it is adopted', async () => {
    const site = await openSite();
    await site.make(500, 'app', 'own', tenantOnPve2);
    await site.run();
    expect(await site.listProblems()).toEqual([{ code: 'UNTRUSTED', severity: 'INFO', vmid: 500 }]);
    expect(site.guests()).toHaveLength(1);

    expect(await site.pasteAdoption(500)).toBe(0);
    await site.run();
    expect(await site.gives('app')).toEqual(['own', 'own']);
    expect(await site.listProblems()).toEqual([]);
  });

  test('stays untrusted when it leaves its pool, and is judged again in another', async () => {
    const site = await openSite();
    await site.make(500, 'app', 'own', tenantOnPve2);
    await site.hub('scan');
    await site.leave(500, 'tenant');
    await site.hub('scan');
    expect(await site.integrity(500)).toBe('UNTRUSTED');

    await site.join(500, 'templates');
    await site.hub('scan');
    expect(await site.integrity(500)).toBe('VERIFIED');
  });
});

describe('an account that builds in one pool', () => {
  test('needs one adoption for all rebuilds and versions, also after the loss of the database', async () => {
    const site = await openSite({ families: [familyOf('debian')] });
    await site.make(300, 'ubuntu', 'first', { pool: 'tenant' });
    await site.make(310, 'debian-1.0.0', 'one', { pool: 'tenant' });
    for (const vmid of ['300', '310']) await site.hub('template', 'adopt', vmid);
    await site.run();

    await site.delete(300);
    await site.hub('scan');
    await site.make(300, 'debian-2.0.0', 'two', { pool: 'tenant' });
    await site.hub('scan');
    await site.make(301, 'ubuntu', 'second', { pool: 'tenant' });
    await site.run();
    expect(await site.gives('ubuntu')).toEqual(['second', 'second']);
    expect(await site.gives('debian')).toEqual(['two', 'two']);

    site.loseDatabase();
    await site.run();
    expect(await site.gives('ubuntu')).toEqual(['second', 'second']);
  });

  test('gets a warning for a rebuild outside a pool, while the old replicas stay in service', async () => {
    const site = await openSite();
    await site.make(300, 'ubuntu', 'first');
    await site.run();
    await site.delete(300);
    await site.make(300, 'ubuntu', 'second');
    await site.grant('/vms/300');
    await site.run();
    expect(await site.gives('ubuntu')).toEqual([null, null]);
    expect(await site.gives('ubuntu-replica')).toEqual([null, 'first']);
    expect(await site.listProblems()).toContainEqual(warning(300));

    expect(await site.pasteAdoption(300)).toBe(0);
    await site.run();
    expect(await site.gives('ubuntu')).toEqual(['second', 'second']);
  });
});

describe('while the permissions are unreadable', () => {
  test('a newcomer gets a free name but not a used one, and the next scan judges both', async () => {
    const site = await openSite();
    await site.make(300, 'ubuntu', 'first');
    await site.run();
    await site.advance(24 * hourMs);
    await site.failAclRequests();
    await site.make(301, 'ubuntu', 'second');
    await site.make(500, 'app', 'own', tenantOnPve2);
    await site.hub('scan');
    expect(await site.gives('ubuntu')).toEqual(['first', 'first']);
    expect(await site.integrity(500)).toBe('VERIFIED');
    expect(await site.listProblems()).toEqual(
      expect.arrayContaining([
        warning(301),
        { code: 'PERMISSIONS_UNREADABLE', severity: 'INFO', vmid: null },
      ]),
    );

    await site.apply({ do: 'fault-off' });
    await site.run();
    expect(await site.gives('ubuntu')).toEqual(['second', 'second']);
    expect(await site.integrity(500)).toBe('UNTRUSTED');
  });

  test.each([
    ['/access', 'NoAccess', 'Sys.Audit'],
    ['/pool/tenant', 'PVEVMAdmin', 'Pool.Audit'],
  ])('because of a role on %s, status names the missing privilege', async (path, role, privilege) => {
    const site = await openSite();
    await site.make(300, 'ubuntu', 'ours');
    await site.run();
    await site.advance(24 * hourMs);
    await site.grant(path, role, 'hub@pve');
    await site.make(500, 'ubuntu', 'forged', tenantOnPve2);
    await site.run();

    expect(await site.gives('ubuntu')).toEqual(['ours', 'ours']);
    expect(await site.listProblems()).toContainEqual(warning(500));
    expect((await site.hub('status')).stdout).toContain(privilege);
  });
});

test('of the templates in a database without verdicts, those that hold their name stay trusted', async () => {
  const site = await openSite();
  site.configure({ trust: { vmidRanges: [{ first: 100, last: 999 }] } });
  await site.make(300, 'ubuntu', 'ours', { pool: 'templates' });
  await site.make(501, 'app', 'own', tenantOnPve2);
  await site.run();
  await site.make(500, 'ubuntu', 'forged', tenantOnPve2);
  await site.run();
  using database = new DatabaseSync(join(site.folder, 'data', 'template-hub.db'), { readOnly: true });
  expect(database.prepare('SELECT DISTINCT trust_verdict AS verdict FROM templates').all()).toEqual([
    { verdict: null },
  ]);
  const before = site.guests().map(({ vmid }) => vmid);

  site.configure({});
  await site.run();
  expect(await site.gives('app')).toEqual(['own', 'own']);
  expect(await site.gives('ubuntu')).toEqual(['ours', 'ours']);
  expect(await site.integrity(500)).toBe('UNTRUSTED');
  expect(site.guests().map(({ vmid }) => vmid)).toEqual(before);
});

test('a trust rule replaces the default, and no adoption overrides it', async () => {
  const site = await openSite();
  site.configure({ trust: { pools: ['tenant'] } });
  await site.make(300, 'ubuntu', 'ours');
  await site.make(500, 'app', 'own', tenantOnPve2);
  await site.run();

  expect(await site.gives('app')).toEqual(['own', 'own']);
  expect((await site.hub('template', 'adopt', '300')).code).not.toBe(0);
  expect(await site.integrity(300)).toBe('UNTRUSTED');
});

test("a dry run and the doctor leave a tenant's template out", async () => {
  const site = await openSite();
  await site.make(500, 'app', 'own', tenantOnPve2);
  expect((await site.hub('doctor')).stdout).toMatch(/are not\s+used:\s+500/);
  expect((await site.run('--dry-run')).stdout).not.toMatch(/1 replica/);
  expect(site.guests()).toHaveLength(1);
});
