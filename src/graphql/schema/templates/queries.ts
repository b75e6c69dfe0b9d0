import { resolveAggregate } from '../../sql/aggregates.ts';
import { describeRoot, plainType } from '../../sql/descriptors.ts';
import { validateFilter, writeWhere, type Where } from '../../sql/filters.ts';
import { pageComplexity, totalCountField, type PageArguments, type PagedList } from '../../sql/pagination.ts';
import {
  distribution,
  nearestTemplate,
  type CrossClusterDistribution,
  type Instance,
} from '../../sql/reads/distribution.ts';
import { templateLookup, templatesByName } from '../../sql/reads/templates.ts';
import { resolveList, resolveOne, resolvePage } from '../../sql/resolvers.ts';
import { numberKeys } from '../../sql/rows.ts';
import { alsoReads } from '../../sql/table-dependencies.ts';
import { builder } from '../builder.ts';
import { clusterArguments, requireCluster, requireNode } from '../clusters/arguments.ts';
import { readOrder, templateFilter, TemplateOrder, TemplateWhere } from './filters.ts';
import { TemplateRef } from './types.ts';

interface ListArguments extends PageArguments {
  readonly where?: Where | null;
  readonly orderBy?: readonly (typeof TemplateOrder.$inferInput)[] | null;
}

/** The templates that a filter finds, in the order that is asked for. */
const templateList: PagedList<ListArguments, { where: Where }> = {
  model: 'Template',
  orders: ({ orderBy }) => readOrder(orderBy),
  read: ({ where }) => {
    if (where) validateFilter(where, templateFilter);
    return { where: where ?? {} };
  },
  where: ({ where }, row) => writeWhere(where, row, templateFilter),
};

builder.queryFields((t) => ({
  template: t.prismaField({
    type: 'Template',
    nullable: true,
    args: {
      id: t.arg.id({ description: 'Global id of the template, or its database id.' }),
      databaseId: t.arg.int({ description: 'Number of its row, when there is no id.' }),
      clusterId: t.arg.string({
        description: 'Id of its cluster in the clusters file, together with its VMID.',
      }),
      vmid: t.arg.int({ description: 'Its VMID in that cluster.' }),
    },
    description: 'One template, by its id, its number, or its VMID in a cluster; null when there is none.',
    extensions: describeRoot(templateLookup),
    resolve: (query, _parent, args, { prisma, store }) =>
      resolveOne(templateLookup, { args, store, keys: numberKeys }, (rows) =>
        prisma.template.findMany({ ...query, ...rows }),
      ),
  }),
  templates: t.connection(
    {
      type: TemplateRef,
      complexity: pageComplexity,
      // What `where` may ask of them.
      args: {
        where: t.arg({ type: TemplateWhere, description: 'What they have to be; all when absent.' }),
        orderBy: t.arg({
          type: [TemplateOrder],
          description: 'Their order; rows that tie, and all by default, by id.',
        }),
      },
      extensions: {
        ...alsoReads('Cluster', 'Class', 'Node'),
        ...describeRoot({ kind: 'page', list: templateList }),
      },
      description: 'The templates, missing ones among them unless `where` says otherwise.',
      resolve: (_parent, args, context, info) =>
        resolvePage(templateList, { args, context, info }, (rows) => context.prisma.template.findMany(rows)),
    },
    {
      name: 'TemplateConnection',
      description: 'A page of templates.',
      fields: (c) => ({ totalCount: c.int(totalCountField) }),
    },
    { name: 'TemplateEdge', description: 'One row of a page of templates.' },
  ),
  templatesByName: t.prismaField({
    type: ['Template'],
    args: {
      name: t.arg.string({ required: true, description: 'The exact name; upper and lower case differ.' }),
      ...clusterArguments,
    },
    complexity: { field: 1, multiplier: 20 },
    description:
      'Every instance of a template: the rows of that name, and the replicas of the originals of that name.',
    extensions: describeRoot(templatesByName),
    resolve: (query, _parent, args, { prisma, store }) =>
      resolveList(templatesByName, { args, store, keys: numberKeys }, (rows) =>
        prisma.template.findMany({ ...query, ...rows }),
      ),
  }),
  nearestTemplate: t.field({
    type: TemplateRef,
    nullable: true,
    args: {
      vmid: t.arg.int({ required: true, description: 'VMID of the original.' }),
      node: t.arg.string({ required: true, description: 'Name of the node where the clone is to be.' }),
      ...clusterArguments,
    },
    description:
      'The original or replica that a clone on that node is best made of; null when there is none.',
    extensions: { ...alsoReads('Node', 'Cluster'), ...describeRoot(nearestTemplate) },
    resolve: async (_parent, args, { prisma, store }) => {
      await requireCluster(prisma, args);
      const found = await resolveAggregate(nearestTemplate, args, store);
      if (found) await requireNode(prisma, { clusterId: found.clusterId, name: args.node });
      return found;
    },
  }),
}));

