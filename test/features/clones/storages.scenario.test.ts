import { expect, test } from 'vitest';
import type { GuestAddress } from '../../../src/proxmox/guests/address.ts';
import { findPlace } from '../../workflows/support/clones.ts';
import { listDependencies, listLinkedClones, openSite, settleMs } from './support.ts';

// Proxmox makes no linked clone of a container on a file storage.
test.each([
  { storage: 'zfs', kind: 'qemu', links: 'dependent' },
  { storage: 'zfs', kind: 'lxc', links: 'dependent' },
  { storage: 'lvmthin', kind: 'qemu', links: 'independent' },
  { storage: 'lvmthin', kind: 'lxc', links: 'independent' },
  { storage: 'directory', kind: 'qemu', links: 'dependent' },
  { storage: 'directory', kind: 'lxc', links: 'none' },
  { storage: 'shared', kind: 'qemu', links: 'dependent' },
  { storage: 'shared', kind: 'lxc', links: 'none' },
] as const)(
  'lists clones before and after a rebuild: $kind on $storage',
  async ({ storage, kind, links }) => {
    const { lab, admin, original, findReplica, rebuild, ask } = await openSite({ storage, kind });
    const stranger = await admin.makeGuest('stranger');
    const clone = async (source: GuestAddress) => ({
      full: await admin.makeFullClone(source, 'full'),
      linked: links === 'none' ? [] : [await admin.makeLinkedClone(source, 'linked')],
    });
    const cloneAndAsk = async () => {
      const ofOriginal = await clone(original);
      const ofReplica = Object.values(await clone(await findReplica())).flat();
      const answer = await ask();
      // An independent clone of an original is recognized by the creation time that it inherits.
      for (const guest of [ofOriginal.full, ...ofOriginal.linked])
        expect(findPlace(answer, guest)).toBe('CURRENT');
      for (const guest of ofReplica) expect(findPlace(answer, guest)).toBe('CURRENT');
      expect(findPlace(answer, stranger)).toBe('UNLISTED');
      expect(listLinkedClones(answer)).toEqual(listDependencies(lab));
      expect(answer.images[0]).toMatchObject({ kind: 'CURRENT', template: { vmid: original.vmid } });
      expect(answer.isComplete).toBe(true);
      return { answer, ofOriginal, ofReplica };
    };

    const before = await cloneAndAsk();
    // The rebuild fails unless the answer has named every guest that prevents the deletion.
    for (const { vmid, baseVmid } of listLinkedClones(before.answer))
      if (baseVmid === original.vmid) await admin.delete({ ...original, vmid });
    await rebuild();
    await lab.sleep(settleMs);

    const { answer } = await cloneAndAsk();
    for (const guest of before.ofReplica) expect(findPlace(answer, guest)).toBe('PREVIOUS');
    expect(findPlace(answer, before.ofOriginal.full)).toBe('PREVIOUS');
  },
);

test('a full clone of a container without a creation time is not listed', async () => {
  const { admin, original, ask } = await openSite({ kind: 'lxc', version: '9.2.11' });
  const clone = await admin.makeFullClone(original, 'full');
  expect(findPlace(await ask(), clone)).toBe('UNLISTED');
});

test("a clone stays with its image when its replica's VMID is reused for the next one", async () => {
  // A VMID is reused only when the range wraps around, which takes 10,000 copies by default.
  const policy = { vmidRange: { first: 90_000, last: 90_001 } };
  const { lab, admin, findReplica, rebuild, ask } = await openSite({ policy });
  const deleted = await findReplica();
  const old = await admin.makeLinkedClone(deleted, 'old');
  await admin.delete(deleted);
  await lab.sleep(settleMs);
  await rebuild();
  await lab.sleep(settleMs);
  const replica = await findReplica();
  expect(replica.vmid).toBe(deleted.vmid);
  const recent = await admin.makeLinkedClone(replica, 'new');
  const answer = await ask();
  expect([old, recent].map((guest) => findPlace(answer, guest))).toEqual(['PREVIOUS', 'CURRENT']);
});
