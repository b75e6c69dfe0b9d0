import { expect, test } from 'vitest';
import { findPlace } from '../../workflows/support/clones.ts';
import { paste } from '../../workflows/support/printed-commands.ts';
import { name, openSite, settleMs } from './support.ts';

test('the clones of a cloud image are still listed after updates', async () => {
  const { lab, admin } = await openSite({ storage: 'zfs', hasCloudImage: true });
  for (const node of lab.nodes) await admin.makeLinkedClone(await admin.resolve('cloud', node), `on-${node}`);
  // The later updates retire the first version.
  for (let update = 1; update <= 3; update += 1) {
    await paste(admin, 'template-hub family build cloud --force');
    await lab.sleep(2 * settleMs);
    const { stdout } = await lab.runCommand('template-hub template clones cloud');
    expect(stdout).toMatch(/^Current image: cloud .*Other version: .*on-pve1 .*on-pve2 /s);
  }
});

test('a name means the family that has replaced a deleted original', async () => {
  const family = {
    name,
    originals: { names: [`${name}-*`] },
    version: { pattern: `${name}-(?<version>\\d+)` },
  };
  const { lab, admin, original } = await openSite({ storage: 'zfs', families: [family] });
  const listClones = async (reference: string | number) =>
    (await lab.runCommand(`template-hub template clones ${reference}`)).stdout;
  const version = await admin.make({ name: `${name}-1` });
  await admin.makeLinkedClone(version, 'recent');
  await admin.delete(original);
  await lab.sleep(settleMs);
  expect(await listClones(name)).toMatch(/^Current image: noble.* recent /s);
  expect(await listClones(original.vmid)).toMatch(/^Image of a deleted original/);
});

test.each(['qemu', 'lxc'] as const)('every name of a %s family leads to all its versions', async (kind) => {
  const family = {
    name: 'web',
    originals: { names: ['web-*'] },
    version: { pattern: 'web-(?<version>\\d+)' },
    aliases: { latest: 'frontend-<node>' },
  };
  const { lab, admin, original, ask } = await openSite({ storage: 'zfs', kind, families: [family] });
  const first = await admin.make({ name: 'web-1' });
  await lab.sleep(settleMs);
  const old = await admin.makeLinkedClone(await admin.resolve('web', 'pve2'), 'old');
  const second = await admin.make({ name: 'web-2' });
  const recent = await admin.makeLinkedClone(second, 'new');
  const stranger = await admin.makeLinkedClone(original, 'stranger');
  await lab.sleep(settleMs);

  const answer = await ask(second);
  const places = [old, recent, stranger].map((guest) => findPlace(answer, guest));
  expect(places).toEqual(['OTHER_VERSION', 'CURRENT', 'UNLISTED']);
  for (const reference of ['web', 'frontend-pve2', 'web-1', 'web-2']) {
    const { stdout, stderr } = await lab.runCommand(`template-hub template clones ${reference} --json`);
    expect(JSON.parse(stdout || stderr)).toMatchObject(answer);
  }
  const unknown = await lab.runCommand('template-hub template clones mail --json');
  expect(JSON.parse(unknown.stderr)).toMatchObject({ error: { code: 'TEMPLATE_NOT_FOUND' } });

  await admin.delete(first);
  await admin.make({ name: 'mail', vmid: first.vmid });
  await lab.sleep(settleMs);
  expect(findPlace(await ask(second), old)).toBe('DELETED');
});
