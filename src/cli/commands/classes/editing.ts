import type { Command } from 'commander';
import { mutate, throwOnUserErrors } from '../../api/client.ts';
import type { ApiOptions } from '../../api/connection.ts';
import { graphql, mutation } from '../../api/graphql.ts';
import {
  parsePositiveInt,
  parseTemplateArgument,
  parseVmidArgument,
  type TemplateReference,
} from '../../arguments.ts';
import type { CliContext } from '../../context.ts';
import { writeBlocks, writeJson } from '../../output/writer.ts';
import { resolveOriginal } from '../originals.ts';
import { runFields } from '../replication/run-view.ts';
import { addWatchOptions, assertRunsSucceeded, followRuns } from '../replication/run-watcher.ts';
import { addClassCommand, dhcpOption, teacherAccessOption, withClass } from './arguments.ts';
import { classPlanFields, describeClassPlan, printClass } from './view.ts';

interface EditOptions extends ApiOptions {
  readonly name?: string;
  readonly teacher?: string;
  readonly teacherAccess?: string;
  readonly dhcp?: boolean;
  readonly description?: string;
  readonly node?: string[];
  readonly allNodes?: boolean;
  readonly start?: boolean;
  readonly fullClones?: boolean;
  readonly owner?: string;
}

interface StudentOptions extends ApiOptions {
  readonly name?: string;
  readonly user?: string;
  readonly teacher?: boolean;
}

interface TemplateOptions extends ApiOptions {
  readonly cluster?: string;
  readonly node?: string;
  readonly source?: TemplateReference;
  readonly writeMarker?: boolean;
  readonly replicate?: boolean;
  readonly timeout?: number;
  readonly dryRun?: boolean;
}

const clusterDocument = graphql(`
  query ($id: ID!) {
    class(id: $id) {
      cluster {
        clusterId
      }
    }
  }
`);
const classDocument = graphql(mutation('updateClass', '__typename'));
const studentDocument = graphql(mutation('updateStudent', '__typename'));
const attachDocument = graphql(mutation('attachClassMachine', '__typename'));
const templateDocument = graphql(
  mutation(
    'registerClassTemplate',
    `registration { vmid name node }
    plan { ...ClassPlanFields }
    run { ...RunFields }
    userErrors { code message field commands }`,
  ),
  [classPlanFields, runFields],
);

/** Registers `template-hub class edit` and `edit-student`. */
export function registerClassEditing(group: Command, context: CliContext): void {
  addClassCommand(group, 'edit', 'change the settings or the owner of a class')
    .option('--name <name>', 'class name')
    .option('--teacher <name>', 'teacher name to display; gives no access')
    .option(...teacherAccessOption)
    .option('--description <text>', 'description of the class')
    .option('--node <name...>', 'nodes for new student VMs')
    .option('--all-nodes', 'place new student VMs on all nodes that the replication policy allows')
    .option('--start', 'start student VMs after creating them')
    .option('--no-start', 'leave new student VMs stopped')
    .option(...dhcpOption)
    .option('--no-dhcp', "keep the template's IP addresses in new VMs")
    .option('--full-clones', 'allow full clones if linked clones are not possible')
    .option('--no-full-clones', 'require linked clones')
    .option('--owner <id>', 'new owner, as token:<ID> or oidc:<subject>')
    .action((reference: string, options: EditOptions) =>
      withClass(reference, options, context, async (api, id) => {
        const { name, teacher, description, start, fullClones: allowFullClones, owner: ownerId } = options;
        const nodes = options.allNodes ? [] : options.node;
        const input = { classId: id, name, teacher, description, nodes, start, allowFullClones, ownerId };
        await mutate(api, classDocument, {
          ...input,
          teacherAccess: options.teacherAccess,
          dhcp: options.dhcp,
        });
        await printClass(api, id, options, context);
      }),
    );
  addClassCommand(group, 'edit-student', "change a student's name or Proxmox user")
    .argument('<number>', 'student number', parsePositiveInt)
    .option('--name <name>', 'student name')
    .option('--user <name@realm>', 'Proxmox user with access to the VM; "" for none')
    .action((reference: string, number: number, options: StudentOptions) =>
      withClass(reference, options, context, async (api, id) => {
        const input = { classId: id, number, name: options.name, proxmoxUser: options.user };
        await mutate(api, studentDocument, input);
        await printClass(api, id, options, context);
      }),
    );
}

/** Registers `template-hub class attach` and `register-template`. */
export function registerClassAttachments(group: Command, context: CliContext): void {
  addClassCommand(group, 'attach', 'add an existing VM to a class')
    .argument('<vmid>', 'VMID of the VM', parseVmidArgument)
    .option('--name <name>', 'person the VM is assigned to')
    .option('--teacher', 'attach the VM as the teacher VM')
    .action((reference: string, vmid: number, options: StudentOptions) =>
      withClass(reference, options, context, async (api, id) => {
        const role = options.teacher ? 'TEACHER' : 'STUDENT';
        const input = { classId: id, vmid, role, assignedTo: options.name } as const;
        await mutate(api, attachDocument, input);
        await printClass(api, id, options, context);
      }),
    );
  addWatchOptions(addClassCommand(group, 'register-template', 'use an existing template as a base template'))
    .argument('<vmid>', 'VMID of the template', parseVmidArgument)
    .option('--cluster <id>', "cluster of the template (default: the class's, or its base's)")
    .option('--node <name>', 'node of the template (default: look it up)')
    .option(
      '--source <template>',
      'name or VMID of the original that the template was cloned from; not needed for an imported or registered base',
      parseTemplateArgument,
    )
    .option('--write-marker', "record the template's origin in its notes")
    .option('--replicate', "keep current copies on the class's nodes until the class is deleted")
    .option('--dry-run', 'validate without making changes')
    .action((reference: string, vmid: number, options: TemplateOptions) =>
      registerTemplate(reference, vmid, options, context),
    );
}

async function registerTemplate(
  reference: string,
  vmid: number,
  options: TemplateOptions,
  context: CliContext,
): Promise<void> {
  const { cluster: clusterId, node, source, writeMarker, replicate, dryRun } = options;
  await withClass(
    reference,
    options,
    replicate ? { ...context, runsJobs: true } : context,
    async (api, id) => {
      const { class: found } = await api.request(clusterDocument, { id: String(id) });
      const cluster = clusterId ?? found?.cluster?.clusterId;
      const original =
        source === undefined ? undefined : await resolveOriginal(api, source, { cluster, scan: true });
      const sourceVmid = original?.vmid;
      const input = { classId: id, vmid, clusterId, node, sourceVmid, writeMarker, replicate, dryRun };
      const { payload } = await api.request(templateDocument, { input });
      const { registration, plan, run, userErrors } = payload;
      if (!registration) throwOnUserErrors(userErrors);
      if (!options.json) {
        const outcome = `Template ${vmid} ${dryRun ? 'can be' : 'is'} registered for class ${reference}.`;
        writeBlocks(context, [outcome, ...(plan ? describeClassPlan(plan) : [])]);
      }
      const runs = run ? await followRuns(api, [run], { options, context }) : [];
      if (options.json)
        writeJson(context.stdout, replicate ? { ...registration, plan, run: runs[0] ?? null } : registration);
      // A node that gets no copy fails the command only now, because the other nodes get theirs.
      throwOnUserErrors(userErrors);
      assertRunsSucceeded(runs);
    },
  );
}
