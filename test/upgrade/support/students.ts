/** The classes and templates of `record-students.ts`. */
import type { GuestInput } from '../../campaigns/fault/sweep/world.ts';

export const original = 300;

/** Each class has two students, on pve1 and pve2. The cluster also has pve3. */
export const classIds = {
  /** Its students have the original, which was rebuilt afterwards. The base `late` was registered later. */
  plain: 1,
  /** Its students have the base `course`. The base `exam` was registered later. */
  registered: 2,
  /** The base `single` has no standing order, so one student got it and the other got the original. */
  mixed: 3,
  /** Its students have the base `first`, whose VMID was then taken by the base `second`. */
  uncertain: 4,
  /** Its students have its publication, whose disk holds `published`. */
  published: 5,
};

export const bases = { late: 401, course: 402, exam: 403, single: 404, first: 405, second: 405 };

/** Builds a template on pve1. `serial` distinguishes it from other templates with its VMID. */
export function buildTemplate(vmid: number, name: string, { image = name, serial = 0 } = {}): GuestInput {
  const config = { memory: '512', smbios1: `uuid=00000000-0000-4000-900${serial}-000000000${vmid}` };
  const disks = [{ key: 'scsi0', storage: 'data', size: '64M', image }];
  return { vmid, name, node: 'pve1', template: true, config, disks };
}
