import type { Class, ClassMachine } from '../../../../prisma/types.ts';
import { getCallerId } from '../../../access/caller.ts';
import type { ClassPlan, ClassResult } from '../../../features/classes/index.ts';
import { builder } from '../builder.ts';
import { expectedDescription } from '../confirmations.ts';
import { MachineRole } from '../enums.ts';
import {
  confirmDescription,
  defineInput,
  dropNulls,
  dryRunField,
  idempotencyKeyDescription,
  inputArgument,
  type InputFields,
} from '../inputs.ts';
import { defineMutation, definePayload, exposeResult, requireService } from '../payloads.ts';
import { VmidRange } from '../replication/policy.ts';
import { ClassPlanRef } from './plan.ts';
import { readRosterInput, rosterFields, RosterRef } from './roster.ts';
import {
  classKeyFields,
  ClassRunPayload,
  classRunFields,
  defineClassPayload,
  type WithRoster,
} from './shared.ts';
import { ClassMachineRef, ClassRef } from './types.ts';

const teacherAccessDescription =
  'Proxmox user (`name@realm`) or group that gets the students’ role on the teacher VM and all student VMs.';
const dhcpDescription =
  'Whether new and reset VMs use DHCP in place of the static addresses of their source.';
const baseVmidDescription =
  'Chooses the image by a VMID from `Class.imageChoices`: a base template, a kept copy or the original. The default is the image that the students have or, before the first deployment, the registered base or else the original. If that is gone, or several fit, the request fails with `INVALID_INPUT` for this field. A publication takes precedence.';

const CreateClassInput = defineInput('createClass', (t) => ({
  name: t.string({ required: true, description: 'Name of the class.' }),
  teacher: t.string({ description: 'Name of the teacher.' }),
  description: t.string({ description: 'Description of the class.' }),
  clusterId: t.string({ required: true, description: 'Cluster ID, as defined in the clusters file.' }),
  sourceVmid: t.int({
    description: 'VMID of the original template to clone. Specify either this field or `source`.',
  }),
  source: t.string({
    description:
      'The template to clone, as `family@channel`. The channel is resolved once, when the class is created.',
  }),
  ...rosterFields(t),
  nodes: t.stringList({
    description: 'Nodes that may host student VMs. Defaults to those that the replication policy allows.',
  }),
  pool: t.string({ description: 'Existing Proxmox resource pool for the class VMs.' }),
  tags: t.stringList({ description: 'Proxmox tags for the class VMs.' }),
  namePattern: t.string({
    description:
      'Name pattern for student VMs. Use `<class>` for the class name, `<teacher>` for the teacher name, `<student>` for the student name, and `<n>`, `<nn>` or `<nnn>` for the student number.',
  }),
  vmids: t.field({
    type: VmidRange.input,
    description:
      'VMID range to reserve for the class. Defaults to the first free range at or above VMID 10000. The size of the default range is a multiple of 100.',
  }),
  students: t.int({
    description: 'Number of students. Defaults to the length of the roster, or 30 without a roster.',
  }),
  teacherMachine: t.boolean({ description: 'Whether to create a teacher VM. Default true.' }),
  storage: t.string({
    description:
      'Storage for the teacher VM and base templates. Defaults to the storage of the original template.',
  }),
  snapshot: t.string({
    description: 'Name of the snapshot to take of each student VM after the VM is created.',
  }),
  start: t.boolean({ description: 'Whether to start student VMs after creation. Default false.' }),
  allowFullClones: t.boolean({
    description: 'Whether to allow full clones if the storage does not support linked clones.',
  }),
  teacherAccess: t.string({ description: teacherAccessDescription }),
  dhcp: t.boolean({ description: dhcpDescription }),
  idempotencyKey: t.string({ description: `${idempotencyKeyDescription} Deleting the class frees its key.` }),
  dryRun: dryRunField(t, 'Whether to return the deployment plan without creating the class.'),
}));

/** The result of `createClass`: the new class or, for a dry run, the deployment plan. */
type CreateClassResult =
  | { readonly class: Class; readonly plan?: never }
  | { readonly plan: ClassPlan; readonly class?: never };

const rosterField = {
  type: RosterRef,
  nullable: true,
  description: 'How the roster was read. Show its warnings to the user. Null without a roster or on error.',
  resolve: ({ result }: { result: WithRoster | null }) => result?.roster,
} as const;

