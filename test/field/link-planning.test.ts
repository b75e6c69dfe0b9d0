import { expect, test } from 'vitest';
import type { WorldCluster } from '../../src/simulator/world/schema.ts';
import { labToEdge, openScenario } from './support/scenario.ts';

const links = [labToEdge];

test('a link converts ZFS and qcow2 disks for a target that has only a thin pool', async () => {
  const field = await openScenario('link-formats', { links: [{ ...labToEdge, storage: 'local-lvm' }] });
  await field.run('--cluster', 'lab');
  const copy = { template: true, config: { scsi0: expect.stringMatching(/^local-lvm:base-/) } };
  expect(field.guests('edge')).toMatchObject([copy, copy]);
  expect(field.guests().map(({ vmid }) => vmid)).toEqual([9000, 9001]);
  expect(await field.hubJson('link', 'plan')).toMatchObject([
    { lines: [{ state: 'PRESENT' }, { state: 'PRESENT' }] },
  ]);
});

test('a link plan lists guest options that are incompatible with the target cluster', async () => {
  const field = await openScenario('link-options', { links });
  await field.set(9002, { machine: 'pc-q35-99.0+pve1' });
  const lines = [
    { reasonCode: 'PRIVILEGE_MISSING', reason: expect.stringMatching(/link's token.*Sys\.Modify.*startup/) },
    { reasonCode: 'OPTION_REJECTED', reason: expect.stringContaining('--delete args') },
    { state: 'PLANNED', warnings: [{ code: 'SNIPPET_MISSING' }, { code: 'MACHINE_UNSUPPORTED' }] },
  ];
  expect(await field.hubJson('link', 'plan')).toMatchObject([{ lines }]);
  expect((await field.hub('doctor')).stdout).toMatch(/startup.*args.*cicustom.*pc-q35-99/s);
  await field.run('--cluster', 'lab');
  expect(field.state().counts.clones).toBe(1);
  expect(field.guests('edge')).toMatchObject([{ name: 'with-snippet' }]);
});

test('a transfer that the target rejects unexpectedly is not repeated', async () => {
  const field = await openScenario('link', { links, policy: { mode: 'ON_DEMAND' } });
  await field.set(9000, { 'future-option': '1' });
  await field.run('--cluster', 'lab');
  await field.run('--cluster', 'lab');
  expect(field.state().counts.clones).toBe(1);
  const line = {
    reasonCode: 'PREVIOUSLY_REJECTED',
    reason: expect.stringMatching(/link's token.*future-option/),
  };
  expect(await field.hubJson('link', 'plan')).toMatchObject([{ lines: [line] }]);
});

test('a transfer waits until its only endpoint leaves maintenance mode', async () => {
  const field = await openScenario('link', { links, policy: { mode: 'ON_DEMAND' } });
  await field.apply({ do: 'set-node', cluster: 'edge', node: 'edge1', maintenance: true });
  await field.run('--cluster', 'lab');
  expect(field.guests('edge')).toEqual([]);
  await field.apply({ do: 'set-node', cluster: 'edge', node: 'edge1', maintenance: false });
  await field.run('--cluster', 'lab');
  expect(field.guests('edge')).toMatchObject([{ node: 'edge1', template: true }]);
});

function openWithPool(acl: WorldCluster['acl']) {
  return openScenario('link', {
    links,
    policy: { mode: 'ON_DEMAND', pool: 'Templates', vmidRange: { first: 5000, last: 5999 } },
    change: (cluster) => ({
      ...cluster,
      acl: [...cluster.acl, ...acl],
      pools: [{ id: 'Templates', guests: [], storages: [] }],
    }),
  });
}

test("a cross-cluster copy uses the VMID range and pool from the target cluster's policy", async () => {
  const field = await openWithPool([
    { path: '/pool/Templates', type: 'user', id: 'hub@pve', role: 'PVEPoolAdmin', propagate: true },
  ]);
  await field.run('--cluster', 'lab');
  expect(await field.admin('GET', '/pools/Templates', {}, 'edge')).toMatchObject({
    members: [{ vmid: 5000 }],
  });
  expect(await field.hubJson('link', 'plan')).toMatchObject([
    { lines: [{ state: 'PRESENT', warnings: [] }] },
  ]);
});

test('a link plan warns if the account cannot add the copy to the pool', async () => {
  const field = await openWithPool([]);
  const warnings = [{ code: 'POOL_NOT_ASSIGNED' }];
  expect(await field.hubJson('link', 'plan')).toMatchObject([{ lines: [{ state: 'PLANNED', warnings }] }]);
  await field.run('--cluster', 'lab');
  expect(await field.hubJson('link', 'plan')).toMatchObject([
    { lines: [{ state: 'PRESENT', vmid: 5000, warnings }] },
  ]);
});
