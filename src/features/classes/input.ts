import { z } from 'zod';
import { expectedFieldsSchema } from '../../domain/edits.ts';
import { maxRosterLength } from '../../domain/roster-file/contents.ts';
import { vmidSchema } from '../../domain/vmid.ts';
import { maxLength, parseInput } from '../../lib/validation.ts';
import { toSingleLine } from '../../telemetry/printable.ts';
import { ClassError } from './errors.ts';
import { validateNamePattern } from './plan/names.ts';

export const maxStudents = 1000;

const nonEmpty = z.string().trim().min(1, 'must not be empty').check(maxLength(200));
const node = z
  .string()
  .check(maxLength(200))
  .regex(/^[A-Za-z0-9][A-Za-z0-9-]*$/, 'must be a valid node name');
/** Text that messages show to other people. It may be empty. */
const line = z
  .string()
  .trim()
  .check(maxLength(200))
  .regex(/^[^\p{Cc}\p{Zl}\p{Zp}]*$/u, 'must not contain line breaks or control characters')
  .overwrite(toSingleLine);
const displayName = line.min(1, 'must not be empty');
const pool = nonEmpty.regex(/^[\w.-]+(?:\/[\w.-]+){0,2}$/, 'must be a valid Proxmox pool ID');
const storage = nonEmpty.regex(/^[A-Za-z][\w.-]*[A-Za-z0-9]$/, 'must be a valid Proxmox storage ID');
const tag = z
  .string()
  .check(maxLength(200))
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
export const studentNameSchema = nonEmpty
  .regex(/^\P{Cc}*$/u, 'must not contain line breaks or control characters')
  .regex(/^[^\uFFFD]*$/, 'contains an unreadable character; save the file as UTF-8')
  .refine(
    (name) => !/[,;]/.test(name.slice(0, Math.max(0, name.lastIndexOf('@')))),
    'includes a Proxmox user; use the same column separator on every line',
  );
/** A Proxmox user ID. List separators are excluded, because the ACL endpoint accepts several users. */
export const proxmoxUserSchema = z
  .string()
  .check(maxLength(64))
  .regex(/^[^\s\p{Cc}:/,;!]+@[A-Za-z][\w.-]+$/u);
/** CSV text with one student per line; see `parseRoster`. */
const roster = z.string().max(maxRosterLength).optional();
/** Overrides what is detected in a roster. A column is a heading, or a number starting at 1. */
const rosterOptions = z.strictObject({
  nameColumns: z.array(nonEmpty).max(20).optional(),
  /** `none` or the empty string selects no column. */
  userColumn: z.string().max(200).optional(),
  realm: z.string().max(64).optional(),
  dropDomain: z.boolean().optional(),
  hasHeader: z.boolean().optional(),
});
const ownerId = z
  .string()
  .check(maxLength(2000))
  .regex(/^(token:[1-9]\d{0,8}|oidc:.+)$/, 'must be token:<ID> or oidc:<subject>')
  .optional();
/** The empty string means nobody. */
const teacherAccess = z
  .string()
  .trim()
  .check(maxLength(200))
  .refine(
    (id) => /^[\w.-]*$/.test(id) || proxmoxUserSchema.safeParse(id).success,
    'must be a Proxmox user (name@realm) or group',
  )
  .transform((id) => id || null)
  .optional();
const studentNumbers = z.array(z.int().positive()).max(maxStudents);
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
  name: displayName,
  teacher: displayName.optional(),
  description: z.string().max(10_000).optional(),
  clusterId: nonEmpty,
  /** VMID of the original template. */
  sourceVmid: vmidSchema.optional(),
  /** The template as `family@channel`, as an alternative to `sourceVmid`. */
  source: z
    .string()
    .check(maxLength(200))
    .regex(/^[^@]+@[^@]+$/, 'must have the form family@channel')
    .optional(),
  roster,
  rosterOptions: rosterOptions.optional(),
  ownerId,
  /** Display name of the owner. */
  owner: z.string().optional(),
  /** Nodes that may host student guests. Defaults to those that the replication policy allows. */
  nodes: z.array(node).max(64).default([]),
  pool: pool.optional(),
  tags: z.array(tag).max(20).default([]),
  namePattern: pattern.optional(),
  /** The VMID range to reserve for the class. Defaults to a free range starting at 10000 or higher. */
  vmids: range.optional(),
  /** Number of students. Defaults to the length of the roster, or 30 without a roster. */
  students: students.optional(),
  teacherMachine: z.boolean().default(true),
  storage: storage.optional(),
  snapshot: snapshotName.optional(),
  start: z.boolean().default(false),
  allowFullClones: z.boolean().default(false),
  teacherAccess,
  dhcp: z.boolean().optional(),
  idempotencyKey: key,
});

export const rosterPreviewSchema = z.strictObject({ roster, rosterOptions });

const expectedDigest = z.string().optional();

const runFields = {
  classId,
  trigger,
  dryRun: z.boolean().default(false),
  idempotencyKey: key,
  expectedDigest,
};