const CreateClassPayload = definePayload<CreateClassResult & WithRoster>('CreateClassPayload', {
  description: 'The new class or, in a dry run, its deployment plan.',
  fields: (t) => ({
    class: t.field({
      type: ClassRef,
      nullable: true,
      description: 'The new class. Null in a dry run or on error.',
      resolve: ({ result }) => result?.class,
    }),
    plan: t.field({
      type: ClassPlanRef,
      nullable: true,
      description: 'The deployment plan. Set only in a dry run.',
      resolve: ({ result }) => result?.plan,
    }),
    roster: t.field(rosterField),
  }),
});

defineMutation('createClass', {
  type: CreateClassPayload,
  args: inputArgument(CreateClassInput, 'The class to create.'),
  description:
    'Creates a class and reserves its VMID range. Call `deployClass` to create its guests in Proxmox.',
  run: async ({ input }, context) => {
    const classes = requireService(context, 'classes');
    const { roster, rosterOptions } = readRosterInput(input);
    const { dryRun, ...spec } = { ...dropNulls(input), rosterOptions };
    if (dryRun) return { roster, plan: await classes.previewClass(spec) };
    const ownerId = getCallerId(context.caller);
    const owner = ownerId === undefined ? {} : { ownerId, owner: context.caller.name };
    return { roster, class: await classes.createClass({ ...spec, ...owner }) };
  },
});

function editableFields(t: InputFields) {
  return {
    name: t.string({ description: 'Name of the class.' }),
    teacher: t.string({ description: 'Name of the teacher. An empty string clears the name.' }),
    description: t.string({ description: 'Description of the class. An empty string clears it.' }),
    nodes: t.stringList({
      description: 'Nodes that may host new student VMs. An empty list follows the replication policy.',
    }),
    start: t.boolean({ description: 'Whether to start student VMs after creation.' }),
    allowFullClones: t.boolean({
      description: 'Whether to allow full clones if the storage does not support linked clones.',
    }),
    teacherAccess: t.string({
      description: `${teacherAccessDescription} An empty string revokes the access.`,
    }),
    dhcp: t.boolean({ description: dhcpDescription }),
    ownerId: t.string({
      description: 'The new owner, as `token:<database ID>` or `oidc:<subject>`. Requires the ADMIN role.',
    }),
  };
}

const ExpectedClassInput = builder.inputType('ExpectedClassInput', {
  description: 'Values that a class is expected to have. An empty string stands for no value.',
  fields: editableFields,
});

const UpdateClassInput = builder.inputType('UpdateClassInput', {
  description: 'Input for `updateClass`. Omitted fields keep their values.',
  fields: (t) => ({
    ...classKeyFields(t),
    ...editableFields(t),
    expected: t.field({ type: ExpectedClassInput, description: expectedDescription }),
  }),
});

const UpdateClassPayload = definePayload<Class>('UpdateClassPayload', {
  fields: exposeResult('class', ClassRef, 'The updated class. Null on error.'),
});

defineMutation('updateClass', {
  type: UpdateClassPayload,
  args: inputArgument(UpdateClassInput, 'The class to update and its new settings.'),
  description:
    'Changes the settings or the owner of a class. On existing VMs, only the access of the teacher changes.',
  run: ({ input }, context) => requireService(context, 'classes').updateClass(dropNulls(input)),
});

const DeployClassInput = defineInput('deployClass', (t) => ({
  ...classKeyFields(t),
  students: t.int({
    description: 'Total number of students. Omit this field to keep the current number.',
  }),
  allowFullClones: t.boolean({
    description: 'Whether to allow full clones. Omit this field to keep the current setting.',
  }),
  teacherOnly: t.boolean({
    description: 'Whether to create only the teacher VM. The student VMs then wait for `publishClass`.',
  }),
  baseVmid: t.int({ description: baseVmidDescription }),
  ...classRunFields(t),
}));

const AddStudentsInput = defineInput('addStudents', (t) => ({
  ...classKeyFields(t),
  count: t.int({
    description: 'Number of unnamed students to add. Specify either this field or `roster`.',
  }),
  ...rosterFields(t),
  baseVmid: t.int({ description: baseVmidDescription }),
  ...classRunFields(t),
}));

const DeployClassPayload = defineClassPayload('DeployClassPayload');
const AddStudentsPayload = definePayload<ClassResult & WithRoster>('AddStudentsPayload', {
  interfaces: [ClassRunPayload],
  fields: (t) => ({ roster: t.field(rosterField) }),
});

defineMutation('deployClass', {
  type: DeployClassPayload,
  args: inputArgument(DeployClassInput, 'The class to deploy.'),
  description:
    'Creates the missing guests of a class: base templates, the teacher VM and student VMs. Student VMs are linked clones by default. Call this mutation again to repair a degraded class.',
  run: ({ input }, context) =>
    requireService(context, 'classes').deployClass({ ...dropNulls(input), trigger: context.trigger }),
});

