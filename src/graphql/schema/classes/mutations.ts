import type { Class, ClassMachine, Template } from '../../../../prisma/generated/sqlite/client.ts';
import type { ClassPlan, ClassResult } from '../../../features/classes/index.ts';
import { parseIdArguments } from '../../ids.ts';
import { builder } from '../builder.ts';
import { MachineRole } from '../enums.ts';
import { confirmDescription, dropNulls, idempotencyKeyDescription } from '../inputs.ts';
import { definePayload, MutationError, requireService, runMutation } from '../payloads.ts';
import { ReplicationRunRef } from '../runs/types.ts';
import { TemplateRef } from '../templates/types.ts';
import { ClassPlanRef } from './plan.ts';
import { ClassMachineRef, ClassRef } from './types.ts';

/** Descriptions of the two ways in which an input names its class. */
const classKey = {
  id: 'Global id of the class, or its number.',
  classId: 'Number of the class, when there is no id.',
} as const;

interface ClassKey {
  readonly id?: string | null;
  readonly classId?: number | null;
}

/**
 * An input about a class as the service takes it: the class by its number, nulls left out.
 *
 * @throws {MutationError} INVALID_INPUT when it does not say which class.
 */
function readClassInput<Input extends ClassKey>({ id, classId, ...input }: Input) {
  const number = parseIdArguments('Class', { id, databaseId: classId });
  if (number === undefined) throw new MutationError('INVALID_INPUT', 'say which class by "id" or "classId"');
  return { ...dropNulls(input), classId: number };
}

/** Makes the payload type of a mutation that answers a class, its plan and its run. */
function defineClassPayload(name: string, description: string) {
  return definePayload<ClassResult>(name, {
    description,
    fields: (t) => ({
      class: t.field({
        type: ClassRef,
        nullable: true,
        description: 'The class as it is now; null when there are errors.',
        resolve: ({ result }) => result?.class,
      }),
      plan: t.field({
        type: ClassPlanRef,
        nullable: true,
        description: 'What is done, or in a dry run would be; null when there are errors.',
        resolve: ({ result }) => result?.plan,
      }),
      run: t.field({
        type: ReplicationRunRef,
        nullable: true,
        description: 'The run that does it; null in a dry run and when nothing has to be done.',
        resolve: ({ result }) => result?.run,
      }),
    }),
  });
}

/** Descriptions of the fields that the inputs about classes have in common. */
const classFields = {
  dryRun: 'Only answer the plan.',
} as const;

const VmidRangeInput = builder.inputType('VmidRangeInput', {
  description: 'VMIDs from the first to the last, both included.',
  fields: (t) => ({
    first: t.int({ required: true, description: 'The lowest VMID, at least 100.' }),
    last: t.int({ required: true, description: 'The highest VMID.' }),
  }),
});

const CreateClassInput = builder.inputType('CreateClassInput', {
  description: 'What a class is to be like.',
  fields: (t) => ({
    name: t.string({ required: true, description: 'Name of the class.' }),
    teacher: t.string({ description: 'Who teaches it.' }),
    description: t.string({ description: 'What it is about.' }),
    clusterId: t.string({ required: true, description: 'Id of the clusters file.' }),
    sourceVmid: t.int({ required: true, description: 'VMID of the original that it is made from.' }),
    nodes: t.stringList({ description: 'Nodes that may hold students; all when absent.' }),
    pool: t.string({ description: 'Pool of its machines in Proxmox; it must exist.' }),
    tags: t.stringList({ description: 'Tags of its machines in Proxmox.' }),
    namePattern: t.string({
      description: "Names of students' machines; <class>, <teacher>, <n>, <nn> and <nnn> are put in.",
    }),
    vmids: t.field({
      type: VmidRangeInput,
      description: 'VMIDs of its guests; the first free hundreds from 10000 on when absent.',
    }),
    students: t.int({ description: 'How many students it will have; 30 when absent.' }),
    teacherMachine: t.boolean({ description: 'Whether the teacher gets a machine; true when absent.' }),
    storage: t.string({
      description: "Storage of the teacher's machine and the bases; the original's when absent.",
    }),
    snapshot: t.string({ description: "Name of a snapshot that each student's machine begins with." }),
    start: t.boolean({ description: "Whether students' machines are started at once; false when absent." }),
    allowFullClones: t.boolean({
      description: 'Whether machines may be full copies where the storage can not make linked clones.',
    }),
    dryRun: t.boolean({
      defaultValue: false,
      description: 'Only answer what `deployClass` would make for it; the class is not booked.',
    }),
  }),
});

