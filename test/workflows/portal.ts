/** The course of `test/portal`, in a form that also runs on a real cluster. */
import { equal, ok } from 'node:assert/strict';
import { z } from 'zod';
import { describeError } from '../../src/lib/hub-error.ts';
import { getGuestConfig } from '../../src/proxmox/endpoints/guest-config.ts';
import { listStorageContent } from '../../src/proxmox/endpoints/storages.ts';
import type { GuestAddress } from '../../src/proxmox/guests/address.ts';
import type { Administrator } from './support/administrator.ts';
import { createClass, lookUp, registerBase } from './support/classes.ts';
import { clusterId, usesZfs, type Lab } from './support/lab.ts';
import { mutate } from './support/mutations.ts';
import type { Template } from './support/observer.ts';
import type { Workflow } from './support/workflow.ts';

const originalName = 'noble';
const className = 'networks';
const baseName = 'networks-base';
/** The test's disks are tiny. This stands for a real clone's duration, in which Proxmox begins to list the guest as a VM. */
const cloneMs = 23_000;
/** An original would be copied within this time. */
const replicationMs = 2 * 60_000;

/** What is the same in each term. */
interface Course {
  readonly original: Template;
  readonly baseVmid: number;
  readonly students: readonly GuestAddress[];
  /** The start of the class's range, from which the copies of the base get their VMIDs. */
  readonly firstVmid: number;
}

/** Makes the base from a replica, registers it once and without a pause, and waits for its copies. */
async function makeBase(
  admin: Administrator,
  { vmid, classId, label }: { vmid: number; classId: number; label: string },
): Promise<GuestAddress> {
  const { lab } = admin;
  const replica = await admin.resolve(originalName, lab.nodes[1]);
  const base = await admin.makeFullClone(replica, baseName, vmid);
  await admin.wait(cloneMs);
  await lab.writeLabel(base, label);
  await admin.convert(base);
  await registerBase(admin, { classId, vmid, sourceVmid: replica.vmid });
  return base;
}

function lookUpBase(lab: Lab, { vmid }: GuestAddress, node: string): Promise<number | undefined> {
  return lookUp(lab, { vmid, name: lab.namePrefix + baseName }, node);
}

async function expectNoBase(lab: Lab, base: GuestAddress): Promise<void> {
  for (const node of lab.nodes) {
    const vmid = await lookUpBase(lab, base, node);
    equal(vmid, undefined, `${node} is offered ${vmid}, although the class is deleted`);
  }
}

async function expectLabel(lab: Lab, students: readonly GuestAddress[], label: string): Promise<void> {
  for (const student of students) {
    const found = await lab.readLabel(student);
    equal(found, label, `The student on ${student.node} has the label "${found}" instead of "${label}"`);
  }
}

/** Waits until the workflow's volumes on each node are those of its guests there, which have one each. */
function expectNoStrayVolumes(admin: Administrator): Promise<void> {
  const { lab } = admin;
  const findDefect = async (guests: readonly GuestAddress[]) => {
    for (const node of lab.nodes) {
      const disks = await listStorageContent(
        lab.client,
        { node, storage: lab.storage },
        { content: 'images' },
      );
      const own = disks.filter(({ vmid }) => vmid !== undefined && lab.isOwnGuest({ vmid, name: '' }));
      if (own.length !== guests.filter((guest) => guest.node === node).length)
        return `${node} has the volumes ${own.map(({ volume }) => volume).join(', ')}`;
    }
    return undefined;
  };
  // A directory storage fails a whole listing if another workflow deletes a disk meanwhile.
  return admin.waitUntil((guests) => findDefect(guests).catch(describeError));
}

async function teach(admin: Administrator, course: Course, term: string): Promise<void> {
  const { lab } = admin;
  const { original, students, firstVmid } = course;
  const label = lab.namePrefix + term;
  const { databaseId } = await createClass(admin, {
    name: className,
    sourceVmid: original.vmid,
    firstVmid,
  });
  const base = await makeBase(admin, { vmid: course.baseVmid, classId: databaseId, label });
  for (const student of students) {
    const vmid = await lookUpBase(lab, base, student.node);
    ok(vmid, `${student.node} is offered no base in ${term}`);
    await admin.makeLinkedClone({ ...student, vmid }, 'student', student.vmid);
  }
  await expectLabel(lab, students, label);

  // The portal deletes the class before its guests.
  await mutate(admin, `deleteClass(input: { classId: ${databaseId}, confirm: "${className}" })`, '', {});
  await expectNoBase(lab, base);
  await admin.wait(replicationMs);
  await expectNoBase(lab, base);
  await expectLabel(lab, students, label);
  for (const guest of [...students, base]) await admin.delete(guest);
  // The next replication run removes the copies that the students held. `test/portal` waits half an hour for it.
  await mutate(admin, `replicate(input: { clusterId: "${clusterId}" })`, '', {});
  // Only the original and its replicas may remain.
  await admin.expectServed();
  await expectNoStrayVolumes(admin);
}

