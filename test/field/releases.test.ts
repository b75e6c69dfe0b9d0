import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { familyOf, openScenario } from './support/scenario.ts';

/** Opens a cluster in which versions 1.0.0 (9000) and 1.1.0 (9001) are replicated. */
async function openTwoVersions(rules: object = {}) {
  const field = await openScenario('one', { families: [familyOf('debian', rules)] });
  await field.add(9001, 'debian-1.1.0');
  await field.run();
  const family = (command: string, ...args: string[]) => field.hub('family', command, 'debian', ...args);
  return {
    ...field,
    family,
    revoke: () => family('revoke', '1.1.0', '--reason', 'Leaked key'),
    tagsOf: (vmid: number) => field.guests().find((guest) => guest.vmid === vmid)?.config['tags'] ?? '',
  };
}

test('revocations and channels are recovered from Proxmox tags after the database is lost', async () => {
  const field = await openTwoVersions({ channels: 'tags' });
  await field.family('promote', '1.0.0', 'stable');
  await field.revoke();
  const replica = await field.resolve('debian@stable', 'pve2');
  expect(replica).not.toBeNull();
  field.loseDatabase();
  field.configure({}, { families: [familyOf('debian', { channels: 'tags', keep: { versions: 1 } })] });
  await field.run();
  expect(await field.resolve('debian@stable', 'pve2')).toBe(replica);
  expect(await field.resolve('debian', 'pve2')).toBe(replica);
  expect(await field.resolve('debian@1.1.0', 'pve1')).toBeNull();
});

test('restoring an older database does not undo a revocation', async () => {
  const field = await openTwoVersions();
  const [data, backup] = [join(field.folder, 'data'), join(field.folder, 'backup')];
  cpSync(data, backup, { recursive: true });
  await field.revoke();
  rmSync(data, { recursive: true });
  cpSync(backup, data, { recursive: true });
  await field.hub('scan');
  expect(await field.resolve('debian', 'pve1')).toBe(9000);
});

test('a revoked build is not replicated again after the database is lost', async () => {
  const field = await openTwoVersions();
  const replica = await field.resolve('debian', 'pve2');
  await field.revoke();
  await field.delete(Number(replica));
  field.loseDatabase();
  const before = field.guests().length;
  await field.run();
  expect(field.guests()).toHaveLength(before);
});

test('a revocation tag that is copied to another template revokes nothing', async () => {
  const field = await openTwoVersions();
  await field.revoke();
  const tags = field.tagsOf(9001);
  expect(tags).toContain('revoked-');
  await field.add(9002, 'debian-1.2.0', { config: { tags } });
  await field.run();
  expect(await field.resolve('debian', 'pve1')).toBe(9002);
});

test('a reinstated version is not revoked again if its old revocation tag reappears', async () => {
  const field = await openTwoVersions();
  await field.revoke();
  const tags = field.tagsOf(9001);
  expect(await field.family('unrevoke', '1.1.0')).toMatchObject({ code: 0 });
  expect(field.tagsOf(9001)).toBe('');
  await field.set(9001, { tags });
  await field.run();
  expect(await field.resolve('debian', 'pve1')).toBe(9001);
  field.loseDatabase();
  await field.run();
  expect(await field.resolve('debian', 'pve1')).toBe(9001);
});

test('a channel is not restored from a tag that appears on two versions', async () => {
  const field = await openTwoVersions({ channels: 'tags' });
  await field.add(9002, 'debian-0.9.0', { config: { tags: 'channel-stable' } });
  await field.hub('scan');
  expect(await field.resolve('debian@stable', 'pve1')).toBeNull();
  await field.set(9000, { tags: 'channel-stable' });
  field.loseDatabase();
  await field.hub('scan');
  expect(await field.resolve('debian@stable', 'pve1')).toBeNull();
});

test('removing a channel deletes its Proxmox tag', async () => {
  const field = await openTwoVersions({ channels: 'tags' });
  await field.family('promote', '1.0.0', 'stable');
  expect(field.tagsOf(9000)).toContain('channel-stable');
  expect(await field.family('remove-channel', 'stable')).toMatchObject({ code: 0 });
  expect(await field.resolve('debian@stable', 'pve1')).toBeNull();
  expect(field.tagsOf(9000)).not.toContain('channel-stable');
  expect(await field.family('remove-channel', 'latest')).toMatchObject({ code: 1 });
});

test('a channel name that differs from another only in case is rejected', async () => {
  const field = await openTwoVersions();
  expect(await field.family('promote', '1.0.0', 'QA', '--yes')).toMatchObject({ code: 0 });
  expect(await field.family('promote', '1.0.0', 'qa')).toMatchObject({ code: 1 });
  expect(await field.family('promote', '1.0.0', 'Latest')).toMatchObject({ code: 1 });
});
