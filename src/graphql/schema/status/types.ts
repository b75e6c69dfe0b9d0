import type { Problem, Remedy, SuggestedRecovery } from '../../../domain/problem.ts';
import type { GraphqlContext } from '../../context.ts';
import { expensiveFieldCost } from '../../execution/limits.ts';
import { builder, defineEnum } from '../builder.ts';
import { requireCluster } from '../clusters/arguments.ts';

const ProblemKind = defineEnum('ProblemKind', {
  description: 'Category of a problem.',
  values: {
    UNAVAILABLE: 'A cluster or node is unreachable, has no quorum or has not been scanned.',
    FAILED: 'A copy operation, an image build or a run failed.',
    BLOCKED: 'A copy, removal or tag update is required but not possible.',
    DISK_MISSING: 'One of the disks of a template is missing.',
    OUTDATED: 'An original template has changed since it was copied.',
    MODIFIED: 'The settings of a template copy were edited by hand.',
    UNVERIFIED: 'The origin of a template could not be verified or is not trusted.',
    DUPLICATED: 'A node has several replicas of one original.',
    CONFLICT: "Original templates conflict with each other or with their family's rules.",
    ORPHANED: 'Replicas remain of an original template that was deleted.',
    DEGRADED:
      'Template Hub itself is impaired, a class is incomplete, a cloud image is stale, or a plan has a warning, such as a missing bridge.',
    PENDING_APPROVAL: "A removal requires an administrator's approval.",
    PENDING: 'A copy operation or removal is pending and is expected to finish without intervention.',
  },
});

const ProblemSeverity = defineEnum('ProblemSeverity', {
  description: 'Urgency of a problem.',
  values: {
    ERROR: 'An operation has failed or data was lost.',
    WARNING: 'An administrator should review the problem.',
    INFO: 'No action is required.',
  },
});

const ProblemAction = builder.objectRef<NonNullable<Remedy['action']>>('ProblemAction').implement({
  description: 'A mutation that resolves a problem.',
  fields: (t) => ({
    label: t.exposeString('label', { description: 'Text for a button, such as `Retry`.' }),
    mutation: t.exposeString('mutation', { description: 'Name of the mutation.' }),
    input: t.expose('input', { type: 'JSON', description: "Value of the mutation's `input` argument." }),
    confirmation: t.exposeString('confirmation', {
      nullable: true,
      description: "What exactly the mutation does. Null if the problem's message says that.",
    }),
    isDestructive: t.boolean({
      description: 'Whether the mutation deletes a guest, or discards edits or work in progress.',
      resolve: ({ isDestructive = false }) => isDestructive,
    }),
  }),
});

const ProblemRecovery = builder.objectRef<SuggestedRecovery>('ProblemRecovery').implement({
  description: 'Suggested inputs of `recoverTemplate`.',
  fields: (t) => ({
    name: t.exposeString('name', { description: 'Name of the original.' }),
    from: t.exposeInt('from', {
      nullable: true,
      description: 'VMID of a kept copy. Null if a person must choose among the `keptImages`.',
    }),
    vmid: t.exposeInt('vmid', { nullable: true, description: 'Another VMID, if the former one is taken.' }),
    node: t.exposeString('node', {
      nullable: true,
      description: 'Another node, if the former one is offline.',
    }),
  }),
});

const ProblemAlternative = builder
  .objectRef<NonNullable<Remedy['alternative']>>('ProblemAlternative')
  .implement({
    description: 'Another way to resolve a problem.',
    fields: (t) => ({
      condition: t.exposeString('condition', {
        nullable: true,
        description: 'When it is safe. Show this with `commands`. Null if there is no such condition.',
      }),
      commands: t.exposeStringList('commands', { description: 'Commands to run on the Template Hub host.' }),
      action: t.field({
        type: ProblemAction,
        nullable: true,
        description: 'The mutation that does the same. Null if there is none.',
        resolve: ({ action }) => action,
      }),
      recovery: t.expose('recovery', {
        type: ProblemRecovery,
        nullable: true,
        description: 'The recovery that `commands` make. Null if they make none.',
      }),
    }),
  });

