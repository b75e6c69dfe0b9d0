/** After a bad build, people look for the guests that were made from it. */
import { deepEqual } from 'node:assert/strict';
import { expectTrueDescent, findPlace, listRows, queryClones } from './support/clones.ts';
import type { Workflow } from './support/workflow.ts';

const name = 'noble';

const acrossRebuild: Workflow = {
  title: 'find the clones of a template after a rebuild',
  hasContainer: true,
  namePattern: '<name>-replica',
  // Unlike on LVM-thin, the answer must name a linked clone's base here.
  hasZfs: true,
  async run(admin) {
    const { lab } = admin;
    const findReplica = () => admin.resolve(name, lab.nodes[1]);
    const first = await admin.make({ name });
    await admin.expectServed();
    const old = await admin.makeFullClone(await findReplica(), 'old');
    await admin.delete(first);
    const { vmid } = await admin.make({ name, vmid: first.vmid });
    await admin.expectServed({ clones: [old] });
    const replica = await findReplica();
    const linked = await admin.makeLinkedCloneIfSupported(replica, 'linked');
    const full = await admin.makeFullClone(replica, 'full');

    const answer = await queryClones(lab, vmid);
    await expectTrueDescent(lab, answer);
    const clones = [old, linked, full];
    deepEqual(
      clones.map((guest) => findPlace(answer, guest)),
      ['PREVIOUS', 'CURRENT', 'CURRENT'],
    );
    // Another workflow's guests can have the same creation time.
    const rows = listRows(answer).filter((row) => lab.isOwnGuest(row));
    deepEqual(new Set(rows.map((row) => row.vmid)), new Set(clones.map((guest) => guest.vmid)));

    // Proxmox must let the replica go once the guests that the answer blames are gone.
    for (const row of rows)
      if (row.baseVmid === replica.vmid) await admin.delete({ ...replica, vmid: row.vmid });
    await admin.delete(replica);
    await admin.expectServed({ clones });
  },
};

export const findingClones = [acrossRebuild];
