import type { Prisma, TemplateChange } from '../../../../prisma/generated/sqlite/client.ts';
import { isUnchanged, type TableVersions } from '../../../store/revision.ts';
import { all } from '../../../store/sql/sql.ts';
import type { GraphqlContext } from '../../context.ts';
import { parseRowId } from '../../ids.ts';
import { describeRoot, exposesColumn } from '../../sql/descriptors.ts';
import { belongsTo } from '../../sql/fields.ts';
import { validateFilterValues, writeOperators } from '../../sql/filters.ts';
import { pageComplexity, totalCountField, type PageArguments, type PagedList } from '../../sql/pagination.ts';
import { resolvePage } from '../../sql/resolvers.ts';
import { equalColumns } from '../../sql/rows.ts';
import { watch } from '../../subscriptions/watch.ts';
import { builder } from '../builder.ts';
import { ChangeKind } from '../enums.ts';

export const TemplateChangeRef = builder.prismaNode('TemplateChange', {
  extensions: { model: 'TemplateChange' },
  nullable: true,
  description: 'One thing that happened to a template.',
  id: { field: 'id', description: 'Global id, for `node`.' },
  select: {},
  findUnique: (id) => ({ id: parseRowId(id) }),
  fields: (t) => ({
    databaseId: t.exposeInt('id', {
      extensions: exposesColumn('id'),
      description: 'Number of the change; they happen in its order.',
    }),
    at: t.expose('at', { type: 'DateTime', description: 'When it was seen or done.' }),
    kind: t.expose('kind', { type: ChangeKind, description: 'What happened.' }),
    clusterId: t.exposeString('clusterId', {
      nullable: true,
      description: 'Id of the cluster in the clusters file.',
    }),
    vmid: t.exposeInt('vmid', { description: 'VMID of the template.' }),
    name: t.exposeString('name', { description: 'Name of the template after it.' }),
    node: t.exposeString('node', { nullable: true, description: 'Node of the template after it.' }),
    fromNode: t.exposeString('fromNode', { nullable: true, description: 'Node before, of one that moved.' }),
    detail: t.exposeString('detail', { nullable: true, description: 'More about it, in words.' }),
    runId: t.exposeInt('runId', { nullable: true, description: 'Number of the run that did it.' }),
    template: t.relation('template', {
      ...belongsTo('template'),
      nullable: true,
      description: 'The template; null once its row is gone.',
    }),
  }),
});

interface ChangeArguments extends PageArguments {
  readonly clusterId?: string | null;
  readonly vmid?: number | null;
  readonly kinds?: readonly (typeof ChangeKind.$inferType)[] | null;
  readonly since?: Date | null;
}

/** The changes, the newest first. */
const changeList: PagedList<ChangeArguments, Omit<ChangeArguments, keyof PageArguments>> = {
  model: 'TemplateChange',
  orders: () => [{ column: 'id', direction: 'desc' }],
  read: ({ clusterId, vmid, kinds, since }) => {
    validateFilterValues({ kinds, since });
    return { clusterId, vmid, kinds, since };
  },
  where: ({ clusterId, vmid, kinds, since }, row) =>
    all([
      ...equalColumns({ clusterId, vmid }, row),
      ...writeOperators({ in: kinds }, row, 'kind'),
      ...writeOperators({ gte: since }, row, 'at'),
    ]),
};

builder.queryField('templateChanges', (t) =>
  t.connection(
    {
      type: TemplateChangeRef,
      complexity: pageComplexity,
      args: {
        clusterId: t.arg.string({ description: 'Only those of the cluster with this id.' }),
        vmid: t.arg.int({ description: 'Only those of this VMID.' }),
        kinds: t.arg({ type: [ChangeKind], description: 'Only these kinds.' }),
        since: t.arg({ type: 'DateTime', description: 'Only those at this time or later.' }),
      },
      extensions: describeRoot({ kind: 'page', list: changeList }),
      description: 'What happened to templates, the newest first.',
      resolve: (_parent, args, context, info) =>
        resolvePage(changeList, { args, context, info }, (rows) =>
          context.prisma.templateChange.findMany(rows),
        ),
    },
    {
      name: 'TemplateChangeConnection',
      description: 'A page of changes.',
      fields: (c) => ({ totalCount: c.int(totalCountField) }),
    },
    { name: 'TemplateChangeEdge', description: 'One row of a page of changes.' },
  ),
);

/** How often the store is looked at for what other servers did, milliseconds. */
const pollIntervalMs = 1000;
/** Changes that are read at once. */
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
      clusterId: t.arg.string({ description: 'Only those of the cluster with this id.' }),
      vmid: t.arg.int({ description: 'Only those of this VMID.' }),
      after: t.arg.int({
        description:
          'Database id of the last change that is known: everything since then comes first, so that who connects again misses nothing. Without it the latest change comes first.',
      }),
    },
    description: 'What happens to templates, one change after the other, in the order of their database ids.',
    subscribe: (_root, filter, context) => watchChanges(filter, context),
    resolve: (change) => change,
  }),
);

/** Changes as they happen; what was told last is where the next look begins, so none is told twice and none is left out. */
async function* watchChanges(filter: ChangeFilter, context: GraphqlContext): AsyncGenerator<TemplateChange> {
  const { clock, signal, services, prisma } = context;
  const { runStates, committedChanges } = context.server;
  const where = { clusterId: filter.clusterId ?? undefined, vmid: filter.vmid ?? undefined };
  let last = filter.after ?? (await findStart(context, where));
  const listen = (notify: () => void) =>
    services.replicator?.events.on('template', notify) ?? (() => undefined);
  let revision: TableVersions | undefined;
  for await (const _ of watch({ clock, interval: pollIntervalMs, signal, listen })) {
    const now = runStates.revision.current();
    if (revision && isUnchanged(['template_changes'], revision, now)) continue;
    const { versions, value } = committedChanges.findLast();
    revision = versions;
    const end = await value;
    for (;;) {
      const changes = await prisma.templateChange.findMany({
        where: { ...where, id: { gt: last, lte: end } },
        orderBy: { id: 'asc' },
        take: batchSize,
      });
      yield* changes;
      last = changes.at(-1)?.id ?? last;
      if (changes.length < batchSize) break;
    }
  }
}

/** Just before the latest change, so that this one comes first. */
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