const NodeInstance = builder.objectRef<Instance>('NodeInstance').implement({
  description: 'An original or a replica on a node.',
  extensions: plainType,
  fields: (t) => ({
    node: t.exposeString('node', {
      nullable: true,
      description: 'Name of the node; null in rows of the predecessor only.',
    }),
    vmid: t.exposeInt('vmid', { description: 'VMID of the guest on that node.' }),
    name: t.exposeString('name', { description: 'Name of the guest on that node.' }),
    isOriginal: t.boolean({
      description: 'True for the original, false for a replica.',
      resolve: ({ isReplica }) => !isReplica,
    }),
    lastVerifiedAt: t.expose('lastVerifiedAt', {
      type: 'DateTime',
      nullable: true,
      description: 'When a scan last saw it; null when none did.',
    }),
    template: t.field({
      type: TemplateRef,
      description: 'All that is known of it.',
      resolve: (template) => template,
    }),
  }),
});

const NodeDistribution = builder.objectRef<CrossClusterDistribution>('NodeDistribution').implement({
  description: 'On which nodes an original and its replicas are.',
  extensions: plainType,
  fields: (t) => ({
    templateVmid: t.int({ description: 'VMID of the original.', resolve: ({ original }) => original.vmid }),
    templateName: t.string({
      description: 'Name of the original.',
      resolve: ({ original }) => original.name,
    }),
    clusterIp: t.string({
      nullable: true,
      description: 'Address of the cluster; null in rows of the predecessor only.',
      resolve: ({ original }) => original.clusterIp,
    }),
    clusterId: t.string({
      nullable: true,
      description: 'Id of the cluster in the clusters file; null while none has that address.',
      resolve: ({ original }) => original.clusterId,
    }),
    original: t.field({
      type: TemplateRef,
      description: 'The original.',
      resolve: ({ original }) => original,
    }),
    nodes: t.field({
      type: [NodeInstance],
      description: 'The original first, then its replicas by database id; class templates are left out.',
      resolve: ({ instances }) => instances,
    }),
    remoteCopies: t.field({
      type: [TemplateRef],
      description: 'What other clusters got of it over links, by database id; they copy it on by themselves.',
      resolve: ({ remoteCopies }) => remoteCopies,
    }),
    otherClusters: t.stringList({
      description:
        'Ids (or addresses) of other clusters that have an original of that VMID too: name one to get it.',
      resolve: ({ otherClusters }) => [...otherClusters],
    }),
  }),
});

builder.queryField('nodeDistribution', (t) =>
  t.field({
    type: NodeDistribution,
    nullable: true,
    args: {
      vmid: t.arg.int({ required: true, description: 'VMID of the original.' }),
      ...clusterArguments,
    },
    description:
      'On which nodes the original with that VMID and its replicas are; null when there is no such original. Where several clusters have one and none is named, the one recorded first.',
    extensions: { ...alsoReads('Template', 'Cluster'), ...describeRoot(distribution) },
    resolve: (_parent, args, { store }) => resolveAggregate(distribution, args, store),
  }),
);
