import { z } from 'zod';

const ids = z.array(z.string().trim().min(1, 'must not be empty')).default([]);

/** What teachers may use in a cluster. The first entry of a list is the default for their classes. */
export const teacherLimitsSchema = z.strictObject({
  /** If empty, teachers cannot choose a pool. */
  pools: ids,
  /** If empty, teachers can use any storage. */
  storages: ids,
  /** The number of student VMs in all classes of one teacher. */
  maxVms: z.int().min(0).default(200),
});

export type TeacherLimits = z.output<typeof teacherLimitsSchema>;

export const defaultTeacherLimits = teacherLimitsSchema.parse({});