const PublishClassInput = defineInput('publishClass', (t) => ({
  ...classKeyFields(t),
  confirm: t.string({ description: 'The name of the class. Required except in a dry run.' }),
  ...classRunFields(t),
}));

defineMutation('publishClass', {
  type: defineClassPayload('PublishClassPayload'),
  args: inputArgument(PublishClassInput, 'The class to publish.'),
  description:
    'Makes the next revision of the base templates from the teacher VM, which is shut down for the copy, and creates the missing student VMs. Existing student VMs change only when they are reset.',
  run: ({ input }, context) =>
    requireService(context, 'classes').publishClass({ ...dropNulls(input), trigger: context.trigger }),
});

defineMutation('addStudents', {
  type: AddStudentsPayload,
  args: inputArgument(AddStudentsInput, 'The class and the students to add.'),
  description: 'Creates VMs for additional students.',
  run: async ({ input }, context) => {
    const { roster, rosterOptions } = readRosterInput(input);
    const request = { ...dropNulls(input), trigger: context.trigger, rosterOptions };
    return { ...(await requireService(context, 'classes').addStudents(request)), roster };
  },
});

const ResetStudentsInput = defineInput('resetStudents', (t) => ({
  ...classKeyFields(t),
  numbers: t.intList({ description: 'The student numbers that identify which VMs to reset.' }),
  all: t.boolean({ description: 'Whether to reset every student VM, instead of those in `numbers`.' }),
  teacher: t.boolean({
    description: 'Whether to reset the teacher VM, to the latest publication or else the original template.',
  }),
  refreshBase: t.boolean({
    defaultValue: false,
    description:
      'Whether to create the new VMs from the current contents of the original template. A new base template is created if needed.',
  }),
  baseVmid: t.int({ description: baseVmidDescription }),
  confirm: t.string({ description: `${confirmDescription('the class')} The TEACHER role always needs it.` }),
  ...classRunFields(t),
}));

const DeleteClassInput = defineInput('deleteClass', (t) => ({
  ...classKeyFields(t),
  confirm: t.string({ description: confirmDescription('the class') }),
  ...classRunFields(t),
}));

const ResetStudentsPayload = defineClassPayload('ResetStudentsPayload');
const DeleteClassPayload = defineClassPayload('DeleteClassPayload');

defineMutation('resetStudents', {
  type: ResetStudentsPayload,
  args: inputArgument(ResetStudentsInput, 'The student VMs to reset.'),
  description:
    'Replaces the selected VMs with fresh clones. Each old VM is deleted with all its data. The new VM keeps its MAC addresses, permissions and power state. It also keeps its VMID, unless the datacenter forbids that: the plan then warns.',
  run: ({ input }, context) =>
    requireService(context, 'classes').resetStudents({
      ...dropNulls(input),
      trigger: context.trigger,
      mustConfirm: context.caller.role === 'TEACHER',
    }),
});

defineMutation('deleteClass', {
  type: DeleteClassPayload,
  args: inputArgument(DeleteClassInput, 'The class to delete.'),
  description:
    'Removes the guests that were created for a class. Clones are removed before their base templates. The original template is kept, as are registered bases and VMs added with `attachClassMachine`. From the moment that the deletion is accepted, no lookup returns the bases of the class or their copies, and nothing copies them. A base that Template Hub created and that other linked clones hold is removed automatically after the last of them.',
  run: ({ input }, context) =>
    requireService(context, 'classes').deleteClass({ ...dropNulls(input), trigger: context.trigger }),
});

const AttachClassMachineInput = defineInput('attachClassMachine', (t) => ({
  ...classKeyFields(t),
  vmid: t.int({
    required: true,
    description: 'VMID of the VM to attach. The VM must be in the same cluster as the class.',
  }),
  role: t.field({
    type: MachineRole,
    defaultValue: 'STUDENT',
    description: 'Whether the VM belongs to the teacher or a student.',
  }),
  assignedTo: t.string({ description: 'Person the VM is assigned to.' }),
}));

const AttachClassMachinePayload = definePayload<ClassMachine>('AttachClassMachinePayload', {
  fields: exposeResult('machine', ClassMachineRef, 'The attached VM. Null on error.'),
});

defineMutation('attachClassMachine', {
  type: AttachClassMachinePayload,
  // Attaching reveals the status and IP address of any guest, and cancels its pending removal.
  authScopes: { admin: true },
  args: inputArgument(AttachClassMachineInput, 'The VM to attach.'),
  description: 'Adds an externally created VM to a class. `deleteClass` does not remove such VMs.',
  run: ({ input }, context) => requireService(context, 'classes').attachMachine(dropNulls(input)),
});
