import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { familyOf, openScenario } from '../../support/environment/scenario.ts';

/** Opens a cluster in which versions 1.0.0 (9000) and 1.1.0 (9001) are replicated. */
async function openTwoVersions(rules: object = {}) {
  const scenario = await openScenario('one-template', { families: [familyOf('debian', rules)] });
  await scenario.add(9001, 'debian-1.1.0');
  await scenario.run();
  const family = (command: string, ...args: string[]) => scenario.hub('family', command, 'debian', ...args);
  return {
    ...scenario,
    family,
    revoke: () => family('revoke', '1.1.0', '--reason', 'Leaked key'),
    tagsOf: (vmid: number) => scenario.guests().find((guest) => guest.vmid === vmid)?.config['tags'] ?? '',
  };
}

test('restoring an older database does not undo a revocation', async () => {
  const scenario = await openTwoVersions();
  const [data, backup] = [join(scenario.folder, 'data'), join(scenario.folder, 'backup')];
  cpSync(data, backup, { recursive: true });
  await scenario.revoke();
  rmSync(data, { recursive: true });
  cpSync(backup, data, { recursive: true });
  await scenario.hub('scan');
  expect(await scenario.resolve('debian', 'pve1')).toBe(9000);
});

test('a revoked build is not replicated again after the database is lost', async () => {
  const scenario = await openTwoVersions();
  const replica = await scenario.resolve('debian', 'pve2');
  await scenario.revoke();
  await scenario.delete(Number(replica));
  scenario.loseDatabase();
  const before = scenario.guests().length;
  await scenario.run();
  expect(scenario.guests()).toHaveLength(before);
});

test('a namesake does not undo a revocation after the database is lost', async () => {
  const scenario = await openTwoVersions();
  await scenario.revoke();
  await scenario.add(9002, 'debian-1.1.0', { config: { meta: 'ctime=1900000000' } });
  scenario.loseDatabase();
  await scenario.run();
  expect(await scenario.resolve('debian@1.1.0', 'pve1')).toBe(9002);
  await scenario.set(9001, { name: 'spare', tags: '' });
  await scenario.run();
  expect(await scenario.resolve('spare', 'pve1')).toBeNull();
  expect(scenario.tagsOf(9001)).toContain('revoked-');
});

test('a reinstated version is not revoked again if its old revocation tag reappears', async () => {
  const scenario = await openTwoVersions();
  await scenario.revoke();
  const tags = scenario.tagsOf(9001);
  expect(await scenario.family('unrevoke', '1.1.0')).toMatchObject({ code: 0 });
  expect(scenario.tagsOf(9001)).toBe('');
  await scenario.set(9001, { tags });
  await scenario.run();
  expect(await scenario.resolve('debian', 'pve1')).toBe(9001);
  scenario.loseDatabase();
  await scenario.run();
  expect(await scenario.resolve('debian', 'pve1')).toBe(9001);
});

test('removing a channel deletes its Proxmox tag', async () => {
  const scenario = await openTwoVersions({ channels: 'tags' });
  await scenario.family('promote', '1.0.0', 'stable');
  expect(scenario.tagsOf(9000)).toContain('channel-stable');
  expect(await scenario.family('remove-channel', 'stable')).toMatchObject({ code: 0 });
  expect(await scenario.resolve('debian@stable', 'pve1')).toBeNull();
  expect(scenario.tagsOf(9000)).not.toContain('channel-stable');
  expect(await scenario.family('remove-channel', 'latest')).toMatchObject({ code: 1 });
});

test('a channel name that differs from another only in case is rejected', async () => {
  const scenario = await openTwoVersions();
  expect(await scenario.family('promote', '1.0.0', 'QA', '--yes')).toMatchObject({ code: 0 });
  expect(await scenario.family('promote', '1.0.0', 'qa')).toMatchObject({ code: 1 });
  expect(await scenario.family('promote', '1.0.0', 'Latest')).toMatchObject({ code: 1 });
});
