import { z } from 'zod';
import { parseInput } from '../../lib/validation.ts';
import { vmidSchema } from '../../lib/vmid.ts';
import { ClassError } from './errors.ts';
import { validateNamePattern } from './plan/names.ts';

const maxStudents = 1000;

const nonEmpty = z
  .string()
  .trim()
  .min(1, 'must not be empty')
  .max(200, 'must be at most 200 characters long');
const node = z.string().regex(/^[A-Za-z0-9][A-Za-z0-9-]*$/, 'must be a valid node name');
const tag = z
  .string()
  .regex(
    /^[A-Za-z0-9_][A-Za-z0-9_.+-]*$/,
    'must start with a letter, digit or _ and contain only letters, digits and _ . + -',
  );
const snapshotName = z
  .string()
  .regex(
    /^[A-Za-z][A-Za-z0-9_-]{1,39}$/,
    'must start with a letter and consist of 2 to 40 letters, digits, hyphens or underscores',
  );
const students = z.int().min(0).max(maxStudents);
const classId = z.int().positive();
const trigger = z.enum(['MUTATION', 'COMMAND']);
const key = z.string().min(1).max(200).optional();

const range = z
  .strictObject({ first: vmidSchema, last: vmidSchema })
  .refine(({ first, last }) => first <= last, 'the first VMID must not be greater than the last VMID');

const pattern = nonEmpty.superRefine((text, context) => {
  const issue = validateNamePattern(text);
  if (issue !== undefined) context.addIssue({ code: 'custom', message: issue });
});

export const createClassSchema = z.strictObject({
  name: nonEmpty,
  teacher: nonEmpty.optional(),
  description: z.string().max(10_000).optional(),
  clusterId: nonEmpty,
  /** VMID of the original template. */
  sourceVmid: vmidSchema,
  /** Nodes that may host student guests. Defaults to all nodes. */
  nodes: z.array(node).max(64).default([]),
  pool: nonEmpty.optional(),
  tags: z.array(tag).max(20).default([]),
  namePattern: pattern.default('<class>-<n>'),
  /** The VMID range to reserve for the class. Defaults to a free range starting at 10000 or higher. */
  vmids: range.optional(),
  /** Expected number of students. Determines the size of the default VMID range. */
  students: students.default(30),
  teacherMachine: z.boolean().default(true),
  storage: nonEmpty.optional(),
  snapshot: snapshotName.optional(),
  start: z.boolean().default(false),
  allowFullClones: z.boolean().default(false),
});

const runFields = { classId, trigger, dryRun: z.boolean().default(false), idempotencyKey: key };

export const deployClassSchema = z.strictObject({
  ...runFields,
  /** Total number of students. Defaults to the number stored with the class. */
  students: students.optional(),
  allowFullClones: z.boolean().optional(),
});

export const addStudentsSchema = z.strictObject({
  ...runFields,
  /** Number of students to add. */
  count: z.int().min(1).max(maxStudents),
});

/** The class name, required as confirmation if many guests would be removed. */
const confirm = z.string().optional();

export const resetStudentSchema = z.strictObject({
  ...runFields,
  confirm,
  /** The student numbers of the guests to recreate. */
  numbers: z.array(z.int().positive()).min(1).max(maxStudents),
  /** Whether to clone from an up-to-date base template, which is created if necessary. */
  refreshBase: z.boolean().default(false),
});

export const deleteClassSchema = z.strictObject({ ...runFields, confirm });

export const registerClassTemplateSchema = z.strictObject({
  classId,
  clusterId: nonEmpty,
  vmid: vmidSchema,
  /** VMID of the original template from which the base template was cloned. */
  sourceVmid: vmidSchema,
  node,
  /** Whether to write a lineage marker to the template's description, for recovery after database loss. */
  writeMarker: z.boolean().default(false),
  /** The template name to record in offline mode, when the name cannot be read from Proxmox. */
  name: nonEmpty.optional(),
  /** Whether to validate the request without saving anything. */
  dryRun: z.boolean().default(false),
});

export const attachMachineSchema = z.strictObject({
  classId,
  vmid: vmidSchema,
  role: z.enum(['TEACHER', 'STUDENT']).default('STUDENT'),
  assignedTo: nonEmpty.optional(),
});

export type CreateClassInput = z.input<typeof createClassSchema>;
export type DeployClassInput = z.input<typeof deployClassSchema>;
export type AddStudentsInput = z.input<typeof addStudentsSchema>;
export type ResetStudentInput = z.input<typeof resetStudentSchema>;
export type DeleteClassInput = z.input<typeof deleteClassSchema>;
export type RegisterClassTemplateInput = z.input<typeof registerClassTemplateSchema>;
export type AttachMachineInput = z.input<typeof attachMachineSchema>;

/** Validates the input of a class operation. Throws `INVALID_INPUT` for the first invalid field. */
export function parseClassInput<Schema extends z.ZodType>(
  schema: Schema,
  input: z.input<Schema>,
): z.output<Schema> {
  return parseInput(
    schema,
    input,
    ({ message, ...issue }) => new ClassError('INVALID_INPUT', message, issue),
  );
}
