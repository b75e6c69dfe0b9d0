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
import { builder } from '../builder.ts';
import { clusterArguments, requireCluster, requireNode } from '../clusters/arguments.ts';
import { readOrder, templateFilter, TemplateOrder, TemplateWhere } from './filters.ts';
import { TemplateRef } from './types.ts';

interface ListArguments extends PageArguments {
  readonly where?: Where | null;
  readonly orderBy?: readonly (typeof TemplateOrder.$inferInput)[] | null;
}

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
      id: t.arg.id({ description: 'Global ID or database ID of the template.' }),
      databaseId: t.arg.int({ description: 'Database ID of the template, as an alternative to `id`.' }),
      clusterId: t.arg.string({
        description: 'Cluster ID. Use together with `vmid`.',
      }),
      vmid: t.arg.int({ description: 'VMID of the template. Use together with `clusterId`.' }),
    },
    description: 'Returns a template by ID or by cluster and VMID, or null if not found.',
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
      args: {
        where: t.arg({
          type: TemplateWhere,
          description: 'Conditions that the templates must match. If omitted, all templates are returned.',
        }),
        orderBy: t.arg({
          type: [TemplateOrder],
          description:
            'Sort criteria for the templates. If omitted, templates are sorted by database ID. The database ID also breaks ties.',
        }),
      },
      extensions: {
        ...describeRoot({ kind: 'page', list: templateList }),
      },
      description:
        'Lists templates. Templates that no longer exist in Proxmox are included unless `where` excludes them.',
      resolve: (_parent, args, context, info) =>
        resolvePage(templateList, { args, context, info }, (rows) => context.prisma.template.findMany(rows)),
    },
    {
      name: 'TemplateConnection',
      description: 'A page of templates.',
      fields: (c) => ({ totalCount: c.int(totalCountField) }),
    },
    { name: 'TemplateEdge', description: 'A template and its cursor.' },
  ),
  templatesByName: t.prismaField({
    type: ['Template'],
    args: {
      name: t.arg.string({ required: true, description: 'Exact template name. Case-sensitive.' }),
      ...clusterArguments,
    },
    complexity: { field: 1, multiplier: 20 },
    description:
      'Lists the templates with a given name, and the replicas of originals with that name. Revoked builds, outdated replicas and templates that are not verified are excluded.',
    extensions: describeRoot(templatesByName),
    resolve: (query, _parent, args, { prisma, store }) =>
      resolveList(templatesByName, { args, store, keys: numberKeys }, (rows) =>
        prisma.template.findMany({ ...query, ...rows }),
      ),
  }),
}));

builder.queryFields((t) => ({
  nearestTemplate: t.field({
    type: TemplateRef,
    nullable: true,
    args: {
      vmid: t.arg.int({ required: true, description: 'VMID of the original template.' }),
      node: t.arg.string({ required: true, description: 'Node on which the clone will be created.' }),
      ...clusterArguments,
    },
    description:
      'Returns the template (original or replica) that is the best source for a clone on the given node, or null if none exists. Revoked builds, outdated replicas and templates that are not verified are excluded.',
    extensions: describeRoot(nearestTemplate),
    resolve: async (_parent, args, { prisma, store }) => {
      await requireCluster(prisma, args);
      const found = await resolveAggregate(nearestTemplate, args, store);
      if (found) await requireNode(prisma, { clusterId: found.clusterId, name: args.node });
      return found;
    },
  }),
}));

const NodeInstance = builder.objectRef<Instance>('NodeInstance').implement({
  description: 'An original template or one of its replicas, together with the node that hosts it.',
  extensions: plainType,
  fields: (t) => ({
    node: t.exposeString('node', {
      nullable: true,
      description: 'Node name. Null only for records imported from the legacy database.',
    }),
    vmid: t.exposeInt('vmid', { description: 'VMID of the original or replica.' }),
    name: t.exposeString('name', { description: 'Name of the original or replica.' }),
    isOriginal: t.boolean({
      description: 'Whether the template is the original rather than a replica.',
      resolve: ({ isReplica }) => !isReplica,
    }),
    lastVerifiedAt: t.expose('lastVerifiedAt', {
      type: 'DateTime',
      nullable: true,
      description:
        'When a scan last found the template in Proxmox. Null if no scan has found the template yet.',
    }),
    template: t.field({
      type: TemplateRef,
      description: 'The full template record.',
      resolve: (template) => template,
    }),
  }),
});

const NodeDistribution = builder.objectRef<CrossClusterDistribution>('NodeDistribution').implement({
  description: 'The nodes that host an original template or its replicas.',
  extensions: plainType,
  fields: (t) => ({
    templateVmid: t.int({
      description: 'VMID of the original template.',
      resolve: ({ original }) => original.vmid,
    }),
    templateName: t.string({
      description: 'Name of the original template.',
      resolve: ({ original }) => original.name,
    }),
    clusterIp: t.string({
      nullable: true,
      description: 'Cluster address. Null only for records imported from the legacy database.',
      resolve: ({ original }) => original.clusterIp,
    }),
    clusterId: t.string({
      nullable: true,
      description:
        'ID of the cluster that hosts the original template. Null if no configured cluster has the address in `clusterIp`.',
      resolve: ({ original }) => original.clusterId,
    }),
    original: t.expose('original', { type: TemplateRef, description: 'The original.' }),
    nodes: t.expose('instances', {
      type: [NodeInstance],
      description:
        'The original template, followed by its replicas in order of database ID. Class templates are excluded.',
    }),
    remoteCopies: t.expose('remoteCopies', {
      type: [TemplateRef],
      description:
        'Copies of the original template that were transferred to other clusters, sorted by database ID. Each copy is replicated independently within the receiving cluster.',
    }),
    otherClusters: t.exposeStringList('otherClusters', {
      description:
        'IDs or addresses of other clusters that also have an original with this VMID. To query one of those originals, pass `clusterId` or `clusterIp`.',
    }),
  }),
});

builder.queryField('nodeDistribution', (t) =>
  t.field({
    type: NodeDistribution,
    nullable: true,
    args: {
      vmid: t.arg.int({ required: true, description: 'VMID of the original template.' }),
      ...clusterArguments,
    },
    description:
      'Returns the nodes that host an original template or its replicas, or null if the original is not found. If the VMID exists in several clusters, the original with the oldest database record is used. Revoked builds, outdated replicas and templates that are not verified are excluded.',
    extensions: describeRoot(distribution),
    resolve: (_parent, args, { store }) => resolveAggregate(distribution, args, store),
  }),
);
