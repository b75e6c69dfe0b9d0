import type { ClassMachine } from '../../../../prisma/types.ts';
import type { PowerResult } from '../../../features/classes/index.ts';
import { builder, defineEnum } from '../builder.ts';
import { expectedDescription } from '../confirmations.ts';
import { confirmDescription, defineInput, dropNulls, inputArgument } from '../inputs.ts';
import { defineMutation, definePayload, exposeResult, requireService } from '../payloads.ts';
import { classRunFields, defineClassPayload, classKeyFields } from './shared.ts';
import { ClassMachineRef } from './types.ts';

const ExpectedStudentInput = builder.inputType('ExpectedStudentInput', {
  description: 'Values that a student is expected to have. An empty string stands for no value.',
  fields: (t) => ({
    name: t.string({ description: 'Name of the student.' }),
    proxmoxUser: t.string({ description: 'Proxmox user of the student.' }),
  }),
});

const UpdateStudentInput = builder.inputType('UpdateStudentInput', {
  description: 'Input for `updateStudent`. Omitted fields keep their values.',
  fields: (t) => ({
    ...classKeyFields(t),
    number: t.int({ required: true, description: 'Student number.' }),
    name: t.string({ description: 'Name of the student. An existing VM keeps its name in Proxmox.' }),
    proxmoxUser: t.string({
      description:
        'Proxmox user (`name@realm`) who is given access to the VM in place of the previous user. An empty string removes the user.',
    }),
    expected: t.field({ type: ExpectedStudentInput, description: expectedDescription }),
  }),
});

const UpdateStudentPayload = definePayload<ClassMachine>('UpdateStudentPayload', {
  fields: exposeResult('machine', ClassMachineRef, "The student's VM. Null on error."),
});

const RemoveStudentsInput = defineInput('removeStudents', (t) => ({
  ...classKeyFields(t),
  numbers: t.intList({
    required: true,
    description: 'The students to remove, identified by their student numbers.',
  }),
  confirm: t.string({ description: confirmDescription('the class') }),
  ...classRunFields(t),
}));

const RemoveStudentsPayload = defineClassPayload('RemoveStudentsPayload');

const PowerAction = defineEnum('PowerAction', {
  description: 'A change to the power state of a VM.',
  values: {
    START: 'Starts the VM.',
    SHUTDOWN: 'Requests a graceful shutdown from the operating system.',
    STOP: 'Powers off the VM immediately. Unsaved data is lost.',
  },
});

const PowerOutcome = defineEnum('PowerOutcome', {
  description: 'Outcome of a power action for one VM.',
  values: {
    DONE: 'The Proxmox task succeeded.',
    UNCHANGED: 'The VM was already in the requested state.',
    PENDING: 'The Proxmox task is still running, its result is unknown, or HA has yet to carry it out.',
    FAILED: 'The action failed or was not possible.',
  },
});

const PowerResultRef = builder.objectRef<PowerResult>('PowerResult').implement({
  description: 'Result of a power action for one VM.',
  fields: (t) => ({
    machine: t.expose('machine', { type: ClassMachineRef, description: 'The VM.' }),
    outcome: t.expose('outcome', { type: PowerOutcome, description: 'Outcome of the action.' }),
    message: t.exposeString('message', { nullable: true, description: 'Cause of the failure, if any.' }),
  }),
});

const SetClassPowerInput = builder.inputType('SetClassPowerInput', {
  description:
    'Input for `setClassPower`. If both `numbers` and `teacher` are omitted, the action applies to all VMs that were created for the class.',
  fields: (t) => ({
    ...classKeyFields(t),
    action: t.field({ type: PowerAction, required: true, description: 'The action to perform.' }),
    numbers: t.intList({ description: 'Selects the VMs of the students with these numbers.' }),
    expectedNames: t.stringList({
      description:
        'The `assignedTo` that was shown for each of `numbers`, or an empty string for none. If one has changed, the mutation fails with `STATE_CHANGED` and does nothing.',
    }),
    teacher: t.boolean({
      description: 'Set to true to apply the action to the teacher VM, or to false to exclude that VM.',
    }),
  }),
});

const SetClassPowerPayload = definePayload<PowerResult[]>('SetClassPowerPayload', {
  fields: (t) => ({
    results: t.field({
      type: [PowerResultRef],
      description: 'One result per selected VM. A failure does not affect the other VMs.',
      resolve: ({ result }) => result ?? [],
    }),
  }),
});

defineMutation('updateStudent', {
  type: UpdateStudentPayload,
  args: inputArgument(UpdateStudentInput, 'The student to update and the new name or Proxmox user.'),
  description: "Changes a student's name or Proxmox user.",
  run: ({ input }, context) => requireService(context, 'classes').updateStudent(dropNulls(input)),
});

defineMutation('removeStudents', {
  type: RemoveStudentsPayload,
  args: inputArgument(RemoveStudentsInput, 'The students to remove.'),
  description:
    'Removes students from a class and deletes their VMs with all data. VMs that were attached to the class rather than created for it are kept. Student numbers are not reused.',
  run: ({ input }, context) =>
    requireService(context, 'classes').removeStudents({ ...dropNulls(input), trigger: context.trigger }),
});

defineMutation('setClassPower', {
  type: SetClassPowerPayload,
  args: inputArgument(SetClassPowerInput, 'The power action and the VMs to apply it to.'),
  description: 'Starts, shuts down or stops VMs of a class. Waits up to 15 seconds for the Proxmox tasks.',
  findFailure: (results) =>
    results.some(({ outcome }) => outcome === 'FAILED') ? 'PROXMOX_FAILURE' : undefined,
  run: ({ input }, context) => requireService(context, 'classes').setPower(dropNulls(input)),
});
