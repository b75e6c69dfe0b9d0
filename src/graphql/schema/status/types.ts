import { listAffectedVmids, type Problem } from '../../../domain/problem.ts';
import { formatStep, listCommands, locateStep } from '../../../domain/remedy-commands.ts';
import { isDestructive, type Remedy, type RemedyStep } from '../../../domain/remedy.ts';
import { expensiveFieldCost } from '../../execution/limits.ts';
import { builder, defineEnum } from '../builder.ts';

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

const RemedyStepKind = defineEnum('RemedyStepKind', {
  description: 'Type of a step of a remedy.',
  values: {
    MUTATION: 'A mutation of this API. The command does the same.',
    CLI: 'A command of the CLI that no single mutation replaces.',
    DESTROY: 'Deletes a guest in Proxmox, unless its configuration has changed since the last scan.',
    SHELL: 'Any other command for a Proxmox node.',
  },
});

const RemedyHost = defineEnum('RemedyHost', {
  description: 'Where a command must be run.',
  values: {
    CLIENT: 'On any machine from which the CLI reaches this API.',
    SERVER: 'On the Template Hub host.',
    PROXMOX: 'As root on a Proxmox node.',
  },
});

const RemedyStepRef = builder.objectRef<RemedyStep>('RemedyStep').implement({
  description: 'One step of a remedy.',
  fields: (t) => ({
    kind: t.expose('kind', { type: RemedyStepKind, description: 'Type of the step.' }),
    command: t.string({ description: 'Shell command that performs the step.', resolve: formatStep }),
    host: t.field({
      type: RemedyHost,
      description: 'Where the command must be run.',
      resolve: (step) => locateStep(step).host,
    }),
    node: t.string({
      nullable: true,
      description: 'Name of the Proxmox node to run it on. Null if any node will do, and for other hosts.',
      resolve: (step) => locateStep(step).node,
    }),
    clusterId: t.string({
      nullable: true,
      description: "ID of that node's cluster. Null unless it differs from the problem's.",
      resolve: (step) => locateStep(step).clusterId,
    }),
    isDestructive: t.boolean({
      description: 'Whether the step deletes a guest or a volume, or discards edits or work in progress.',
      resolve: isDestructive,
    }),
    mutation: t.string({
      nullable: true,
      description: 'Name of the mutation. Null for other kinds of step.',
      resolve: (step) => (step.kind === 'MUTATION' ? step.mutation : null),
    }),
    input: t.field({
      type: 'JSON',
      nullable: true,
      description:
        "Value of the mutation's `input` argument, without the `confirm` that a large removal needs. Null for other kinds of step.",
      resolve: (step) => (step.kind === 'MUTATION' ? step.input : null),
    }),
  }),
});

const RemedyRef = builder.objectRef<Remedy>('Remedy').implement({
  description: 'One way to resolve a problem.',
  fields: (t) => ({
    label: t.exposeString('label', {
      description: 'Text of a button or heading, such as `Retry`. Without steps, it is the advice itself.',
    }),
    caution: t.exposeString('caution', {
      nullable: true,
      description: 'What to know before applying the remedy. Always show it. Null if there is nothing.',
    }),
    isDestructive: t.boolean({
      description: 'Whether any step is destructive.',
      resolve: ({ steps }) => steps.some(isDestructive),
    }),
    deletesLastCopies: t.boolean({
      description: 'Whether an image would have no intact copy afterwards. Never true of the first remedy.',
      resolve: ({ deletesLastCopies = false }) => deletesLastCopies,
    }),
    steps: t.expose('steps', {
      type: [RemedyStepRef],
      description: 'Steps to apply in order. Empty if the remedy is only advice.',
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
    vmids: t.intList({
      description:
        '`vmid`, and the VMIDs of other templates that have the same problem or that it keeps from being copied within the cluster.',
      resolve: listAffectedVmids,
    }),
    blocksTransfer: t.boolean({
      description: "Whether it is reported in place of a link's blocked transfer, as a full storage can be.",
      resolve: ({ blocksTransfer = false }) => blocksTransfer,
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
    message: t.exposeString('message', { description: 'Full explanation, which may quote Proxmox.' }),
    summary: t.exposeString('summary', { description: 'What is wrong, in at most 40 words.' }),
    proxmoxError: t.exposeString('proxmoxError', {
      nullable: true,
      description:
        "Proxmox's own error, in one line of at most 200 characters. It is untrusted text, so escape it. Null unless a task or request failed.",
    }),
    failedNode: t.exposeString('failedNode', {
      nullable: true,
      description:
        'Node on which a copy failed. It may be the source, whereas `nodes` lack the copy. Null if it is unknown, as when either end of a migration may be at fault.',
    }),
    remedies: t.expose('remedies', { type: [RemedyRef], description: 'Ways to resolve it, best first.' }),
    commands: t.stringList({
      description:
        'Commands of the first remedy, to be run in order. Show them only with its `label` and `caution`. One that ends with `# as root on <node>` runs there, other Proxmox tools run on any node of the cluster, and the rest on the Template Hub host.',
      resolve: listCommands,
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
    resolve: async (_parent, { clusterId }, { loaders }) =>
      (await loaders.status.load(clusterId ?? ''))?.problems ?? [],
  }),
);