export const ProblemRef = builder.objectRef<Problem>('Problem').implement({
  description: 'A difference between the actual and the desired state.',
  fields: (t) => ({
    key: t.exposeString('key', { description: 'Identifies the problem for as long as its cause lasts.' }),
    title: t.exposeString('title', { description: 'Summary in a few words.' }),
    kind: t.expose('kind', { type: ProblemKind, description: 'Category of the problem.' }),
    code: t.exposeString('code', { description: 'Machine-readable cause, such as NO_SPACE.' }),
    severity: t.expose('severity', { type: ProblemSeverity, description: 'Urgency of the problem.' }),
    subject: t.exposeString('subject', {
      description: 'Affected area, such as `replicas`, `link` or `family debian`.',
    }),
    clusterId: t.exposeString('clusterId', {
      nullable: true,
      description:
        'ID of the affected cluster. If the problem affects a link, this is the source cluster. Null if the problem affects a template family or Template Hub itself rather than a cluster.',
    }),
    nodes: t.exposeStringList('nodes', { description: 'Names of the affected nodes.' }),
    vmid: t.exposeInt('vmid', {
      nullable: true,
      description: 'VMID of the first affected guest, or of the original if a copy is missing.',
    }),
    templateName: t.exposeString('templateName', {
      nullable: true,
      description:
        "Name of the affected template, or of a replica's original. Null unless the problem concerns exactly one.",
    }),
    warnsAt: t.field({
      type: 'DateTime',
      nullable: true,
      description:
        'When the note about the replicas of a deleted original becomes a warning. Null for other problems.',
      resolve: ({ waiting }) => (waiting ? new Date(waiting.until) : null),
    }),
    message: t.exposeString('message', { description: 'Human-readable explanation.' }),
    summary: t.exposeString('summary', {
      nullable: true,
      description: 'Two sentences that can stand in for a long `message`. Null for most problems.',
    }),
    commands: t.stringList({
      description:
        'Commands that resolve the problem or show its details, to be run in order. One that ends with `# as root on <node>` runs there, other Proxmox tools run on any node of the cluster, and the rest on the Template Hub host.',
      resolve: ({ remedy }) => remedy?.commands ?? [],
    }),
    action: t.field({
      type: ProblemAction,
      nullable: true,
      description: 'The mutation that resolves the problem. Null if there is none.',
      resolve: ({ remedy }) => remedy?.action,
    }),
    alternative: t.field({
      type: ProblemAlternative,
      nullable: true,
      description: 'What to do instead of `commands` or `action`. Null if the problem has only one answer.',
      resolve: ({ remedy }) => remedy?.alternative,
    }),
    recovery: t.field({
      type: ProblemRecovery,
      nullable: true,
      description: 'The recovery that `commands` make. Null if they make none.',
      resolve: ({ remedy }) => remedy?.recovery,
    }),
    since: t.expose('since', {
      type: 'DateTime',
      nullable: true,
      description: 'When the problem was first recorded. Null if it has not been recorded yet.',
    }),
    acknowledged: t.exposeBoolean('acknowledged', {
      description: 'Whether the problem is acknowledged, and so does not affect the overall state.',
    }),
    acknowledgedUntil: t.expose('acknowledgedUntil', {
      type: 'DateTime',
      nullable: true,
      description: 'When the acknowledgement expires. Null if there is none or it has no time limit.',
    }),
  }),
});

builder.queryField('problems', (t) =>
  t.field({
    type: [ProblemRef],
    args: {
      clusterId: t.arg.string({
        description: 'ID of the cluster to filter by. Problems in other clusters are omitted.',
      }),
    },
    description:
      'Lists the problems found by the last scan and run, most severe first. Examples are blocked or pending operations and modified, unverified or duplicate templates.',
    complexity: expensiveFieldCost,
    resolve: (_parent, args, context) => loadProblems(args, context),
  }),
);

/**
 * Loads the problems for a root field. The load starts before anything is awaited, so that `problems` and `headline`
 * in one request share a batch of the loader, and with it the same list.
 *
 * @throws {RequestError} `CLUSTER_NOT_FOUND`
 */
export async function loadProblems(
  args: { readonly clusterId?: string | null },
  { prisma, loaders }: GraphqlContext,
): Promise<Problem[]> {
  const [status] = await Promise.all([
    loaders.status.load(args.clusterId ?? ''),
    requireCluster(prisma, args),
  ]);
  return status?.problems ?? [];
}
