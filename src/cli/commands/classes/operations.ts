import type { Command } from 'commander';
import { mutate, type ApiClient } from '../../api/client.ts';
import type { ApiOptions } from '../../api/connection.ts';
import { graphql, mutation, type ResultOf } from '../../api/graphql.ts';
import { parsePositiveInt, parseVmidArgument } from '../../arguments.ts';
import { canPrompt, confirmByName, type Confirmation } from '../../confirmation.ts';
import type { CliContext } from '../../context.ts';
import { UsageError } from '../../errors.ts';
import { createNote } from '../../output/text.ts';
import { writeBlocks, writeJson } from '../../output/writer.ts';
import { runFields } from '../replication/run-view.ts';
import { addWatchOptions, followRuns, assertRunsSucceeded } from '../replication/run-watcher.ts';
import { addClassCommand, collectNumbers, withClass } from './arguments.ts';
import { addRosterOptions, withRoster, type RosterFlags } from './roster.ts';
import {
  classFields,
  classPlanFields,
  describeClassPlan,
  describePlannedBases,
  findClass,
  describeClassDetails,
  type ClassView,
} from './view.ts';

interface OperationOptions extends ApiOptions {
  readonly dryRun?: boolean;
  readonly students?: number;
  readonly fullClones?: boolean;
  readonly teacherOnly?: boolean;
  readonly all?: boolean;
  readonly teacher?: boolean;
  readonly refreshBase?: boolean;
  readonly base?: number;
  readonly yes?: boolean;
  readonly timeout?: number;
}

const classRunFields = graphql(
  `
    fragment ClassRunFields on ClassRunPayload {
      class {
        ...ClassFields
      }
      plan {
        ...ClassPlanFields
      }
      digest
      run {
        ...RunFields
      }
    }
  `,
  [classFields, classPlanFields, runFields],
);

const deployDocument = graphql(mutation('deployClass', '...ClassRunFields'), [classRunFields]);
const publishDocument = graphql(mutation('publishClass', '...ClassRunFields'), [classRunFields]);
const addDocument = graphql(mutation('addStudents', '...ClassRunFields'), [classRunFields]);
const resetDocument = graphql(mutation('resetStudents', '...ClassRunFields'), [classRunFields]);
const deleteDocument = graphql(mutation('deleteClass', '...ClassRunFields'), [classRunFields]);
const removeDocument = graphql(mutation('removeStudents', '...ClassRunFields'), [classRunFields]);

type OperationPayload = ResultOf<typeof classRunFields>;

interface ConfirmedFlags {
  readonly confirm?: string;
  readonly expectedDigest?: string | null;
}

interface ClassOperation {
  /** Whether the user sees the plan's base and warnings before being asked to confirm. */
  readonly previewsFirst?: boolean;
  /** Name or ID of the class. */
  readonly reference: string;
  readonly send: (
    api: ApiClient,
    classId: number,
    flags: ConfirmedFlags & { dryRun: boolean },
  ) => Promise<OperationPayload>;
  /** Describes the consequences that the user must confirm, and the names that confirm them. */
  readonly describe?: (classView: ClassView) => Omit<Confirmation, 'options'>;
}

/** Registers `template-hub class deploy`, `publish`, `add-students`, `remove-students`, `reset` and `delete`. */
export function registerClassOperations(group: Command, context: CliContext): void {
  addOperation(group, 'deploy', "create a class's missing VMs; safe to repeat")
    .option('--teacher-only', 'create only the teacher VM, to prepare and publish it')
    .option('--students <number>', 'change the number of students', parsePositiveInt)
    .option('--full-clones', 'allow full clones if linked clones are not possible')
    .option(...baseOption)
    .action((reference: string, options: OperationOptions) => {
      const input = {
        students: options.students,
        allowFullClones: options.fullClones,
        teacherOnly: options.teacherOnly,
        baseVmid: options.base,
      };
      const send: ClassOperation['send'] = (api, classId, flags) =>
        mutate(api, deployDocument, { classId, ...input, ...flags });
      return runOperation({ reference, send }, options, context);
    });
  addOperation(group, 'publish', 'shut down the teacher VM and publish it to the students')
    .option(...yesOption)
    .action((reference: string, options: OperationOptions) => {
      const send: ClassOperation['send'] = (api, classId, flags) =>
        mutate(api, publishDocument, { classId, ...flags });
      return runOperation({ reference, send, describe: describePublication }, options, context);
    });
  addRosterOptions(addOperation(group, 'add-students', 'add student VMs to a class'))
    .argument('[count]', 'number of unnamed students to add', parsePositiveInt)
    .option(...baseOption)
    .action((reference: string, count: number | undefined, options: OperationOptions & RosterFlags) => {
      const send: ClassOperation['send'] = (api, classId, flags) =>
        withRoster({ api, flags: options, context }, (roster) =>
          mutate(api, addDocument, { classId, count, baseVmid: options.base, ...roster, ...flags }),
        );
      return runOperation({ reference, send }, options, context);
    });
  addOperation(group, 'remove-students', 'remove students and delete their VMs')
    .argument('<number...>', 'student numbers', collectNumbers)
    .option(...yesOption)
    .action((reference: string, numbers: number[], options: OperationOptions) => {
      const send: ClassOperation['send'] = (api, classId, flags) =>
        mutate(api, removeDocument, { classId, numbers, ...flags });
      return runOperation({ reference, send, describe: describeLoss({ numbers }) }, options, context);
    });
  addOperation(group, 'reset', 'replace VMs with fresh clones of the latest revision')
    .argument('[number...]', 'student numbers', collectNumbers)
    .option('--all', 'reset the VMs of all students')
    .option('--teacher', 'reset the teacher VM')
    .option('--refresh-base', "rebuild the class's base template from the current original template")
    .option(...baseOption)
    .option(...yesOption)
    .action((reference: string, numbers: number[], options: OperationOptions) => {
      const { all, teacher, refreshBase } = options;
      if (numbers.length === 0 && !all && !teacher)
        throw new UsageError('Specify student numbers, --all or --teacher.');
      const input = { numbers, all, teacher, refreshBase, baseVmid: options.base };
      const send: ClassOperation['send'] = (api, classId, flags) =>
        mutate(api, resetDocument, { classId, ...input, ...flags });
      const describe = describeLoss(input);
      return runOperation({ reference, send, describe, previewsFirst: true }, options, context);
    });
  addOperation(group, 'delete', 'delete a class and the guests created for it')
    .option(...yesOption)
    .action((reference: string, options: OperationOptions) => {
      const send: ClassOperation['send'] = (api, classId, flags) =>
        mutate(api, deleteDocument, { classId, ...flags });
      return runOperation(
        { reference, send, describe: describeDeletion, previewsFirst: true },
        options,
        context,
      );
    });
}

