/**
 * Identifies what a student's VM was cloned from. It is stored as JSON with the student, and with the step that makes a
 * base or a student. All times are in epoch milliseconds.
 */
import { z } from 'zod';

/** Set by the migration that derived the image from earlier records. */
const isInferred = z.literal(true).optional();

export const classImageSchema = z.discriminatedUnion('kind', [
  /** A build of the class's original. Editing it as a VM changes `reopenedAt`, but may keep its generation. */
  z.object({
    kind: z.literal('ORIGINAL'),
    generation: z.string(),
    reopenedAt: z.number().optional(),
    isInferred,
  }),
  z.object({ kind: z.literal('PUBLICATION'), generation: z.string(), isInferred }),
  /** A registered base, with all of its later edits. `vmid` and `since`, its discovery, identify it. */
  z.object({
    kind: z.literal('BASE'),
    vmid: z.int(),
    since: z.number(),
    name: z.string(),
    generation: z.string().nullable(),
    isInferred,
  }),
  /** The kept copies of a base's earlier content. `vmid` and `generation` are the base's, and `since` is the copy's time. */
  z.object({
    kind: z.literal('KEPT'),
    vmid: z.int(),
    since: z.number(),
    name: z.string(),
    generation: z.string().nullable(),
    /** When the copies stopped matching their base. */
    replacedAt: z.number().optional(),
    isInferred,
  }),
]);

export type ClassImage = z.output<typeof classImageSchema>;

export function parseClassImage(json: string | null): ClassImage | undefined {
  return json === null ? undefined : classImageSchema.parse(JSON.parse(json));
}

export function formatClassImage(image: ClassImage | undefined): string | null {
  return image ? JSON.stringify(image) : null;
}

/** Returns a string that two images share only if they are the same. */
export function getImageKey(image: ClassImage): string {
  if (image.kind === 'ORIGINAL') return `original ${image.generation} ${image.reopenedAt}`;
  if (image.kind === 'PUBLICATION') return image.generation;
  if (image.kind === 'BASE') return `base ${image.vmid} ${image.since}`;
  return `kept ${image.vmid} ${image.generation} ${image.replacedAt}`;
}

export function isSameImage(left: ClassImage, right: ClassImage): boolean {
  return getImageKey(left) === getImageKey(right);
}

/** Returns whether one image is a registered base, and the other is the kept copies of the same disks. */
export function isKeptPair(left: ClassImage, right: ClassImage): boolean {
  if (!('vmid' in left && 'vmid' in right) || left.kind === right.kind) return false;
  return left.vmid === right.vmid && left.generation !== null && left.generation === right.generation;
}
