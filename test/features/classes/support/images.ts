import type { ClassImage } from '../../../../src/domain/class-image.ts';
import type { BaseFacts, StudentFacts } from '../../../../src/features/classes/plan/facts.ts';
import { createBaseFacts } from './facts.ts';

/** Returns the image of a registered base. A higher VMID is newer. */
export function createBaseImage(vmid: number, name: string): ClassImage & { kind: 'BASE' } {
  return { kind: 'BASE', vmid, name, since: vmid, generation: `disks-${vmid}` };
}

/** Creates a registered base on pve1, with a standing order. */
export function createRegistered(vmid: number, name: string, change: Partial<BaseFacts> = {}): BaseFacts {
  const image = createBaseImage(vmid, name);
  return createBaseFacts(vmid, 'pve1', { name, image, removable: false, hasOrder: true, ...change });
}

/** Creates one student on pve1 for each image. */
export function createStudents(...images: (ClassImage | undefined)[]): StudentFacts[] {
  return images.map((image, index) => ({
    number: index + 1,
    vmid: 10_080 + index,
    node: 'pve1',
    name: `student-${index + 1}`,
    managed: true,
    image,
  }));
}