/** `baseVmid` chooses among the bases with a standing order. */
const cloneFields = { ...runFields, baseVmid: vmidSchema.optional() };

export const deployClassSchema = z.strictObject({
  ...cloneFields,
  /** Total number of students. Defaults to the number stored with the class. */
  students: students.optional(),
  allowFullClones: z.boolean().optional(),
  /** Whether to create only the teacher's guest. */
  teacherOnly: z.boolean().default(false),
});

export const addStudentsSchema = z
  .strictObject({
    ...cloneFields,
    /** Number of unnamed students to add. */
    count: z.int().min(1).max(maxStudents).optional(),
    roster,
    rosterOptions: rosterOptions.optional(),
  })
  .refine((input) => (input.count === undefined) !== (input.roster === undefined), {
    path: ['count'],
    message: 'specify either a number of students or a roster',
  });

/** The class name, required as confirmation if many guests would be removed. */
const confirm = z.string().optional();

export const resetStudentsSchema = z
  .strictObject({
    ...cloneFields,
    confirm,
    /** Whether `confirm` is required however few guests are reset. */
    mustConfirm: z.boolean().default(false),
    /** The student numbers of the guests to recreate. */
    numbers: studentNumbers.default([]),
    /** Whether to recreate every student guest that was created for the class. */
    all: z.boolean().default(false),
    teacher: z.boolean().default(false),
    /** Whether to clone from an up-to-date base template, which is created if necessary. */
    refreshBase: z.boolean().default(false),
  })
  .refine(({ numbers, all, teacher }) => (numbers.length > 0 ? !all : all || teacher), {
    path: ['numbers'],
    message: 'specify either student numbers or all students, or the teacher VM',
  });

export const publishClassSchema = z.strictObject({ ...runFields, confirm });

export const deleteClassSchema = z.strictObject({ ...runFields, confirm });

export const removeStudentsSchema = z.strictObject({ ...runFields, confirm, numbers: studentNumbers.min(1) });

/** An optional string for which the empty string clears the stored value. */
const clearable = (characters: number) =>
  z
    .string()
    .trim()
    .check(maxLength(characters))
    .transform((text) => text || null)
    .optional();

export const updateClassSchema = z.strictObject({
  classId,
  name: displayName.optional(),
  teacher: line.transform((text) => text || null).optional(),
  description: clearable(10_000),
  nodes: z.array(node).max(64).optional(),
  start: z.boolean().optional(),
  allowFullClones: z.boolean().optional(),
  teacherAccess,
  dhcp: z.boolean().optional(),
  ownerId,
  expected: expectedFieldsSchema,
});

export const updateStudentSchema = z.strictObject({
  classId,
  number: z.int().positive(),
  name: studentNameSchema.optional(),
  proxmoxUser: clearable(200),
  expected: expectedFieldsSchema,
});

/**
 * The input of a power action. Without `numbers` and `teacher`, the action applies to all guests that were
 * created for the class.
 */
export const setPowerSchema = z.strictObject({
  classId,
  action: z.enum(['START', 'SHUTDOWN', 'STOP']),
  numbers: studentNumbers.optional(),
  /** The names that were shown for `numbers`, in the same order. */
  expectedNames: z.array(z.string()).max(maxStudents).optional(),
  teacher: z.boolean().optional(),
});

export const registerClassTemplateSchema = z.strictObject({
  classId,
  clusterId: nonEmpty.optional(),
  vmid: vmidSchema,
  /** VMID of the original template from which the base template was cloned. Optional for a recorded base of the class. */
  sourceVmid: vmidSchema.optional(),
  node: node.optional(),
  /** Whether to write a lineage marker to the template's description, for recovery after database loss. */
  writeMarker: z.boolean().default(false),
  /** Whether to copy the template to the nodes of the class that cannot clone it. */
  replicate: z.boolean().default(false),
  trigger: trigger.default('MUTATION'),
  /** The template name to record in offline mode, when the name cannot be read from Proxmox. */
  name: displayName.optional(),
  /** Whether to validate the request without saving anything. */
  dryRun: z.boolean().default(false),
  expectedDigest,
});

export const attachMachineSchema = z.strictObject({
  classId,
  vmid: vmidSchema,
  role: z.enum(['TEACHER', 'STUDENT']).default('STUDENT'),
  assignedTo: displayName.optional(),
});

export type RosterOptions = z.input<typeof rosterOptions>;
export type CreateClassInput = z.input<typeof createClassSchema>;
export type UpdateClassInput = z.input<typeof updateClassSchema>;
export type UpdateStudentInput = z.input<typeof updateStudentSchema>;
export type RemoveStudentsInput = z.input<typeof removeStudentsSchema>;
export type SetPowerInput = z.input<typeof setPowerSchema>;
export type DeployClassInput = z.input<typeof deployClassSchema>;
export type AddStudentsInput = z.input<typeof addStudentsSchema>;
export type ResetStudentsInput = z.input<typeof resetStudentsSchema>;
export type PublishClassInput = z.input<typeof publishClassSchema>;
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
