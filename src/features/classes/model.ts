import { z } from 'zod';
import type { Class } from '../../../prisma/types.ts';
import { vmidRangeSchema } from '../../domain/vmid.ts';
import type { Database } from '../../store/database.ts';

/** Database row types. They are generated for SQLite but also apply to PostgreSQL. */
export type {
  Class as ClassRow,
  ClassMachine as MachineRow,
  Template as TemplateRow,
} from '../../../prisma/types.ts';
export type { ClassState } from '../../../prisma/types.ts';

/** The contents of the JSON column `settings`. */
const classSettingsSchema = z.object({
  /** Highest student number to deploy. */
  students: z.int().min(0).default(0),
  /** Numbers of removed students. These numbers are neither deployed nor reused. */
  removedStudents: z.array(z.int()).optional(),
  /** Whether to create a guest for the teacher. */
  teacherMachine: z.boolean().default(true),
  /** Whether the student guests wait for the first publication. */
  teacherOnly: z.boolean().optional(),
  /** The source generation of the latest publication's bases (see `formatPublishedGeneration`). */
  publication: z.string().optional(),
  /** Storage for the teacher's guest and the base templates. Defaults to the original's storage. */
  storage: z.string().optional(),
  /** Name of the initial snapshot taken of each student guest. */
  snapshot: z.string().optional(),
  /** Whether to start student guests after creating them. */
  start: z.boolean().default(false),
  /** Whether to fall back to full clones if the storage does not support linked clones. */
  allowFullClones: z.boolean().default(false),
  /** The Proxmox user (`name@realm`) or group that gets access to the teacher's and the students' guests. */
  teacherAccess: z.string().nullish(),
  /** Whether new guests use DHCP in place of their source's static addresses. */
  dhcp: z.boolean().optional(),
  /** Whether the VMID range is known not to be the user's choice, so that the class may reserve another if it runs out. */
  isRangeAutomatic: z.boolean().optional(),
  /** The VMID ranges that the class had before its present one. */
  earlierRanges: z.array(vmidRangeSchema).optional(),
});

export type ClassSettings = z.output<typeof classSettingsSchema>;

/** Parses the settings of a class, ignoring unknown keys written by other versions or by the import. */
export function parseClassSettings({ settings }: { settings: string }): ClassSettings {
  return classSettingsSchema.parse(JSON.parse(settings));
}

/** Returns the settings JSON with the changes applied. Unknown keys are preserved. */
export function mergeClassSettings(
  { settings }: { settings: string },
  change: Partial<ClassSettings>,
): string {
  return JSON.stringify({ ...z.record(z.string(), z.unknown()).parse(JSON.parse(settings)), ...change });
}

/** Reads a class, and keeps others from changing it until the transaction ends. */
export function lockClass(database: Pick<Database, 'class'>, classId: number): Promise<Class> {
  const where = { id: classId };
  return database.class.update({ where, data: where });
}

/** Stores changes to the settings of a class. Call this in a transaction, because it rewrites all settings. */
export async function updateClassSettings(
  database: Pick<Database, 'class'>,
  classId: number,
  change: Partial<ClassSettings>,
): Promise<void> {
  // A concurrent change, such as a scan's record of a lost base, must not be undone.
  const settings = mergeClassSettings(await lockClass(database, classId), change);
  await database.class.update({ where: { id: classId }, data: { settings } });
}

/** Splits a comma-separated column value. */
export function splitList(text: string): string[] {
  return text
    .split(',')
    .map((part) => part.trim())
    .filter((part) => part !== '');
}
