import { expect, test } from 'vitest';
import { openLab } from '../features/replication/support/recovery-lab.ts';

const user = 'student@pve';
const aclFault = { kind: 'refuse', method: 'GET', path: '/access/acl', reason: 'broken' } as const;

async function openSite(options?: Parameters<typeof openLab>[0]) {
  const lab = await openLab(options);
  await lab.admin('POST', '/access/users', { userid: user });
  await lab.apply({ do: 'set-pool', pool: { id: 'private' } });
  const listPool = (id: string) =>
    lab.simulator.snapshot().clusters[0]?.pools.find((pool) => pool.id === id)?.guests ?? [];
  return {
    ...lab,
    listPool,
    grant: (path: string, role = 'PVETemplateUser') =>
      lab.apply({ do: 'set-acl', acl: { path, id: user, role } }),
    listHolders: (image: string) =>
      lab.guests().flatMap(({ vmid }) => (lab.readImage(vmid) === image ? vmid : [])),
    leaveGold: async () => {
      await lab.admin('PUT', '/pools/gold', { vms: '500', delete: '1' });
      await lab.admin('PUT', '/pools/private', { vms: '500' });
    },
    settle: async () => {
      await lab.advance(20_000);
      await lab.run();
      await lab.advance(20_000);
    },
  };
}

test('replicas follow their original out of a pool that others may clone from', async () => {
  const site = await openSite();
  await site.grant('/pool/gold');
  await site.build('answers', { pool: 'gold' });
  expect(site.listPool('gold')).toHaveLength(3);

  await site.leaveGold();
  await site.settle();
  expect(site.listPool('gold')).toEqual([]);
  expect(site.listPool('private')).toHaveLength(3);
  await site.expectSettled('answers');
});

test('a change of pools that opens nothing causes no copy', async () => {
  const site = await openSite();
  await site.grant('/pool');
  await site.build('answers', { pool: 'gold' });
  const before = site.listHolders('answers');
  await site.leaveGold();
  await site.settle();
  expect(site.listHolders('answers')).toEqual(before);
});

test('a template that no pool can protect is not copied, until one can', async () => {
  const site = await openSite();
  await site.grant('/vms');
  await site.build('first', { pool: 'gold' });
  await site.grant('/vms/500', 'NoAccess');
  await site.settle();
  expect(site.listHolders('first')).toEqual([500]);
  expect(await site.listProblems()).toMatchObject([
    { code: 'POOL_UNSAFE', message: expect.stringContaining(user) },
  ]);

  await site.grant('/pool/gold', 'NoAccess');
  await site.settle();
  await site.expectSettled('first');
});

test('neither a previous image nor the copies of a deleted original are removed for being open', async () => {
  const site = await openSite();
  await site.grant('/pool/gold');
  await site.build('old', { pool: 'gold' });
  await site.build('new', { pool: 'gold' });
  const kept = site.listHolders('old');
  const replicas = site.listHolders('new').filter((vmid) => vmid !== 500);
  await site.leaveGold();
  await site.advance(20_000);
  await site.hub('scan');
  await site.destroy();
  await site.settle();
  expect([site.listHolders('old'), site.listHolders('new')]).toEqual([kept, replicas]);
  await site.recover('--from', String(replicas[0]));
  await site.expectServed('new', { on: ['pve1'] });
});

test.each([403, 500])('permissions that fail with status %i block no copy', async (status) => {
  const site = await openSite();
  await site.control({ do: 'fault-on', fault: { ...aclFault, status } });
  await site.build('image', { pool: 'gold' });
  await site.expectServed('image');
});

test('an exposed replica that must stay is not served again while the permissions are unreadable', async () => {
  const site = await openSite();
  await site.grant('/pool/gold');
  await site.build('answers', { pool: 'gold' });
  const exposed = (await site.resolve('noble', 'pve2')) ?? 0;
  await site.set(exposed, { protection: '1' });
  await site.run();
  await site.leaveGold();
  await site.settle();
  const safe = await site.resolve('noble', 'pve2');
  expect(site.listPool('private')).toContain(safe);

  await site.control({ do: 'fault-on', fault: { ...aclFault, status: 500 } });
  await site.settle();
  expect(await site.resolve('noble', 'pve2')).toBe(safe);
});

test.each<Record<string, string>>([{ enable: '0' }, { expire: '1' }])(
  'an account with %j exposes nothing until it can log in',
  async (closed) => {
    const site = await openSite();
    await site.grant('/vms');
    await site.admin('PUT', `/access/users/${user}`, closed);
    await site.build('exam');
    await site.grant('/vms/500', 'NoAccess');
    await site.settle();
    await site.expectSettled('exam');

    await site.admin('PUT', `/access/users/${user}`, { enable: '1', expire: '0' });
    const { stdout } = await site.run();
    expect(site.listHolders('exam')).toEqual([500]);
    expect(stdout).toContain(user);
  },
);

test('a grant on a replica is a decision, and no new replica inherits one', async () => {
  const site = await openSite();
  await site.grant('/vms/100');
  await site.build('image');
  const holders = site.listHolders('image');
  expect(holders.toSorted((a, b) => a - b)).toEqual([101, 102, 500]);

  await site.grant('/vms/101');
  await site.settle();
  expect(site.listHolders('image')).toEqual(holders);
  expect(await site.listProblems()).toMatchObject([{ code: 'REPLICA_GRANT', severity: 'INFO' }]);
});

test('an empty group only warns of existing replicas, and keeps new ones from being made', async () => {
  const site = await openSite();
  await site.admin('POST', '/access/groups', { groupid: 'class' });
  await site.admin('PUT', '/access/acl', { path: '/vms', groups: 'class', roles: 'PVETemplateUser' });
  await site.build('exam');
  await site.admin('PUT', '/access/acl', { path: '/vms/500', groups: 'class', roles: 'NoAccess' });
  await site.settle();
  const [, replica = 0, other] = site.listHolders('exam');
  expect(await site.listProblems()).toMatchObject([{ code: 'REPLICA_EXPOSED', severity: 'WARNING' }]);

  await site.destroy(replica);
  await site.settle();
  expect(site.listHolders('exam')).toEqual([500, other]);
});

test('a replaced replica that linked clones keep is no warning, and an edit keeps its successor', async () => {
  const site = await openSite({ storage: 'zfs' });
  await site.grant('/pool/gold');
  await site.build('image');
  const old = (await site.resolve('noble', 'pve2')) ?? 0;
  await site.admin('POST', `/nodes/pve2/qemu/${old}/clone`, { newid: '700' });
  await site.admin('PUT', '/pools/gold', { vms: '500' });
  await site.settle();
  const successor = await site.resolve('noble', 'pve2');
  expect(site.listPool('gold')).toContain(successor);
  expect((await site.listProblems()).filter(({ severity }) => severity !== 'INFO')).toEqual([]);

  await site.set(500, { memory: '3072' });
  await site.settle();
  await site.settle();
  expect(await site.resolve('noble', 'pve2')).toBe(successor);
});
