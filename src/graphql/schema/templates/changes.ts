import type { Prisma, Template, TemplateChange } from '../../../../prisma/types.ts';
import { isUnchanged, type TableVersions } from '../../../store/revision.ts';
import type { GraphqlContext } from '../../context.ts';
import { validateFilterValues } from '../../reads/filters.ts';
import { newestFirst, pageComplexity, readFirst, resolvePage } from '../../reads/pagination.ts';
import { retryDuringOutage } from '../../subscriptions/outages.ts';
import { watch } from '../../subscriptions/watch.ts';
import { builder } from '../builder.ts';
import { ChangeKind } from '../enums.ts';
import { nodeOptions } from '../fields.ts';
import { ReplicationStepRef } from '../runs/types.ts';

export const TemplateChangeRef = builder.prismaNode('TemplateChange', {
  ...nodeOptions,
  // `Template.changes` sorts by the ID.
  select: { id: true },
  description: "An entry in a template's change history.",
  fields: (t) => ({
    databaseId: t.exposeInt('id', {
      description: 'Database ID. IDs increase in chronological order.',
    }),
    at: t.expose('at', { type: 'DateTime', description: 'When the change occurred or was detected.' }),
    kind: t.expose('kind', { type: ChangeKind, description: 'Type of change.' }),
    clusterId: t.exposeString('clusterId', {
      nullable: true,
      description: 'Cluster ID, as defined in the clusters file.',
    }),
    vmid: t.exposeInt('vmid', { description: 'VMID of the template.' }),
    name: t.string({
      select: { clusterId: true, vmid: true, name: true },
      description:
        'Name of the template after the change, or the alias that has since replaced it in Proxmox.',
      resolve: (change, _args, { loaders }) => loaders.proxmoxName.load(change),
    }),
    node: t.exposeString('node', {
      nullable: true,
      description: 'Node that hosted the template after the change.',
    }),
    fromNode: t.exposeString('fromNode', {
      nullable: true,
      description: 'Previous node, if the template moved.',
    }),
    detail: t.exposeString('detail', { nullable: true, description: 'Human-readable details.' }),
    runId: t.exposeInt('runId', {
      nullable: true,
      description: 'Database ID of the run that caused the change.',
    }),
    template: t.relation('template', {
      nullable: true,
      description:
        'The template that changed. Null if its record was deleted, or another template has taken its VMID.',
    }),
  }),
});

builder.prismaObjectField('TemplateChange', 'step', (t) =>
  t.field({
    type: ReplicationStepRef,
    nullable: true,
    select: { runId: true, clusterId: true, vmid: true },
    description: 'The step that caused the change. Null if there is none, or if it ran in another cluster.',
    resolve: async ({ runId, clusterId, vmid }, _args, { loaders }) => {
      if (runId === null || clusterId === null) return null;
      const steps = await loaders.stepList.load({ parent: { runId, clusterId, vmid }, query: {} });
      return steps.at(-1) ?? null;
    },
  }),
);

builder.queryField('templateChanges', (t) =>
  t.connection(
    {
      type: TemplateChangeRef,
      complexity: pageComplexity,
      args: {
        clusterId: t.arg.string({ description: 'Filter by cluster ID.' }),
        vmid: t.arg.int({ description: 'Filter by VMID.' }),
        kinds: t.arg({ type: [ChangeKind], description: 'Filter by kind of change.' }),
        since: t.arg({ type: 'DateTime', description: 'Return only changes at or after this time.' }),
      },
      description: 'Lists template changes, newest first.',
      resolve: (_parent, args, context, info) => {
        const { clusterId, vmid, kinds, since } = args;
        validateFilterValues({ kinds, since });
        const where = {
          clusterId: clusterId ?? undefined,
          vmid: vmid ?? undefined,
          kind: { in: kinds ?? undefined },
          at: { gte: since ?? undefined },
        };
        return resolvePage({ model: 'TemplateChange', where, orders: newestFirst }, { args, context, info });
      },
    },
    { name: 'TemplateChangeConnection', description: 'A page of changes.' },
    { name: 'TemplateChangeEdge', description: 'A template change and its cursor.' },
  ),
);

builder.prismaObjectField('Template', 'changes', (t) =>
  t.prismaField({
    type: ['TemplateChange'],
    args: {
      first: t.arg.int({
        required: true,
        defaultValue: 20,
        description: 'Maximum number of changes to return.',
      }),
    },
    complexity: pageComplexity,
    description: 'The changes of the template and of the copies that were made of it, newest first.',
    resolve: async (query, template, args, context) => {
      const first = readFirst(args);
      const { changeList } = context.loaders;
      const [copies, steps] = await Promise.all([
        loadCopies(template, context),
        loadSteps(template, context),
      ]);
      // A removed copy has no row any more, so its changes are found through the steps that made and removed it.
      const unlinked = { ...query, where: { templateId: null } };
      const lists = await Promise.all([
        ...[template, ...copies].map(({ id }) => changeList.load({ parent: { templateId: id }, query })),
        ...steps.map(({ runId, vmid }) =>
          changeList.load({ parent: { runId, vmid: vmid ?? 0 }, query: unlinked }),
        ),
      ]);
      return [...new Set(lists.flat())].sort((a, b) => b.id - a.id).slice(0, first);
    },
  }),
);