/** A class that was booked, or what would be made for it. */
type CreateClassResult =
  | { readonly class: Class; readonly plan?: never }
  | { readonly plan: ClassPlan; readonly class?: never };

const CreateClassPayload = definePayload<CreateClassResult>('CreateClassPayload', {
  description: 'The new class, or its plan.',
  fields: (t) => ({
    class: t.field({
      type: ClassRef,
      nullable: true,
      description: 'The class; null in a dry run and when there are errors.',
      resolve: ({ result }) => result?.class,
    }),
    plan: t.field({
      type: ClassPlanRef,
      nullable: true,
      description: 'What would be made for it; only in a dry run.',
      resolve: ({ result }) => result?.plan,
    }),
  }),
});

builder.mutationField('createClass', (t) =>
  t.field({
    type: CreateClassPayload,
    args: { input: t.arg({ type: CreateClassInput, required: true, description: 'The class.' }) },
    description:
      'Books a class and gives it a range of VMIDs. Nothing is made in Proxmox before `deployClass`.',
    resolve: (_parent, { input }, context) =>
      runMutation<CreateClassResult>(async () => {
        const classes = requireService(context, 'classes');
        const { dryRun, ...order } = dropNulls(input);
        if (dryRun) return { plan: await classes.previewClass(order) };
        return { class: await classes.createClass(order) };
      }),
  }),
);

const DeployClassInput = builder.inputType('DeployClassInput', {
  description: 'Which class is to be deployed.',
  fields: (t) => ({
    id: t.id({ description: classKey.id }),
    classId: t.int({ description: classKey.classId }),
    students: t.int({
      description: 'How many students it is to have; what was said before when absent.',
    }),
    allowFullClones: t.boolean({
      description: 'Whether machines may be full copies; what was said before when absent.',
    }),
    dryRun: t.boolean({ defaultValue: false, description: classFields.dryRun }),
    idempotencyKey: t.string({ description: idempotencyKeyDescription }),
  }),
});

const AddStudentsInput = builder.inputType('AddStudentsInput', {
  description: 'How many students a class is to have more.',
  fields: (t) => ({
    id: t.id({ description: classKey.id }),
    classId: t.int({ description: classKey.classId }),
    count: t.int({ required: true, description: 'How many more, at least 1.' }),
    dryRun: t.boolean({ defaultValue: false, description: classFields.dryRun }),
    idempotencyKey: t.string({ description: idempotencyKeyDescription }),
  }),
});

const DeployClassPayload = defineClassPayload('DeployClassPayload', 'The class that is deployed.');
const AddStudentsPayload = defineClassPayload('AddStudentsPayload', 'The class that gets more students.');

builder.mutationFields((t) => ({
  deployClass: t.field({
    type: DeployClassPayload,
    args: { input: t.arg({ type: DeployClassInput, required: true, description: 'Which class.' }) },
    description:
      "Makes what is missing of a class: base templates, the teacher's machine, and students' machines as linked clones. Asking again mends a class.",
    resolve: (_parent, { input }, context) =>
      runMutation(async () =>
        requireService(context, 'classes').deployClass({
          ...readClassInput(input),
          trigger: context.trigger,
        }),
      ),
  }),
  addStudents: t.field({
    type: AddStudentsPayload,
    args: { input: t.arg({ type: AddStudentsInput, required: true, description: 'Which class.' }) },
    description: 'Makes machines for more students.',
    resolve: (_parent, { input }, context) =>
      runMutation(async () =>
        requireService(context, 'classes').addStudents({
          ...readClassInput(input),
          trigger: context.trigger,
        }),
      ),
  }),
}));

const ResetStudentInput = builder.inputType('ResetStudentInput', {
  description: "Which students' machines are made anew.",
  fields: (t) => ({
    id: t.id({ description: classKey.id }),
    classId: t.int({ description: classKey.classId }),
    numbers: t.intList({ required: true, description: 'Numbers of the students.' }),
    refreshBase: t.boolean({
      defaultValue: false,
      description: 'From a base of the original as it is now; such a base is made where there is none.',
    }),
    confirm: t.string({ description: confirmDescription('the class') }),
    dryRun: t.boolean({ defaultValue: false, description: classFields.dryRun }),
    idempotencyKey: t.string({ description: idempotencyKeyDescription }),
  }),
});

const DeleteClassInput = builder.inputType('DeleteClassInput', {
  description: 'Which class is to be deleted.',
  fields: (t) => ({
    id: t.id({ description: classKey.id }),
    classId: t.int({ description: classKey.classId }),
    confirm: t.string({ description: confirmDescription('the class') }),
    dryRun: t.boolean({ defaultValue: false, description: classFields.dryRun }),
    idempotencyKey: t.string({ description: idempotencyKeyDescription }),
  }),
});

