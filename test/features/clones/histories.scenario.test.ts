/** Histories that could put a guest under the wrong image, or hide it. `ask` checks each answer against the disks. */
import { describe, expect, test } from 'vitest';
import { findPlace, listRows, queryClones } from '../../workflows/support/clones.ts';
import { listOwnGuests } from '../../workflows/support/diagnosis.ts';
import { paste } from '../../workflows/support/printed-commands.ts';
import { deleteBadBuild } from '../../workflows/support/recovery.ts';
import { listDependencies, listLinkedClones, name, openSite, settleMs } from './support.ts';

const zfs = { storage: 'zfs' } as const;

describe('when the template changes', () => {
  test('a rebuild that no scan has seen does not mix the two images', async () => {
    const { lab, admin, findReplica, rebuild, ask } = await openSite(zfs);
    await admin.makeLinkedClone(await findReplica(), 'old');
    await admin.makeLinkedClone(await rebuild(), 'new');
    expect(listLinkedClones(await ask())).toEqual(listDependencies(lab));
  });

  test('a reading from before a rebuild gives the new image none of the old clones', async () => {
    const { lab, admin, original, findReplica, rebuild, ask } = await openSite(zfs);
    const kept = await admin.makeLinkedClone(await findReplica(), 'kept');
    const deleted = await admin.makeLinkedClone(original, 'deleted');
    expect(findPlace(await ask(), deleted)).toBe('CURRENT');
    const askedAt = lab.now();
    await admin.delete(deleted);
    await rebuild();
    await lab.sleep(askedAt + 55_000 - lab.now());
    const answer = await queryClones(lab, original.vmid);
    expect(answer.images[0]).toMatchObject({ kind: 'CURRENT', clones: [] });
    expect(findPlace(answer, kept)).toMatch(/OUTDATED|PREVIOUS/);
  });

  test('a disk that is replaced in place leaves the old clones out of the current image', async () => {
    const { lab, admin, original, findReplica, ask } = await openSite({ storage: 'directory' });
    const full = await admin.makeFullClone(await findReplica(), 'old-full');
    const linked = await admin.makeLinkedClone(await findReplica(), 'old-linked');
    await admin.replaceDisk(original);
    await lab.skip(3_600_000);
    await lab.sleep(settleMs);
    const recent = await admin.makeLinkedClone(await findReplica(), 'new-linked');
    const answer = await ask();
    expect([full, linked, recent].map((guest) => findPlace(answer, guest))).toEqual([
      'POSSIBLE',
      'PREVIOUS',
      'CURRENT',
    ]);

    // The old image's last copy is deleted, so that the current image alone has the build.
    for (const guest of [
      linked,
      ...(await listOwnGuests(lab)).filter((other) => other.name.startsWith('previous-')),
    ])
      await admin.delete(guest);
    await lab.sleep(settleMs);
    const last = await admin.makeFullClone(await findReplica(), 'new-full');
    const later = await ask();
    expect([full, last].map((guest) => findPlace(later, guest))).toEqual(['POSSIBLE', 'CURRENT']);
  });

  test('a recovery keeps the clones of the bad build apart', async () => {
    const { lab, admin, original, findReplica, rebuild, ask } = await openSite();
    const good = await admin.makeLinkedClone(await findReplica(), 'good');
    const workedAt = lab.now();
    await rebuild();
    await lab.sleep(settleMs);
    const bad = await admin.makeLinkedClone(await findReplica(), 'bad');
    await paste(admin, await deleteBadBuild(admin, original, workedAt));
    await lab.sleep(settleMs);
    const recovered = await admin.makeLinkedClone(await findReplica(), 'recovered');
    const answer = await ask();
    expect(findPlace(answer, bad)).toBe('PREVIOUS');
    expect(findPlace(answer, recovered)).toBe('CURRENT');
    expect(findPlace(answer, good)).toMatch(/CURRENT|PREVIOUS/);
  });

  test('the replica of a deleted original keeps its clones when another template takes the VMID', async () => {
    const { lab, admin, original, findReplica, ask } = await openSite(zfs);
    const replica = await findReplica();
    const old = await admin.makeLinkedClone(replica, 'old');
    await admin.delete(original);
    const firewall = await admin.make({ name: 'firewall', vmid: original.vmid });
    const other = await admin.makeLinkedClone(firewall, 'other');
    await lab.sleep(settleMs);
    expect(listRows(await ask(replica))).toMatchObject([{ vmid: old.vmid }]);
    expect(listRows(await ask(firewall))).toMatchObject([{ vmid: other.vmid }]);
  });
});

describe('when originals share a name', () => {
  test('a displaced original keeps its clones, and a namesake in another pool has its own', async () => {
    const { lab, admin, original, findReplica, ask } = await openSite(zfs);
    const old = [
      await admin.makeLinkedClone(original, 'old'),
      await admin.makeFullClone(await findReplica(), 'old'),
    ];
    await lab.skip(3 * 3_600_000);
    const successor = await admin.make({ name });
    const recent = await admin.makeLinkedClone(successor, 'new');
    await lab.sleep(settleMs);
    const namesake = await admin.make({ name, pool: 'others' });
    const foreign = await admin.makeLinkedClone(namesake, 'foreign');
    await lab.sleep(settleMs);
    const answer = await ask(successor);
    expect([...old, recent, foreign].map((guest) => findPlace(answer, guest))).toEqual([
      'DISPLACED',
      'DISPLACED',
      'CURRENT',
      'UNLISTED',
    ]);
    expect(listRows(await ask(namesake))).toMatchObject([{ vmid: foreign.vmid }]);
  });

  test('the notes that a successor inherited do not put its clones under the old image', async () => {
    const { lab, admin, original, findReplica, ask } = await openSite({ hasTwoNodes: false });
    const old = await admin.makeLinkedClone(await admin.resolve(name, 'pve3'), 'old');
    const successor = await admin.make({ name, from: await findReplica() });
    await admin.delete(original);
    await lab.sleep(2 * settleMs);
    const ofReplica = await admin.makeLinkedClone(await admin.resolve(name, 'pve3'), 'new');
    // This clone has the new disk, but notes that the successor inherited from the old image.
    const ofSuccessor = await admin.makeLinkedClone(successor, 'inherited');
    const answer = await ask(successor);
    expect([old, ofReplica, ofSuccessor].map((guest) => findPlace(answer, guest))).toEqual([
      'PREVIOUS',
      'CURRENT',
      'POSSIBLE',
    ]);
  });
});

