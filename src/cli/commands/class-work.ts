import type { Command } from 'commander';
import { graphql, type ResultOf } from '../api/graphql.ts';
import { refuseUserErrors, type HubApi } from '../api/hub-api.ts';
import { addApiOptions, withApi, type ApiOptions } from '../api/open-api.ts';
import { classFields, classPlanFields, describeClassPlan, findClass, tellClass } from '../classes.ts';
import { CommandFailed } from '../cli-error.ts';
import { confirmByName } from '../confirm-by-name.ts';
import { addWatchOptions, followRuns, judgeRuns } from '../follow-runs.ts';
import { writeBlocks, writeJson } from '../output.ts';
import { readCount } from '../request-options.ts';
import { runFields } from '../runs.ts';
import type { Surroundings } from '../surroundings.ts';

interface WorkOptions extends ApiOptions {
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

type ClassWork = ResultOf<typeof deployDocument>['payload'];

/** One mutation that works on a class. */
interface Work {
  readonly classId: number;
  readonly send: (
    api: HubApi,
    flags: { confirm?: string; dryRun: boolean },
  ) => Promise<{ payload: ClassWork }>;
  /** Of work that removes machines that somebody may work with: the students meant, all when there are none. */
  readonly removes?: readonly number[];
}

/** `hub class deploy|add-students|reset|delete`: each plans, does it as a run, and shows it. */
export function registerClassWork(group: Command, surroundings: Surroundings): void {
  addWork(group, 'deploy', 'make what is missing of a class; repeating it mends the class')
    .option('--students <number>', 'as many students from now on', readCount)
    .option('--full-clones', 'allow full copies where linked clones cannot be made')
    .action((classId: number, options: WorkOptions) => {
      const input = { classId, students: options.students, allowFullClones: options.fullClones };
      const send: Work['send'] = (api, flags) => api.ask(deployDocument, { input: { ...input, ...flags } });
      return carryOut({ classId, send }, options, surroundings);
    });
  addWork(group, 'add-students', 'machines for more students')
    .argument('<count>', 'how many more', readCount)
    .action((classId: number, count: number, options: WorkOptions) => {
      const send: Work['send'] = (api, flags) =>
        api.ask(addDocument, { input: { classId, count, ...flags } });
      return carryOut({ classId, send }, options, surroundings);
    });
  addWork(group, 'reset', "replace students' machines by fresh ones")
    .argument('<number...>', "the students' numbers", collectCounts)
    .option('--refresh-base', 'from the original as it is now')
    .option(...yesOption)
    .action((classId: number, numbers: number[], options: WorkOptions) => {
      const input = { classId, numbers, refreshBase: options.refreshBase ?? false };
      const send: Work['send'] = (api, flags) => api.ask(resetDocument, { input: { ...input, ...flags } });
      return carryOut({ classId, send, removes: numbers }, options, surroundings);
    });
  addWork(group, 'delete', 'remove what was made for a class; everything else stays')
    .option(...yesOption)
    .action((classId: number, options: WorkOptions) => {
      const send: Work['send'] = (api, flags) => api.ask(deleteDocument, { input: { classId, ...flags } });
      return carryOut({ classId, send, removes: [] }, options, surroundings);
    });
}

const yesOption = ['--yes', 'do not ask; needed where there is no terminal'] as const;

function addWork(group: Command, name: string, description: string): Command {
  const command = group
    .command(name)
    .description(description)
    .argument('<class>', 'number of the class', readCount);
  return addApiOptions(addWatchOptions(command).option('--dry-run', 'only say what would be done'));
}

function collectCounts(text: string, before: readonly number[] | undefined): number[] {
  return [...(before ?? []), readCount(text)];
}

async function carryOut(work: Work, options: WorkOptions, surroundings: Surroundings): Promise<void> {
  await withApi(options, { ...surroundings, working: true }, async (api) => {
    const confirm = await confirmWork(api, work, { options, surroundings });
    const flags = { dryRun: options.dryRun ?? false, ...(confirm !== undefined && { confirm }) };
    const { payload } = await work.send(api, flags);
    refuseUserErrors(payload.userErrors);
    await showOutcome(api, payload, { options, surroundings });
  });
}

interface Working {
  readonly options: WorkOptions;
  readonly surroundings: Surroundings;
}

/** What the API wants to hear where guests go: the name of the class, which a person has said by `--yes` or by typing. */
async function confirmWork(
  api: HubApi,
  work: Work,
  { options, surroundings }: Working,
): Promise<string | undefined> {
  const { removes, classId } = work;
  if (removes === undefined || options.dryRun) return undefined;
  const found = await findClass(api, classId);
  if (found === null) throw new CommandFailed('CLASS_NOT_FOUND', `there is no class ${classId}`);
  const { name, machines } = found;
  const students = removes.map((number) => machines.find((machine) => machine.number === number)?.name);
  const [only, ...others] = students.flatMap((student) => student ?? []);
  const what =
    removes.length === 0
      ? `remove all that was made for class ${name}`
      : `replace ${students.length} machines of class ${name}`;
  const names = only !== undefined && others.length === 0 ? [name, only] : [name];
  await confirmByName({ options, what, names }, surroundings);
  return name;
}

async function showOutcome(
  api: HubApi,
  payload: ClassWork,
  { options, surroundings }: Working,
): Promise<void> {
  const { stdout } = surroundings;
  if (!options.json && payload.plan) writeBlocks(surroundings, describeClassPlan(payload.plan));
  const runs = payload.run ? await followRuns(api, [payload.run], { options, surroundings }) : [];
  const found = payload.class ? await findClass(api, payload.class.databaseId) : null;
  if (options.json) writeJson(stdout, { class: found, plan: payload.plan, run: runs[0] ?? null });
  else if (found && !options.dryRun) writeBlocks(surroundings, tellClass(found));
  judgeRuns(runs);
}
