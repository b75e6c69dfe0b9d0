import { InvalidArgumentError, type Command } from 'commander';
import { toPrintable } from '../../../telemetry/printable.ts';
import { mutate, type ApiClient } from '../../api/client.ts';
import { addApiOptions, withApi, type ApiOptions } from '../../api/connection.ts';
import { graphql, mutation } from '../../api/graphql.ts';
import {
  parsePositiveInt,
  parseTemplateArgument,
  parseVmidArgument,
  type TemplateReference,
} from '../../arguments.ts';
import type { CliContext } from '../../context.ts';
import { writeBlocks, writeJson } from '../../output/writer.ts';
import { hasLookupResult, locateCluster } from '../clusters/locate.ts';
import { resolveOriginal } from '../originals.ts';
import { addClassCommand, dhcpOption, teacherAccessOption, withClass } from './arguments.ts';
import { registerClassAttachments, registerClassEditing } from './editing.ts';
import { registerClassOperations } from './operations.ts';
import { registerClassPower } from './power.ts';
import { addRosterOptions, withRoster, type RosterFlags } from './roster.ts';
import { classPlanFields, describeClasses, describeClassPlan, listClasses, printClass } from './view.ts';

interface CreateOptions extends RosterFlags {
  readonly cluster?: string;
  readonly source: TemplateReference;
  readonly description?: string;
  readonly storage?: string;
  readonly snapshot?: string;
  readonly tag?: string[];
  readonly vmids?: { first: number; last: number };
  readonly fullClones?: boolean;
  readonly dryRun?: boolean;
  readonly teacher?: string;
  readonly teacherAccess?: string;
  readonly dhcp?: boolean;
  readonly students?: number;
  readonly node?: string[];
  readonly pool?: string;
  readonly pattern?: string;
  readonly teacherMachine?: boolean;
  readonly start?: boolean;
}

const createExample = `
Example:
  template-hub class create "Rust 101" --source noble --roster students.csv
  template-hub class deploy "Rust 101" --teacher-only
  template-hub class publish "Rust 101"
`;

export function registerClass(group: Command, context: CliContext): void {
  addApiOptions(group.command('list').description('list classes')).action((options: ApiOptions) =>
    printClasses(options, context),
  );
  addClassCommand(group, 'show', 'show a class and its VMs').action(
    (reference: string, options: ApiOptions) =>
      withClass(reference, options, context, (api, id) => printClass(api, id, options, context)),
  );
  addClassCommand(group, 'export', 'print the students and their VMs as CSV').action(
    (reference: string, options: ApiOptions) => exportClass(reference, options, context),
  );
  const create = group
    .command('create')
    .description('create a class without deploying its VMs')
    .argument('<name>', 'class name')
    .option('--cluster <id>', 'cluster to deploy to (default: the only one with the source)')
    .requiredOption(
      '--source <template>',
      'name or VMID of an original, or family@channel',
      parseTemplateArgument,
    );
  addRosterOptions(create)
    .option('--description <text>', 'description of the class')
    .option('--teacher <name>', 'teacher name to display; gives no access')
    .option(...teacherAccessOption)
    .option('--students <number>', 'number of students', parsePositiveInt)
    .option('--node <name...>', 'nodes for student VMs (default: all)')
    .option('--pool <id>', 'resource pool for the VMs')
    .option('--pattern <pattern>', 'name pattern for student VMs, such as <class>-<nn>')
    .option('--start', 'start student VMs after creating them')
    .option(...dhcpOption)
    .option('--no-teacher-machine', 'do not create a teacher VM')
    .option('--storage <id>', 'storage for the teacher VM and base templates')
    .option('--snapshot <name>', 'name of the snapshot to take of each new student VM')
    .option('--tag <tag...>', 'Proxmox tags for the VMs')
    .option('--vmids <first-last>', 'VMID range to reserve', parseRange)
    .option('--full-clones', 'allow full clones if linked clones are not possible')
    .option('--dry-run', 'show the deployment plan without creating the class')
    .addHelpText('after', createExample);
  addApiOptions(create).action((name: string, options: CreateOptions) => createClass(name, options, context));
  registerClassOperations(group, context);
  registerClassPower(group, context);
  registerClassEditing(group, context);
  registerClassAttachments(group, context);
}

async function printClasses(options: ApiOptions, context: CliContext): Promise<void> {
  const classes = await withApi(options, context, listClasses);
  if (options.json) writeJson(context.stdout, classes);
  else writeBlocks(context, describeClasses(classes));
}

const exportDocument = graphql(`
  query ($id: ID!) {
    class(id: $id) {
      csv
    }
  }
`);

async function exportClass(reference: string, options: ApiOptions, context: CliContext): Promise<void> {
  const result = await withClass(reference, options, context, (api, id) =>
    api.request(exportDocument, { id: String(id) }),
  );
  if (options.json) {
    writeJson(context.stdout, result.class);
    return;
  }
  for (const line of result.class?.csv.trimEnd().split('\n') ?? [])
    context.stdout.write(`${toPrintable(line)}\n`);
}

async function resolveSource(api: ApiClient, { source, cluster, server }: CreateOptions) {
  const isChannel = typeof source === 'string' && source.includes('@');
  // A server's caller may be a teacher, who cannot scan.
  const scan = server === undefined;
  const has = isChannel ? hasLookupResult : undefined;
  const clusterId = cluster ?? (await locateCluster(api, [source], { cluster, has, scan }));
  if (isChannel) return { clusterId, source };
  const { vmid } = await resolveOriginal(api, source, { cluster: clusterId, scan });
  return { clusterId, sourceVmid: vmid };
}

function parseRange(text: string): CreateOptions['vmids'] {
  const [, first, last] = /^(\d+)-(\d+)$/.exec(text) ?? [];
  if (first && last) return { first: parseVmidArgument(first), last: parseVmidArgument(last) };
  throw new InvalidArgumentError('Expected a range of VMIDs such as 10000-10099.');
}

const createDocument = graphql(mutation('createClass', 'class { databaseId } plan { ...ClassPlanFields }'), [
  classPlanFields,
]);

async function createClass(name: string, options: CreateOptions, context: CliContext): Promise<void> {
  const { teacher, students, node, pool, pattern, teacherMachine, start } = options;
  const settings = { teacher, students, nodes: node, pool, namePattern: pattern, teacherMachine, start };
  const { description, storage, snapshot, tag: tags, vmids, fullClones: allowFullClones, dryRun } = options;
  const { dhcp, teacherAccess } = options;
  const cloning = { storage, snapshot, tags, vmids, allowFullClones, dhcp, teacherAccess };
  const input = { name, description, dryRun, ...settings, ...cloning };
  await withApi(options, { ...context, needsClusters: true }, async (api) => {
    const source = await resolveSource(api, options);
    const { class: created, plan } = await withRoster({ api, flags: options, context }, (roster) =>
      mutate(api, createDocument, { ...input, ...source, ...roster }),
    );
    if (created) await printClass(api, created.databaseId, options, context);
    else if (options.json) writeJson(context.stdout, { plan });
    else if (plan) writeBlocks(context, describeClassPlan(plan));
  });
}