/** Returns a VM's memory in MiB and the size of its disk, such as `512, 32M`. */
async function readHardware({ client }: Lab, guest: GuestAddress): Promise<string> {
  const { options } = await getGuestConfig(client, guest);
  return `${options['memory']}, ${options['scsi0']?.match(/size=(\w+)/)?.[1]}`;
}

/** Waits until each node is offered a template with this hardware, and the base has this many copies. */
function waitForCopies(
  admin: Administrator,
  base: GuestAddress,
  { hardware, copies }: { hardware: string; copies: number },
): Promise<void> {
  const { lab } = admin;
  const findDefect = async (guests: readonly { name: string }[]) => {
    for (const node of lab.nodes) {
      // One lookup, because several could disagree while a real server works.
      const { vmid, reason } = await lab.query(
        `{ result: resolveTemplate(vmid: ${base.vmid}, node: "${node}") { vmid reason } }`,
        z.object({ vmid: z.int().nullable(), reason: z.string().nullable() }),
      );
      if (vmid === null) return `${node} is offered no base: ${reason}`;
      // A deleted copy is offered until a scan has missed it.
      const found = await readHardware(lab, { ...base, node, vmid }).catch(describeError);
      if (found !== hardware) return `${node} is offered ${vmid} with "${found}" instead of "${hardware}"`;
    }
    const count = guests.filter(({ name }) => name.includes(baseName)).length - 1;
    return count === copies ? undefined : `The base has ${count} copies instead of ${copies}`;
  };
  return admin.waitUntil(findDefect);
}

/**
 * A term in which the base is changed, and the portal does not repeat its call. The students take turns
 * with one VMID, which leaves the class enough for an old and a new copy on each node.
 */
async function teachWithChanges(admin: Administrator, { original, baseVmid }: Course): Promise<void> {
  const { lab } = admin;
  const label = `${lab.namePrefix}summer`;
  const studentVmid = baseVmid + 1;
  const { databaseId } = await createClass(admin, {
    name: className,
    sourceVmid: original.vmid,
    firstVmid: studentVmid + 1,
  });
  const made = await makeBase(admin, { vmid: baseVmid, classId: databaseId, label });
  const findOffered = async (node: string) => {
    const vmid = await lookUpBase(lab, made, node);
    ok(vmid, `${node} is offered no base`);
    return { ...made, node, vmid };
  };
  const expectStudents = async (hardware: string, { extraCopies }: { extraCopies: number }) => {
    await waitForCopies(admin, made, { hardware, copies: lab.nodes.length - 1 + extraCopies });
    for (const node of lab.nodes) {
      const student = await admin.makeLinkedClone(await findOffered(node), 'student', studentVmid);
      await expectLabel(lab, [student], label);
      equal(await readHardware(lab, student), hardware);
      await admin.delete(student);
    }
  };

  // On a directory, Proxmox can resize only a template that was migrated.
  const base = await admin.migrate(made, lab.nodes[0]);
  await admin.edit(base, { memory: '768' });
  await expectStudents('768, 32M', { extraCopies: 0 });
  await admin.resize(base, 64);
  // One copy keeps the earlier disk. On ZFS, the base's own node needs a copy too.
  const extraCopies = (await usesZfs(lab)) ? 2 : 1;
  await expectStudents('768, 64M', { extraCopies });
  await admin.delete(await findOffered(lab.nodes[1]));
  await expectStudents('768, 64M', { extraCopies });

  await mutate(admin, `deleteClass(input: { classId: ${databaseId}, confirm: "${className}" })`, '', {});
  await admin.delete(base);
  await admin.expectServed();
  await expectNoStrayVolumes(admin);
}

const repeatedCourse: Workflow = {
  title: "give a portal's course in three terms",
  namePattern: '<name>-replica',
  async run(admin) {
    const { nodes } = admin.lab;
    const original = await admin.make({ name: originalName });
    await admin.expectServed();
    const course = {
      original,
      baseVmid: admin.takeVmid(),
      students: nodes.map((node) => ({ kind: original.kind, node, vmid: admin.takeVmid() })),
      firstVmid: admin.takeVmid(),
    };
    for (const term of ['autumn', 'spring']) await teach(admin, course, term);
    await teachWithChanges(admin, course);
  },
};

export const portal = [repeatedCourse];
