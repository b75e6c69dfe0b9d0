import { z } from 'zod';

/** The VMID range that Proxmox accepts. */
export const vmidSchema = z.int().min(100).max(999_999_999);
