import type { Command } from 'commander';
import { throwOnUserErrors } from '../../api/client.ts';
import { addApiOptions, withApi, type ApiOptions } from '../../api/connection.ts';
import { graphql } from '../../api/graphql.ts';
import { parsePositiveInt, parseVmidArgument } from '../../arguments.ts';
import type { CliContext } from '../../context.ts';
import { CommandFailed } from '../../errors.ts';
import { writeBlocks, writeJson } from '../../output/writer.ts';
import { registerClassOperations } from './operations.ts';
import { classFields, describeClasses, findClass, listClasses, describeClassDetails } from './view.ts';

interface CreateOptions extends ApiOptions {
  readonly cluster: string;
  readonly source: number;
  readonly teacher?: string;
  readonly students?: number;
  readonly node?: string[];
  readonly pool?: string;
  readonly pattern?: string;
  readonly teacherMachine?: boolean;
  readonly start?: boolean;
}

const createExample = `
Example:
  hub class create "Rust 101" --cluster lab --source 9000 --students 20
  hub class deploy 1
`;

export function registerClass(program: Command, context: CliContext): void {
  const group = program.command('class').description('manage classes of teacher and student VMs');
  addApiOptions(group.command('list').description('list classes')).action((options: ApiOptions) =>
    printClasses(options, context),
  );
  const show = group
    .command('show')
    .description('show a class and its VMs')
    .argument('<class>', 'class ID', parsePositiveInt);
  addApiOptions(show).action((id: number, options: ApiOptions) => printClass(id, options, context));
  const create = group
    .command('create')
    .description('create a class without deploying its VMs')
    .argument('<name>', 'class name')
    .requiredOption('--cluster <id>', 'cluster to deploy to')
    .requiredOption(
      '--source <vmid>',
      'VMID of the original template to create the class from',
      parseVmidArgument,
    )
    .option('--teacher <name>', 'teacher name')
    .option('--students <number>', 'number of students', parsePositiveInt)
    .option('--node <name...>', 'nodes for student VMs (default: all)')
    .option('--pool <id>', 'resource pool for the VMs')
    .option('--pattern <pattern>', 'name pattern for student VMs, such as <class>-<nn>')
    .option('--start', 'start student VMs after creating them')
    .option('--no-teacher-machine', 'do not create a teacher VM')
    .addHelpText('after', createExample);
  addApiOptions(create).action((name: string, options: CreateOptions) => createClass(name, options, context));
  registerClassOperations(group, context);
}

async function printClasses(options: ApiOptions, context: CliContext): Promise<void> {
  const classes = await withApi(options, context, listClasses);
  if (options.json) return writeJson(context.stdout, classes);
  writeBlocks(context, describeClasses(classes));
}

async function printClass(id: number, options: ApiOptions, context: CliContext): Promise<void> {
  const found = await withApi(options, context, (api) => findClass(api, id));
  if (!found) throw new CommandFailed('CLASS_NOT_FOUND', `Class ${id} not found. See: hub class list`);
  if (options.json) return writeJson(context.stdout, found);
  writeBlocks(context, describeClassDetails(found));
}

const createDocument = graphql(
  `
    mutation ($input: CreateClassInput!) {
      createClass(input: $input) {
        class {
          ...ClassFields
        }
        userErrors {
          code
          message
        }
      }
    }
  `,
  [classFields],
);

async function createClass(name: string, options: CreateOptions, context: CliContext): Promise<void> {
  const { cluster, source, teacher, students, node, pool, pattern, teacherMachine, start } = options;
  const settings = { teacher, students, nodes: node, pool, namePattern: pattern, teacherMachine, start };
  const input = { name, clusterId: cluster, sourceVmid: source, ...settings };
  const result = await withApi(options, { ...context, needsClusters: true }, (api) =>
    api.request(createDocument, { input }),
  );
  throwOnUserErrors(result.createClass.userErrors);
  const created = result.createClass.class;
  if (options.json) return writeJson(context.stdout, created);
  if (created) writeBlocks(context, describeClassDetails(created));
}
