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

/** One mutation that works on a class. */
interface ClassOperation {
  readonly classId: number;
  readonly send: (
    api: ApiClient,
    flags: { confirm?: string; dryRun: boolean },
  ) => Promise<{ payload: OperationPayload }>;
  /** Of work that removes machines that somebody may work with: the students meant, all when there are none. */
  readonly removes?: readonly number[];
}

/** `hub class deploy|add-students|reset|delete`: each plans, does it as a run, and shows it. */
export function registerClassOperations(group: Command, surroundings: CliContext): void {
  addOperation(group, 'deploy', 'make what is missing of a class; repeating it mends the class')
    .option('--students <number>', 'as many students from now on', parsePositiveInt)
    .option('--full-clones', 'allow full copies where linked clones cannot be made')
    .action((classId: number, options: OperationOptions) => {
      const input = { classId, students: options.students, allowFullClones: options.fullClones };
      const send: ClassOperation['send'] = (api, flags) =>
        api.request(deployDocument, { input: { ...input, ...flags } });
      return runOperation({ classId, send }, options, surroundings);
    });
  addOperation(group, 'add-students', 'machines for more students')
    .argument('<count>', 'how many more', parsePositiveInt)
    .action((classId: number, count: number, options: OperationOptions) => {
      const send: ClassOperation['send'] = (api, flags) =>
        api.request(addDocument, { input: { classId, count, ...flags } });
      return runOperation({ classId, send }, options, surroundings);
    });
  addOperation(group, 'reset', "replace students' machines by fresh ones")
    .argument('<number...>', "the students' numbers", collectCounts)
    .option('--refresh-base', 'from the original as it is now')
    .option(...yesOption)
    .action((classId: number, numbers: number[], options: OperationOptions) => {
      const input = { classId, numbers, refreshBase: options.refreshBase ?? false };
      const send: ClassOperation['send'] = (api, flags) =>
        api.request(resetDocument, { input: { ...input, ...flags } });
      return runOperation({ classId, send, removes: numbers }, options, surroundings);
    });
  addOperation(group, 'delete', 'remove what was made for a class; everything else stays')
    .option(...yesOption)
    .action((classId: number, options: OperationOptions) => {
      const send: ClassOperation['send'] = (api, flags) =>
        api.request(deleteDocument, { input: { classId, ...flags } });
      return runOperation({ classId, send, removes: [] }, options, surroundings);
    });
}

const yesOption = ['--yes', 'do not ask; needed where there is no terminal'] as const;

function addOperation(group: Command, name: string, description: string): Command {
  const command = group
    .command(name)
    .description(description)
    .argument('<class>', 'number of the class', parsePositiveInt);
  return addApiOptions(addWatchOptions(command).option('--dry-run', 'only say what would be done'));
}

function collectCounts(text: string, before: readonly number[] | undefined): number[] {
  return [...(before ?? []), parsePositiveInt(text)];
}

async function runOperation(
  work: ClassOperation,
  options: OperationOptions,
  surroundings: CliContext,
): Promise<void> {
  await withApi(options, { ...surroundings, runsJobs: true }, async (api) => {
    const confirm = await confirmOperation(api, work, { options, surroundings });
    const flags = { dryRun: options.dryRun ?? false, ...(confirm !== undefined && { confirm }) };
    const { payload } = await work.send(api, flags);
    throwOnUserErrors(payload.userErrors);
    await printOutcome(api, payload, { options, surroundings });
  });
}

interface Invocation {
  readonly options: OperationOptions;
  readonly surroundings: CliContext;
}

/** What the API wants to hear where guests go: the name of the class, which a person has said by `--yes` or by typing. */
async function confirmOperation(
  api: ApiClient,
  work: ClassOperation,
  { options, surroundings }: Invocation,
): Promise<string | undefined> {
  const { removes, classId } = work;
  if (removes === undefined || options.dryRun) return undefined;
  const found = await findClass(api, classId);
  if (found === null) throw new CommandFailed('CLASS_NOT_FOUND', `there is no class ${classId}`);
  const { name, machines } = found;
  const students = removes.map((number) => machines.find((machine) => machine.number === number)?.name);
  const [only, ...others] = students.flatMap((student) => student ?? []);
  const action =
    removes.length === 0
      ? `remove all that was made for class ${name}`
      : `replace ${students.length} machines of class ${name}`;
  const names = only !== undefined && others.length === 0 ? [name, only] : [name];
  await confirmByName({ options, action, names }, surroundings);
  return name;
}

async function printOutcome(
  api: ApiClient,
  payload: OperationPayload,
  { options, surroundings }: Invocation,
): Promise<void> {
  const { stdout } = surroundings;
  if (!options.json && payload.plan) writeBlocks(surroundings, describeClassPlan(payload.plan));
  const runs = payload.run ? await followRuns(api, [payload.run], { options, surroundings }) : [];
  const found = payload.class ? await findClass(api, payload.class.databaseId) : null;
  if (options.json) writeJson(stdout, { class: found, plan: payload.plan, run: runs[0] ?? null });
  else if (found && !options.dryRun) writeBlocks(surroundings, describeClassDetails(found));
  assertRunsSucceeded(runs);
}