const yesOption = ['--yes', 'skip confirmation (required without a terminal)'] as const;
const baseOption = [
  '--base <vmid>',
  'base template, kept copy or original to clone',
  parseVmidArgument,
] as const;

function addOperation(group: Command, name: string, description: string): Command {
  return addWatchOptions(addClassCommand(group, name, description)).option(
    '--dry-run',
    'show the plan without making changes',
  );
}

async function runOperation(
  operation: ClassOperation,
  options: OperationOptions,
  context: CliContext,
): Promise<void> {
  await withClass(operation.reference, options, { ...context, runsJobs: true }, async (api, id) => {
    const confirmed = await confirmOperation(api, id, operation, { options, context });
    const payload = await operation.send(api, id, { ...confirmed, dryRun: options.dryRun ?? false });
    await printOutcome(api, payload, { options, context });
  });
}

interface Invocation {
  readonly options: OperationOptions;
  readonly context: CliContext;
}

/** Asks the user to confirm an operation. Returns the inputs that say what was confirmed. */
async function confirmOperation(
  api: ApiClient,
  id: number,
  operation: ClassOperation,
  { options, context }: Invocation,
): Promise<ConfirmedFlags> {
  if (operation.describe === undefined || options.dryRun) return {};
  const showsPlan = operation.previewsFirst && !options.json;
  const isPreviewed = !options.yes && (showsPlan || canPrompt(options, context));
  const preview = isPreviewed ? await operation.send(api, id, { dryRun: true }) : undefined;
  const { plan, digest } = preview ?? {};
  if (plan && showsPlan) {
    writeBlocks(context, describePlannedBases(plan));
    for (const warning of plan.warnings) writeBlocks(context, [createNote('warning:', warning)]);
  }
  const classView = preview?.class ?? (await findClass(api, id));
  await confirmByName({ options, ...operation.describe(classView) }, context);
  return { confirm: classView.name, expectedDigest: digest };
}

function describePublication({ name }: ClassView) {
  const action = `shut down the teacher VM and give its files, machine ID and SSH host keys to every student in class ${name}`;
  return { action, names: [name] };
}

function describeDeletion({ name }: ClassView) {
  return { action: `delete the data of all guests created for class ${name}`, names: [name] };
}

/** Names the people whose VMs are deleted. If there is only one VM, its name also confirms. */
function describeLoss({ numbers, all, teacher }: { numbers: number[]; all?: boolean; teacher?: boolean }) {
  return ({ name, machines }: ClassView) => {
    const selected = machines.filter(({ role, number, vmid }) =>
      role === 'TEACHER' ? teacher : number !== null && (numbers.includes(number) || (all && vmid !== null)),
    );
    const people = selected.map(({ role, number, assignedTo }) =>
      role === 'TEACHER' ? 'the teacher' : (assignedTo ?? `student ${number}`),
    );
    const action = `delete the work of ${new Intl.ListFormat('en').format(people) || 'the selected students'} in class ${name}`;
    return {
      action,
      names: [name, ...(selected.length === 1 ? selected.flatMap((vm) => vm.name ?? []) : [])],
    };
  };
}

async function printOutcome(
  api: ApiClient,
  payload: OperationPayload,
  { options, context }: Invocation,
): Promise<void> {
  const { stdout } = context;
  if (!options.json && payload.plan) writeBlocks(context, describeClassPlan(payload.plan));
  const runs = payload.run ? await followRuns(api, [payload.run], { options, context }) : [];
  const found = payload.class ? await findClass(api, payload.class.databaseId) : null;
  if (options.json) writeJson(stdout, { class: found, plan: payload.plan, run: runs[0] ?? null });
  else if (found && !options.dryRun) writeBlocks(context, describeClassDetails(found));
  assertRunsSucceeded(runs);
}
