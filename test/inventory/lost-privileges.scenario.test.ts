import { expect, test } from 'vitest';
import { openScenario } from '../support/environment/scenario.ts';

test.each([
  ['/', 'VM.Audit'],
  ['/storage', 'Datastore.Audit'],
  ['/storage/local-lvm', 'Datastore.Audit'],
])('an account that loses access to %s is told of %s, and lookups go on', async (path, privilege) => {
  const lab = await openScenario('one-template');
  await lab.run();
  const acl = { path, id: 'hub@pve', role: 'NoAccess' };
  await lab.apply({ do: 'set-acl', cluster: 'lab', acl });
  await lab.hub('scan');

  const { stdout } = await lab.hub('status');
  expect(stdout).not.toMatch(/inactive|not active/);
  expect(stdout).toContain(`lacks ${privilege}`);
  expect([await lab.resolve('debian-1.0.0', 'pve1'), await lab.resolve('debian-1.0.0', 'pve2')]).toEqual([
    9000, 100,
  ]);

  await lab.apply({ do: 'remove-acl', cluster: 'lab', acl });
  await lab.hub('scan');
  expect((await lab.hub('status')).stdout).not.toContain(privilege);
});
