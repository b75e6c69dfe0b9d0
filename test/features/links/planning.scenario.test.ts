import { expect, test } from 'vitest';
import type { WorldCluster } from '../../../src/simulator/world/schema.ts';
import { labToEdge, openScenario, snippetAccess } from '../../support/environment/scenario.ts';

const links = [labToEdge];

test('a link converts ZFS and qcow2 disks for a target that has only a thin pool', async () => {
  const scenario = await openScenario('link-formats', { links: [{ ...labToEdge, storage: 'local-lvm' }] });
  await scenario.run('--cluster', 'lab');
  const copy = { template: true, config: { scsi0: expect.stringMatching(/^local-lvm:base-/) } };
  expect(scenario.guests('edge')).toMatchObject([copy, copy]);
  expect(scenario.guests().map(({ vmid }) => vmid)).toEqual([9000, 9001]);
  expect(await scenario.hubJson('link', 'plan')).toMatchObject([
    { lines: [{ state: 'PRESENT' }, { state: 'PRESENT' }] },
  ]);
});

test('a link plan lists guest options that are incompatible with the target cluster', async () => {
  const scenario = await openScenario('link-options', { links });
  await scenario.control({ do: 'set-acl', cluster: 'edge', acl: snippetAccess });
  await scenario.set(9002, { machine: 'pc-q35-99.0+pve1' });
  const lines = [
    { reasonCode: 'PRIVILEGE_MISSING', reason: expect.stringMatching(/link's token.*Sys\.Modify.*startup/) },
    { reasonCode: 'OPTION_REJECTED', reason: expect.stringContaining('--delete args') },
    { state: 'WAITING', warnings: [{ code: 'SNIPPET_MISSING' }, { code: 'MACHINE_UNSUPPORTED' }] },
  ];
  expect(await scenario.hubJson('link', 'plan')).toMatchObject([{ lines }]);
  expect((await scenario.hub('doctor')).stdout).toMatch(/startup.*args.*cicustom.*pc-q35-99/s);
  await scenario.run('--cluster', 'lab');
  expect(scenario.state().counts.clones).toBe(1);
  expect(scenario.guests('edge')).toMatchObject([{ name: 'with-snippet' }]);
});

test('a transfer that the target rejects unexpectedly is not repeated', async () => {
  const scenario = await openScenario('link', { links, policy: { mode: 'ON_DEMAND' } });
  await scenario.set(9000, { 'future-option': '1' });
  await scenario.run('--cluster', 'lab');
  await scenario.run('--cluster', 'lab');
  expect(scenario.state().counts.clones).toBe(1);
  const line = {
    reasonCode: 'PREVIOUSLY_REJECTED',
    reason: expect.stringMatching(/link's token.*future-option/),
  };
  expect(await scenario.hubJson('link', 'plan')).toMatchObject([{ lines: [line] }]);
});

test('a transfer waits until its only endpoint leaves maintenance mode', async () => {
  const scenario = await openScenario('link', { links, policy: { mode: 'ON_DEMAND' } });
  await scenario.apply({ do: 'set-node', cluster: 'edge', node: 'edge1', maintenance: true });
  await scenario.run('--cluster', 'lab');
  expect(scenario.guests('edge')).toEqual([]);
  await scenario.apply({ do: 'set-node', cluster: 'edge', node: 'edge1', maintenance: false });
  await scenario.run('--cluster', 'lab');
  expect(scenario.guests('edge')).toMatchObject([{ node: 'edge1', template: true }]);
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
  const scenario = await openWithPool([
    { path: '/pool/Templates', type: 'user', id: 'hub@pve', role: 'PVEPoolAdmin', propagate: true },
  ]);
  await scenario.run('--cluster', 'lab');
  expect(await scenario.admin('GET', '/pools/Templates', {}, 'edge')).toMatchObject({
    members: [{ vmid: 5000 }],
  });
  expect(await scenario.hubJson('link', 'plan')).toMatchObject([
    { lines: [{ state: 'PRESENT', warnings: [] }] },
  ]);
});

test('a link plan warns if the account cannot add the copy to the pool', async () => {
  const scenario = await openWithPool([]);
  const warnings = [{ code: 'POOL_NOT_ASSIGNED' }];
  expect(await scenario.hubJson('link', 'plan')).toMatchObject([{ lines: [{ state: 'WAITING', warnings }] }]);
  await scenario.run('--cluster', 'lab');
  expect(await scenario.hubJson('link', 'plan')).toMatchObject([
    { lines: [{ state: 'PRESENT', vmid: 5000, warnings }] },
  ]);
});
