import type { Command } from 'commander';
import { mutate, type ApiClient } from '../../api/client.ts';
import type { ApiOptions } from '../../api/connection.ts';
import { graphql, mutation, type ResultOf } from '../../api/graphql.ts';
import { parsePositiveInt } from '../../arguments.ts';
import { confirmByName } from '../../confirmation.ts';
import type { CliContext } from '../../context.ts';
import { writeBlocks, writeJson } from '../../output/writer.ts';
import { runFields } from '../replication/run-view.ts';
import { addWatchOptions, followRuns, assertRunsSucceeded } from '../replication/run-watcher.ts';
import { addClassCommand, collectNumbers, withClass } from './arguments.ts';
import { addRosterOptions, withRoster, type RosterFlags } from './roster.ts';
import { classFields, classPlanFields, describeClassPlan, findClass, describeClassDetails } from './view.ts';

interface OperationOptions extends ApiOptions {
  readonly dryRun?: boolean;
  readonly students?: number;
  readonly fullClones?: boolean;
  readonly refreshBase?: boolean;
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
      run {
        ...RunFields
      }
    }
  `,
  [classFields, classPlanFields, runFields],
);

const deployDocument = graphql(mutation('deployClass', '...ClassRunFields'), [classRunFields]);
const addDocument = graphql(mutation('addStudents', '...ClassRunFields'), [classRunFields]);
const resetDocument = graphql(mutation('resetStudent', '...ClassRunFields'), [classRunFields]);
const deleteDocument = graphql(mutation('deleteClass', '...ClassRunFields'), [classRunFields]);
const removeDocument = graphql(mutation('removeStudents', '...ClassRunFields'), [classRunFields]);

type OperationPayload = ResultOf<typeof classRunFields>;

interface ClassOperation {
  /** Name or ID of the class. */
  readonly reference: string;
  readonly send: (
    api: ApiClient,
    flags: { id: string; confirm?: string; dryRun: boolean },
  ) => Promise<OperationPayload>;
  /** Student numbers identifying the VMs to delete. An empty list deletes every VM in the class. */
  readonly removes?: readonly number[];
}

/** Registers `hub class deploy`, `add-students`, `remove-students`, `reset` and `delete`. */
export function registerClassOperations(group: Command, context: CliContext): void {
  addOperation(group, 'deploy', "create a class's missing VMs; safe to repeat")
    .option('--students <number>', 'change the number of students', parsePositiveInt)
    .option('--full-clones', 'allow full clones if linked clones are not possible')
    .action((reference: string, options: OperationOptions) => {
      const input = { students: options.students, allowFullClones: options.fullClones };
      const send: ClassOperation['send'] = (api, flags) =>
        mutate(api, deployDocument, { ...input, ...flags });
      return runOperation({ reference, send }, options, context);
    });
  addRosterOptions(addOperation(group, 'add-students', 'add student VMs to a class'))
    .argument('[count]', 'number of unnamed students to add', parsePositiveInt)
    .action((reference: string, count: number | undefined, options: OperationOptions & RosterFlags) => {
      const send: ClassOperation['send'] = (api, flags) =>
        withRoster({ api, flags: options, context }, (roster) =>
          mutate(api, addDocument, { count, ...roster, ...flags }),
        );
      return runOperation({ reference, send }, options, context);
    });
  addOperation(group, 'remove-students', 'remove students and delete their VMs')
    .argument('<number...>', 'student numbers', collectNumbers)
    .option(...yesOption)
    .action((reference: string, numbers: number[], options: OperationOptions) => {
      const send: ClassOperation['send'] = (api, flags) => mutate(api, removeDocument, { numbers, ...flags });
      return runOperation({ reference, send, removes: numbers }, options, context);
    });
  addOperation(group, 'reset', 'replace student VMs with fresh clones')
    .argument('<number...>', 'student numbers', collectNumbers)
    .option('--refresh-base', "rebuild the class's base template from the current original template")
    .option(...yesOption)
    .action((reference: string, numbers: number[], options: OperationOptions) => {
      const input = { numbers, refreshBase: options.refreshBase ?? false };
      const send: ClassOperation['send'] = (api, flags) => mutate(api, resetDocument, { ...input, ...flags });
      return runOperation({ reference, send, removes: numbers }, options, context);
    });
  addOperation(group, 'delete', 'delete a class and the guests created for it')
    .option(...yesOption)
    .action((reference: string, options: OperationOptions) => {
      const send: ClassOperation['send'] = (api, flags) => mutate(api, deleteDocument, flags);
      return runOperation({ reference, send, removes: [] }, options, context);
    });
}

const yesOption = ['--yes', 'skip confirmation (required without a terminal)'] as const;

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
    const confirm = await confirmOperation(api, id, operation, { options, context });
    const flags = { id, dryRun: options.dryRun ?? false, ...(confirm !== undefined && { confirm }) };
    const payload = await operation.send(api, flags);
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
  id: string,
  operation: ClassOperation,
  { options, context }: Invocation,
): Promise<string | undefined> {
  const { removes } = operation;
  if (removes === undefined || options.dryRun) return undefined;
  const { name, machines } = await findClass(api, id);
  const students = removes.map((number) => machines.find((machine) => machine.number === number)?.name);
  const [only, ...others] = students.flatMap((student) => student ?? []);
  const guests = removes.length === 0 ? 'all guests created for' : `${students.length} of the student VMs in`;
  const action = `delete the data of ${guests} class ${name}`;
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
  const found = payload.class ? await findClass(api, String(payload.class.databaseId)) : null;
  if (options.json) writeJson(stdout, { class: found, plan: payload.plan, run: runs[0] ?? null });
  else if (found && !options.dryRun) writeBlocks(context, describeClassDetails(found));
  assertRunsSucceeded(runs);
}