describe('when the clones change', () => {
  test('they are still listed after being cloned, converted, migrated, started or edited', async () => {
    const { lab, admin, findReplica, ask } = await openSite(zfs);
    const replica = await findReplica();
    const converted = await admin.makeLinkedClone(replica, 'converted');
    const second = await admin.makeFullClone(converted, 'second');
    await admin.convert(converted);
    const third = await admin.makeLinkedClone(converted, 'third');
    const migrated = await admin.migrate(await admin.makeFullClone(replica, 'migrated'), 'pve1');
    const edited = await admin.makeLinkedClone(replica, 'edited');
    await admin.edit(edited, { description: 'My own notes' });
    await lab.simulator.control({ do: 'set-guest', vmid: edited.vmid, running: true });
    await lab.sleep(settleMs);
    const answer = await ask();
    for (const guest of [converted, second, third, migrated, edited])
      expect(findPlace(answer, guest)).toBe('CURRENT');
    expect(listRows(answer).filter(({ status }) => status === 'running')).toMatchObject([{ name: 'edited' }]);
    const linked = [...listLinkedClones(answer), ...listLinkedClones(await ask(converted))];
    expect(new Set(linked)).toEqual(new Set(listDependencies(lab)));
  });

  test('a disk that is detached, or about to be, still prevents the deletion', async () => {
    const { lab, admin, original } = await openSite(zfs);
    await admin.edit(await admin.makeLinkedClone(original, 'detached'), {}, ['scsi0']);
    const { vmid } = await admin.makeLinkedClone(original, 'pending');
    await lab.simulator.control({ do: 'set-guest', vmid, running: true, pending: { scsi0: null } });
    expect(listDependencies(lab)).toHaveLength(2);
    expect(listLinkedClones(await queryClones(lab, original.vmid))).toEqual(listDependencies(lab));
  });

  test.each(['zfs', 'lvmthin'] as const)(
    "a class's VMs on %s stay with their image after a rebuild",
    async (storage) => {
      const { lab, admin, original, rebuild, ask } = await openSite({ storage });
      await paste(
        admin,
        `template-hub class create lesson --cluster lab --source ${original.vmid} --students 2`,
      );
      await paste(admin, 'template-hub class deploy lesson');
      const vms = (await listOwnGuests(lab)).filter(({ template }) => !template);
      expect(vms.length).toBeGreaterThanOrEqual(2);
      const before = await ask();
      for (const guest of vms) expect(findPlace(before, guest)).toBe('CURRENT');
      await rebuild();
      await lab.sleep(settleMs);
      const after = await ask();
      for (const guest of vms) expect(findPlace(after, guest)).toBe('PREVIOUS');
      expect(listLinkedClones(after)).toEqual(listDependencies(lab));
    },
  );
});

describe('when a clone cannot be seen', () => {
  test('the answer names a node that is off, and counts its guests', async () => {
    const { lab, admin, original } = await openSite({ ...zfs, hasTwoNodes: false });
    const visible = await admin.makeLinkedClone(original, 'visible');
    await admin.makeLinkedClone(await admin.resolve(name, 'pve3'), 'hidden');
    await lab.simulator.control({ do: 'fault-on', fault: { kind: 'node-off', node: 'pve3' } });
    // At first, Proxmox still lists the node's guests as if nothing had happened.
    for (const ms of [1, 6 * 60_000]) {
      await lab.sleep(ms);
      const answer = await queryClones(lab, original.vmid);
      expect(answer).toMatchObject({ offlineNodes: ['pve3'], unreadableGuests: 2, isComplete: false });
      expect(findPlace(answer, visible)).toBe('CURRENT');
    }
  });

  test('the answer admits each deeper ACL entry that hides it', async () => {
    const { lab, admin, original, ask } = await openSite(zfs);
    const clone = await admin.makeLinkedClone(original, 'hidden');
    for (const entry of [
      { path: `/vms/${clone.vmid}`, role: 'NoAccess' },
      { path: `/vms/${clone.vmid}`, role: 'PVEDatastoreUser' },
      { path: '/pool/private', role: 'NoAccess' },
    ]) {
      // A pool would give back the privileges that an entry on the guest replaces.
      const guests = entry.path === '/pool/private' ? [clone.vmid] : [];
      await lab.simulator.control({ do: 'set-pool', pool: { id: 'private', guests } });
      const acl = { ...entry, id: 'template-hub@pve' };
      await lab.simulator.control({ do: 'set-acl', acl });
      const answer = await ask();
      expect({ ...answer, acl, place: findPlace(answer, clone) }).toMatchObject({
        acl,
        place: 'UNLISTED',
        seesAllGuests: false,
        isComplete: false,
      });
      await lab.simulator.control({ do: 'remove-acl', acl });
      await lab.sleep(61_000);
    }
    expect(await ask()).toMatchObject({ isComplete: true, images: [{ clones: [{ vmid: clone.vmid }] }] });
  });
});