async function loadSteps(template: Template, { loaders }: GraphqlContext) {
  const { id: templateId, clusterId, vmid: sourceVmid, name, createdAt } = template;
  if (clusterId === null) return [];
  const select = { runId: true, vmid: true, finishedAt: true, lostSourceName: true } as const;
  const [steps, discoveries] = await Promise.all([
    loaders.stepList.load({ parent: { clusterId, sourceVmid }, query: { where: { phase: 'DONE' }, select } }),
    loaders.changeList.load({
      parent: { templateId },
      query: { where: { kind: 'DISCOVERED' }, select: { at: true } },
    }),
  ]);
  // The other steps concern an earlier template with this VMID, which may have had the same row.
  const since = Math.max(Number(createdAt), ...discoveries.map(({ at }) => Number(at)));
  return steps.filter((step) => Number(step.finishedAt) >= since && (step.lostSourceName ?? name) === name);
}

/** Loads the replicas, class bases and link copies of a template, including deleted ones. */
async function loadCopies(template: Template, { loaders }: GraphqlContext): Promise<Template[]> {
  const { clusterId: sourceClusterId, vmid: sourceVmid, buildId, name } = template;
  const [local, remote] = await Promise.all([
    loaders.replicas.load({ template, query: {} }),
    sourceClusterId === null
      ? []
      : loaders.templateList.load({
          parent: { sourceClusterId, sourceVmid },
          query: { where: { isReplica: false } },
        }),
  ]);
  // Any other link copy belongs to an unrelated template that had this VMID.
  const isEarlierBuild = (copy: Template) => copy.name === name && copy.orphanedAt === null;
  return [...local, ...remote.filter((copy) => copy.buildId === buildId || isEarlierBuild(copy))];
}

/** How often to poll for changes made by other servers. */
const pollIntervalMs = 1000;
const batchSize = 100;

interface ChangeFilter {
  readonly clusterId?: string | null;
  readonly vmid?: number | null;
  readonly after?: number | null;
}

builder.subscriptionField('templateChanged', (t) =>
  t.field({
    type: TemplateChangeRef,
    args: {
      clusterId: t.arg.string({ description: 'Filter by cluster ID.' }),
      vmid: t.arg.int({ description: 'Filter by VMID.' }),
      after: t.arg.int({
        description:
          'Database ID of the last change that the client received. The stream starts by replaying all later changes. If omitted, the stream starts with the most recent change.',
      }),
    },
    description: 'Streams template changes in the order in which they were recorded (ascending database ID).',
    subscribe: (_root, filter, context) => watchChanges(filter, context),
    resolve: (change) => change,
  }),
);

/** Yields each matching change exactly once. Each query resumes after the last ID that was sent. */
async function* watchChanges(filter: ChangeFilter, context: GraphqlContext): AsyncGenerator<TemplateChange> {
  const { clock, signal, services, prisma, store, server } = context;
  const where = { clusterId: filter.clusterId ?? undefined, vmid: filter.vmid ?? undefined };
  let last = filter.after ?? (await retryDuringOutage(context, () => findStart(context, where)));
  const listen = (notify: () => void) => services.jobs?.events.on('template', notify) ?? (() => undefined);
  let revision: TableVersions | undefined;
  for await (const _ of watch({ clock, interval: pollIntervalMs, signal, listen })) {
    const now = store.revision.current();
    if (revision && isUnchanged(['template_changes'], revision, now)) continue;
    const end = await retryDuringOutage(context, () => {
      const { versions, value } = server.readLastChange();
      revision = versions;
      return value;
    });
    for (;;) {
      const changes = await retryDuringOutage(context, () =>
        prisma.templateChange.findMany({
          where: { ...where, id: { gt: last, lte: end } },
          orderBy: { id: 'asc' },
          take: batchSize,
        }),
      );
      yield* changes;
      last = changes.at(-1)?.id ?? last;
      if (changes.length < batchSize) break;
    }
  }
}

/** Returns the ID just before the latest change, so that the stream starts with that change. */
async function findStart(
  { prisma }: GraphqlContext,
  where: Prisma.TemplateChangeWhereInput,
): Promise<number> {
  const latest = await prisma.templateChange.findFirst({
    where,
    orderBy: { id: 'desc' },
    select: { id: true },
  });
  return latest ? latest.id - 1 : 0;
}
