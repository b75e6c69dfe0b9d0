import type { Command } from 'commander';
import { throwOnUserErrors, type ApiClient } from '../../api/client.ts';
import { addApiOptions, withApi, type ApiOptions } from '../../api/connection.ts';
import { graphql, type ResultOf } from '../../api/graphql.ts';
import { parsePositiveInt } from '../../arguments.ts';
import { confirmByName } from '../../confirmation.ts';
import type { CliContext } from '../../context.ts';
import { CommandFailed } from '../../errors.ts';
import { writeBlocks, writeJson } from '../../output/writer.ts';
import { runFields } from '../replication/run-view.ts';
import { addWatchOptions, followRuns, assertRunsSucceeded } from '../replication/run-watcher.ts';
import { classFields, classPlanFields, describeClassPlan, findClass, describeClassDetails } from './view.ts';

interface OperationOptions extends ApiOptions {
  readonly dryRun?: boolean;
  readonly students?: number;
  readonly fullClones?: boolean;
  readonly refreshBase?: boolean;
  readonly yes?: boolean;
  readonly timeout?: number;
}

const deployDocument = graphql(
  `
    mutation ($input: DeployClassInput!) {
      payload: deployClass(input: $input) {
        class {
          ...ClassFields
        }
        plan {
          ...ClassPlanFields
        }
        run {
          ...RunFields
        }
        userErrors {
          code
          message
        }
      }
    }
  `,
  [classFields, classPlanFields, runFields],
);

const addDocument = graphql(
  `
    mutation ($input: AddStudentsInput!) {
      payload: addStudents(input: $input) {
        class {
          ...ClassFields
        }
        plan {
          ...ClassPlanFields
        }
        run {
          ...RunFields
        }
        userErrors {
          code
          message
        }
      }
    }
  `,
  [classFields, classPlanFields, runFields],
);

const resetDocument = graphql(
  `
    mutation ($input: ResetStudentInput!) {
      payload: resetStudent(input: $input) {
        class {
          ...ClassFields
        }
        plan {
          ...ClassPlanFields
        }
        run {
          ...RunFields
        }
        userErrors {
          code
          message
        }
      }
    }
  `,
  [classFields, classPlanFields, runFields],
);

const deleteDocument = graphql(
  `
    mutation ($input: DeleteClassInput!) {
      payload: deleteClass(input: $input) {
        class {
          ...ClassFields
        }
        plan {
          ...ClassPlanFields
        }
        run {
          ...RunFields
        }
        userErrors {
          code
          message
        }
      }
    }
  `,
  [classFields, classPlanFields, runFields],
);

type OperationPayload = ResultOf<typeof deployDocument>['payload'];

interface ClassOperation {
  readonly classId: number;
  readonly send: (
    api: ApiClient,
    flags: { confirm?: string; dryRun: boolean },
  ) => Promise<{ payload: OperationPayload }>;
  /** Student numbers identifying the VMs to delete. An empty list deletes every VM in the class. */
  readonly removes?: readonly number[];
}

/** Registers `hub class deploy`, `add-students`, `reset` and `delete`. */
export function registerClassOperations(group: Command, context: CliContext): void {
  addOperation(group, 'deploy', "create a class's missing VMs; safe to repeat")
    .option('--students <number>', 'change the number of students', parsePositiveInt)
    .option('--full-clones', 'allow full clones if linked clones are not possible')
    .action((classId: number, options: OperationOptions) => {
      const input = { classId, students: options.students, allowFullClones: options.fullClones };
      const send: ClassOperation['send'] = (api, flags) =>
        api.request(deployDocument, { input: { ...input, ...flags } });
      return runOperation({ classId, send }, options, context);
    });
  addOperation(group, 'add-students', 'add student VMs to a class')
    .argument('<count>', 'number of students to add', parsePositiveInt)
    .action((classId: number, count: number, options: OperationOptions) => {
      const send: ClassOperation['send'] = (api, flags) =>
        api.request(addDocument, { input: { classId, count, ...flags } });
      return runOperation({ classId, send }, options, context);
    });
  addOperation(group, 'reset', 'replace student VMs with fresh clones')
    .argument('<number...>', 'student numbers', collectCounts)
    .option('--refresh-base', "rebuild the class's base template from the current original template")
    .option(...yesOption)
    .action((classId: number, numbers: number[], options: OperationOptions) => {
      const input = { classId, numbers, refreshBase: options.refreshBase ?? false };
      const send: ClassOperation['send'] = (api, flags) =>
        api.request(resetDocument, { input: { ...input, ...flags } });
      return runOperation({ classId, send, removes: numbers }, options, context);
    });
  addOperation(group, 'delete', 'delete a class and the guests created for it')
    .option(...yesOption)
    .action((classId: number, options: OperationOptions) => {
      const send: ClassOperation['send'] = (api, flags) =>
        api.request(deleteDocument, { input: { classId, ...flags } });
      return runOperation({ classId, send, removes: [] }, options, context);
    });
}

const yesOption = ['--yes', 'skip confirmation (required without a terminal)'] as const;

function addOperation(group: Command, name: string, description: string): Command {
  const command = group
    .command(name)
    .description(description)
    .argument('<class>', 'class ID', parsePositiveInt);
  return addApiOptions(addWatchOptions(command).option('--dry-run', 'show the plan without making changes'));
}

function collectCounts(text: string, before: readonly number[] | undefined): number[] {
  return [...(before ?? []), parsePositiveInt(text)];
}

async function runOperation(
  operation: ClassOperation,
  options: OperationOptions,
  context: CliContext,
): Promise<void> {
  await withApi(options, { ...context, runsJobs: true }, async (api) => {
    const confirm = await confirmOperation(api, operation, { options, context });
    const flags = { dryRun: options.dryRun ?? false, ...(confirm !== undefined && { confirm }) };
    const { payload } = await operation.send(api, flags);
    throwOnUserErrors(payload.userErrors);
    await printOutcome(api, payload, { options, context });
  });
}

interface Invocation {
  readonly options: OperationOptions;
  readonly context: CliContext;
}

/** Asks the user to confirm a destructive operation. Returns the class name for the `confirm` input. */
async function confirmOperation(
  api: ApiClient,
  operation: ClassOperation,
  { options, context }: Invocation,
): Promise<string | undefined> {
  const { removes, classId } = operation;
  if (removes === undefined || options.dryRun) return undefined;
  const found = await findClass(api, classId);
  if (found === null)
    throw new CommandFailed('CLASS_NOT_FOUND', `Class ${classId} not found. See: hub class list`);
  const { name, machines } = found;
  const students = removes.map((number) => machines.find((machine) => machine.number === number)?.name);
  const [only, ...others] = students.flatMap((student) => student ?? []);
  const action =
    removes.length === 0
      ? `remove all guests created for class ${name}`
      : `replace ${students.length} of the student VMs in class ${name}`;
  const names = only !== undefined && others.length === 0 ? [name, only] : [name];
  await confirmByName({ options, action, names }, context);
  return name;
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
