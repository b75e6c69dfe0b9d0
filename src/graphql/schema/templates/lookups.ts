import {
  findDistribution,
  listTemplatesByName,
  lookUpTemplate,
  whereRemoteCopyOf,
  type Distribution,
  type ServableTemplate,
} from '../../../features/lookups/index.ts';
import { findNamedOriginals, type NamedOriginal } from '../../../features/placements/index.ts';
import { RequestError } from '../../errors.ts';
import { expensiveFieldCost } from '../../execution/limits.ts';
import { planTemplateQuery } from '../../reads/template-columns.ts';
import { builder } from '../builder.ts';
import { clusterArguments } from '../clusters/arguments.ts';
import { TemplateRef } from './types.ts';

builder.queryFields((t) => ({
  templatesByName: t.field({
    type: [TemplateRef],
    args: {
      name: t.arg.string({ required: true, description: 'Exact `name` or `versionedName`. Case-sensitive.' }),
      ...clusterArguments,
    },
    complexity: { field: 1, multiplier: 20 },
    description:
      'Lists the templates with a given name, and the replicas of originals with that name. A displaced original and its replicas come last. Revoked versions, outdated replicas and templates that are not verified are excluded.',
    resolve: async (_parent, args, context, info) => {
      const { store, clock, loaders } = context;
      const query = planTemplateQuery(context, info);
      const found = await listTemplatesByName({ store, now: clock.now() }, args);
      const rows = await Promise.all(found.map(({ id }) => loaders.templates.load({ id, query })));
      return rows.flatMap((row) => row ?? []);
    },
  }),
  nearestTemplate: t.prismaField({
    type: 'Template',
    nullable: true,
    args: {
      vmid: t.arg.int({ required: true, description: 'VMID of an original, a replica or a class base.' }),
      node: t.arg.string({ required: true, description: 'Node on which the clone will be created.' }),
      ...clusterArguments,
    },
    description:
      'Returns the `template` of `resolveTemplate(vmid:)`, or null if there is none. An unknown node is an error. So is an ambiguous VMID, which several configured clusters with that node have.',
    resolve: async (query, _parent, args, { store, clock, loaders, services: { channels } }) => {
      const { instance, reasonCode, reason } = await lookUpTemplate(
        { store, channels, now: clock.now() },
        args,
      );
      if (reasonCode === 'NODE_NOT_FOUND' || reasonCode === 'VMID_AMBIGUOUS')
        throw new RequestError('BAD_USER_INPUT', String(reason));
      return instance && loaders.templates.load({ id: instance.id, query });
    },
  }),
}));

const CurrentOriginal = builder.objectRef<NamedOriginal>('CurrentOriginal').implement({
  description: 'An original that a name can mean.',
  fields: (t) => ({
    original: t.expose('original', { type: TemplateRef, description: 'The original.' }),
    handMadeVmids: t.exposeIntList('handMadeVmids', {
      description: 'VMIDs of the copies of it that were made by hand, which count as the same original.',
    }),
  }),
});

builder.queryField('currentOriginals', (t) =>
  t.field({
    type: [CurrentOriginal],
    complexity: expensiveFieldCost,
    args: {
      name: t.arg.string({ required: true, description: 'Exact `name` or `versionedName`. Case-sensitive.' }),
      clusterId: t.arg.string({ description: 'Filter by cluster ID.' }),
    },
    description:
      'Finds the original that a name means, for the fields that take a VMID. Several results mean that the name is ambiguous. Deleted and untrusted originals are listed only if there is no other. To find a template to clone, use `resolveTemplate`.',
    resolve: (_parent, { name, clusterId }, context) =>
      findNamedOriginals(context, { name, clusterId: clusterId ?? undefined }),
  }),
);

const NodeInstance = builder.objectRef<ServableTemplate>('NodeInstance').implement({
  description: 'An original template or one of its replicas, together with the node that hosts it.',
  fields: (t) => ({
    node: t.exposeString('node', {
      nullable: true,
      description: 'Node name. Null only for records imported from the legacy database.',
    }),
    vmid: t.exposeInt('vmid', { description: 'VMID of the original or replica.' }),
    name: t.exposeString('proxmoxName', { description: 'Name in Proxmox.' }),
    isOriginal: t.boolean({
      description: 'Whether the template is an original rather than a replica.',
      resolve: ({ isReplica }) => !isReplica,
    }),
    cloneable: t.boolean({
      description:
        'Whether the template can be cloned. False if its node was offline or unreachable at the last scan.',
      resolve: async ({ clusterId, node: name }, _args, { loaders }) => {
        if (clusterId === null || name === null) return false;
        const query = { where: { state: 'ONLINE' } } as const;
        return (await loaders.nodeList.load({ parent: { clusterId, name }, query })).length > 0;
      },
    }),
    lastVerifiedAt: t.expose('lastVerifiedAt', {
      type: 'DateTime',
      nullable: true,
      description:
        'When a scan last found the template in Proxmox. Null if no scan has found the template yet.',
    }),
    template: t.prismaField({
      type: 'Template',
      description: 'The full template record.',
      resolve: async (query, { id }, _args, { loaders }) => {
        const template = await loaders.templates.load({ id, query });
        if (template) return template;
        throw new Error(`Template ${id} was deleted during the request`);
      },
    }),
  }),
});

const NodeDistribution = builder.objectRef<Distribution>('NodeDistribution').implement({
  description: 'The nodes that host an original template or its replicas.',
  fields: (t) => ({
    templateVmid: t.int({
      description: 'VMID of the original template.',
      resolve: ({ original }) => original.vmid,
    }),
    templateName: t.string({
      description: 'Name of the original template.',
      resolve: ({ original }) => original.proxmoxName,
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
    original: t.prismaField({
      type: 'Template',
      description: 'The original.',
      resolve: (query, { original: { id } }, _args, { prisma }) =>
        prisma.template.findUniqueOrThrow({ ...query, where: { id } }),
    }),
    nodes: t.expose('instances', {
      type: [NodeInstance],
      description:
        'The original template, followed by its replicas in order of database ID. An original that has lost a disk is omitted. A node that a namesake serves instead (`sameName: merge`) follows with that original or its replica. Class templates are excluded.',
    }),
    remoteCopies: t.prismaField({
      type: ['Template'],
      description:
        'Copies of the original template that were transferred to other clusters, sorted by database ID. Each copy is replicated independently within the receiving cluster.',
      resolve: (query, { original }, _args, { prisma }) =>
        prisma.template.findMany({ ...query, where: whereRemoteCopyOf(original), orderBy: { id: 'asc' } }),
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
      vmid: t.arg.int({
        required: true,
        description: 'VMID of the original template or of a replica. An original takes precedence.',
      }),
      ...clusterArguments,
    },
    description:
      'Returns the nodes that host an original template or its replicas, or null if the original is not found. If the VMID exists in several clusters, the original with the oldest database record is used. Revoked versions, outdated replicas and templates that are not verified are excluded.',
    resolve: (_parent, args, context) => findDistribution(context, args),
  }),
);
