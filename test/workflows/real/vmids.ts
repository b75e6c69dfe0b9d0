/** How the VMID range is divided among the workflows that run side by side. */
import { vmidsPerWorkflow } from '../support/lab.ts';

/** Both ends are included. */
export interface VmidRange {
  readonly first: number;
  readonly last: number;
}

/** The VMIDs of a workflow's own guests, followed by twelve for their replicas and previous images. */
export const vmidsPerLab = vmidsPerWorkflow + 12;

/** Each lab has a server process, and more of them would mostly wait for the storage's lock. */
const maxLabs = 10;

/** Returns one range for each lab that can be open at a time. */
export function splitRange({ first, last }: VmidRange): VmidRange[] {
  const length = Math.min(maxLabs, Math.floor((last - first + 1) / vmidsPerLab));
  return Array.from({ length }, (_, index) => ({
    first: first + index * vmidsPerLab,
    last: first + (index + 1) * vmidsPerLab - 1,
  }));
}

export function isInRange({ first, last }: VmidRange, vmid: number | null | undefined): boolean {
  return typeof vmid === 'number' && vmid >= first && vmid <= last;
}

export function formatRange({ first, last }: VmidRange): string {
  return `${first}-${last}`;
}

/** @param other - A range in the form of `formatRange`. */
export function overlaps(range: VmidRange, other: string): boolean {
  const [first = 0, last = 0] = other.split('-').map(Number);
  return first <= range.last && range.first <= last;
}
