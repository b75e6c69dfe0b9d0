import { z } from 'zod';

/** The VMID range that Proxmox accepts. */
export const vmidSchema = z.int().min(100).max(999_999_999);

/** An inclusive range of VMIDs. */
export const vmidRangeSchema = z
  .strictObject({ first: vmidSchema, last: vmidSchema })
  .refine(({ first, last }) => first <= last, '"first" must not be greater than "last"');

export type VmidRange = z.output<typeof vmidRangeSchema>;
