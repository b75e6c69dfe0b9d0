/** Meets the two limits of ZFS in docs/reference/replication.md, and follows its advice. */
import { expect, onTestFinished, test } from 'vitest';
import { getGuestConfig } from '../../src/proxmox/endpoints/guest-config.ts';
import type { GuestAddress, GuestKind } from '../../src/proxmox/guests/address.ts';
import { readBlocks } from '../support/markdown.ts';
import { Administrator } from '../workflows/support/administrator.ts';
import { paste } from '../workflows/support/printed-commands.ts';
import { openSimulatedLab } from '../workflows/support/simulated-lab.ts';

const name = 'noble';

async function openZfsLab(kind: GuestKind): Promise<Administrator> {
  const lab = await openSimulatedLab({ storage: 'zfs', hasTwoNodes: true });
  onTestFinished(() => lab.close());
  return new Administrator(lab, { kind, replicaSuffix: '-replica' });
}

/** Makes a linked clone of what each node is offered, reads it, and deletes it again. */
async function readClones(admin: Administrator, read: (clone: GuestAddress) => Promise<string | undefined>) {
  const results = [];
  for (const node of admin.lab.nodes) {
    const clone = await admin.makeLinkedClone(await admin.resolve(name, node), 'clone');
    results.push(await read(clone));
    await admin.delete(clone);
  }
  return results;
}

async function scanAndReplicate(admin: Administrator): Promise<void> {
  await paste(admin, 'template-hub scan');
  await paste(admin, 'template-hub replicate run');
}

/** Rebuilds a replicated container with its VMID and MAC address, so quickly that no scan sees it. */
async function rebuildUnseen(admin: Administrator) {
  const { lab } = admin;
  const old = await admin.make({ name });
  await admin.expectServed();
  const { net0 = '' } = (await getGuestConfig(lab.client, old)).options;
  await lab.stopServer();
  await admin.delete(old);
  const rebuilt = await admin.make({
    name,
    vmid: old.vmid,
    whileInstalling: () => admin.edit(old, { net0 }),
  });
  await lab.startServer();
  await scanAndReplicate(admin);
  expect(await readClones(admin, (clone) => lab.readLabel(clone))).toEqual([rebuilt.label, old.label]);
  return rebuilt;
}

test('the documented commands renew the replicas of a container whose rebuild was missed', async () => {
  const admin = await openZfsLab('lxc');
  const { label } = await rebuildUnseen(admin);
  // The page warns that the commands delete the last copy of the old image.
  admin.undo.noteRemoval([(await admin.resolve(name, 'pve2')).vmid]);
  const blocks = readBlocks('docs/reference/replication.md', 'A container that is rebuilt on ZFS');
  for (const command of blocks.flatMap(({ code }) => code.split('\n'))) await paste(admin, command);
  expect(await readClones(admin, (clone) => admin.lab.readLabel(clone))).toEqual([label, label]);
  expect(await admin.listWarnings()).toEqual([]);
});

test('a rebuild under a new VMID renews such a replica even if a linked clone depends on it', async () => {
  const admin = await openZfsLab('lxc');
  const missed = await rebuildUnseen(admin);
  await admin.makeLinkedClone(await admin.resolve(name, 'pve2'), 'user');
  await admin.delete(missed);
  const { label } = await admin.make({ name });
  await scanAndReplicate(admin);
  expect(await readClones(admin, (clone) => admin.lab.readLabel(clone))).toEqual([label, label]);
});

test("a resize misses linked clones on the template's own node, and a rebuild reaches them", async () => {
  const admin = await openZfsLab('qemu');
  const readSize = async (clone: GuestAddress) =>
    (await getGuestConfig(admin.lab.client, clone)).options['scsi0']?.match(/size=(\w+)/)?.[1];
  const template = await admin.make({ name });
  await admin.expectServed();
  await admin.resize(template, 64);
  await scanAndReplicate(admin);
  expect(await readClones(admin, readSize)).toEqual(['32M', '64M']);

  await admin.make({ name, from: template });
  await admin.delete(template);
  await scanAndReplicate(admin);
  expect(await readClones(admin, readSize)).toEqual(['64M', '64M']);
});