const ResetStudentPayload = defineClassPayload('ResetStudentPayload', 'The class with the new machines.');
const DeleteClassPayload = defineClassPayload('DeleteClassPayload', 'The class that is deleted.');

builder.mutationFields((t) => ({
  resetStudent: t.field({
    type: ResetStudentPayload,
    args: { input: t.arg({ type: ResetStudentInput, required: true, description: 'Which students.' }) },
    description:
      "Replaces students' machines by fresh ones without touching the others. The old one goes when the new one is there.",
    resolve: (_parent, { input }, context) =>
      runMutation(async () =>
        requireService(context, 'classes').resetStudent({
          ...readClassInput(input),
          trigger: context.trigger,
        }),
      ),
  }),
  deleteClass: t.field({
    authScopes: { admin: true },
    type: DeleteClassPayload,
    args: { input: t.arg({ type: DeleteClassInput, required: true, description: 'Which class.' }) },
    description:
      'Removes what was made for a class, children before bases. The original and what others attached stay.',
    resolve: (_parent, { input }, context) =>
      runMutation(async () =>
        requireService(context, 'classes').deleteClass({
          ...readClassInput(input),
          trigger: context.trigger,
        }),
      ),
  }),
}));

const AttachClassMachineInput = builder.inputType('AttachClassMachineInput', {
  description: 'Which machine is to belong to which class.',
  fields: (t) => ({
    id: t.id({ description: classKey.id }),
    classId: t.int({ description: classKey.classId }),
    vmid: t.int({ required: true, description: 'VMID of the machine, in the cluster of the class.' }),
    role: t.field({
      type: MachineRole,
      defaultValue: 'STUDENT',
      description: 'Whose machine it is.',
    }),
    assignedTo: t.string({ description: 'Who works on it.' }),
  }),
});

const AttachClassMachinePayload = definePayload<ClassMachine>('AttachClassMachinePayload', {
  description: 'The machine as it was attached.',
  fields: (t) => ({
    machine: t.field({
      type: ClassMachineRef,
      nullable: true,
      description: 'The machine; null when there are errors.',
      resolve: ({ result }) => result,
    }),
  }),
});

builder.mutationField('attachClassMachine', (t) =>
  t.field({
    type: AttachClassMachinePayload,
    args: {
      input: t.arg({ type: AttachClassMachineInput, required: true, description: 'Which machine.' }),
    },
    description: 'Books a machine that somebody else made for a class. `deleteClass` leaves it.',
    resolve: (_parent, { input }, context) =>
      runMutation(async () => requireService(context, 'classes').attachMachine(readClassInput(input))),
  }),
);

const RegisterClassTemplateInput = builder.inputType('RegisterClassTemplateInput', {
  description: 'Which template is the base of which class. The same input again changes nothing.',
  fields: (t) => ({
    id: t.id({ description: classKey.id }),
    classId: t.int({ description: classKey.classId }),
    clusterId: t.string({ required: true, description: 'Id of the clusters file.' }),
    vmid: t.int({ required: true, description: 'VMID of the base template.' }),
    sourceVmid: t.int({ required: true, description: 'VMID of the original that it was cloned from.' }),
    node: t.string({ required: true, description: 'Name of the node that it is on.' }),
    name: t.string({
      description: 'Name in Proxmox; made from the name of the class when absent and not known.',
    }),
    writeMarker: t.boolean({
      defaultValue: false,
      description:
        "Also write the lineage into the template's description in Proxmox, so that a lost database can be rebuilt.",
    }),
    dryRun: t.boolean({ defaultValue: false, description: 'Only check the input.' }),
  }),
});

const RegisterClassTemplatePayload = definePayload<Template | null>('RegisterClassTemplatePayload', {
  description: 'The base template as it was registered.',
  fields: (t) => ({
    template: t.field({
      type: TemplateRef,
      nullable: true,
      description: 'The template; null in a dry run and when there are errors.',
      resolve: ({ result }) => result,
    }),
  }),
});

builder.mutationField('registerClassTemplate', (t) =>
  t.field({
    type: RegisterClassTemplatePayload,
    args: {
      input: t.arg({
        type: RegisterClassTemplateInput,
        required: true,
        description: 'Which template and class.',
      }),
    },
    description:
      'Records that a template is the base template of a class. Nothing is changed in Proxmox, unless writeMarker says so.',
    resolve: (_parent, { input }, context) =>
      runMutation(() => requireService(context, 'classes').registerClassTemplate(readClassInput(input))),
  }),
);
