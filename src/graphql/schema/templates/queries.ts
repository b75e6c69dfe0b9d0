import { Kind, type FieldNode, type GraphQLResolveInfo } from 'graphql';
import type { PrismaClient } from '../../../../prisma/generated/sqlite/client.ts';
import { whereListed } from '../../../store/clusters.ts';
import { RequestError } from '../../errors.ts';
import { parseId } from '../../ids.ts';
import { isDefined, translateFilter } from '../../reads/filters.ts';
import { pageComplexity, resolvePage } from '../../reads/pagination.ts';
import { builder } from '../builder.ts';
import { findClusterOfTemplate } from '../clusters/arguments.ts';
import { readOrder, templateFilter, TemplateOrder, TemplateWhere } from './filters.ts';
import { TemplateRef } from './types.ts';

/** The columns that the REST list returns. A whole row has almost four times as many. */
const summaryColumns = {
  id: true,
  proxmoxName: true,
  vmid: true,
  clusterIp: true,
  node: true,
  isReplica: true,
  isClassTemplate: true,
  classId: true,
  sourceVmid: true,
  sourceNode: true,
  sourceClusterId: true,
  lastVerifiedAt: true,
} as const;

/** Returns whether a connection query needs only `summaryColumns`. Fragments and edges are not inspected. */
function selectsSummary({ fieldNodes }: GraphQLResolveInfo): boolean {
  const everyField = (parent: FieldNode, test: (name: string, field: FieldNode) => boolean) =>
    (parent.selectionSet?.selections ?? []).every(
      (field) => field.kind === Kind.FIELD && test(field.name.value, field),
    );
  const isSummary = (name: string) =>
    name === 'databaseId' || name === 'name' || Object.hasOwn(summaryColumns, name);
  return fieldNodes.every((connection) =>
    everyField(connection, (name, field) =>
      name === 'nodes' ? everyField(field, isSummary) : name !== 'edges',
    ),
  );
}

/**
 * Returns the condition for the template that the arguments identify.
 * @throws {RequestError} `BAD_USER_INPUT` unless exactly one form of identifier is given and it is unambiguous.
 */
async function readTemplateKey(
  prisma: PrismaClient,
  { id, clusterId, vmid }: { id?: string | null; clusterId?: string | null; vmid?: number | null },
) {
  if (isDefined(id) && !isDefined(clusterId) && !isDefined(vmid)) return { id: parseId('Template', id) };
  if (!isDefined(id) && isDefined(vmid))
    return { vmid, clusterId: clusterId ?? (await findClusterOfTemplate(prisma, vmid)) };
  throw new RequestError('BAD_USER_INPUT', 'Specify the template by "id" or by "vmid".');
}

builder.queryFields((t) => ({
  template: t.prismaField({
    type: 'Template',
    nullable: true,
    args: {
      id: t.arg.id({ description: 'Global ID or database ID of the template.' }),
      clusterId: t.arg.string({
        description: 'Cluster ID. Required only if several clusters have a template with this `vmid`.',
      }),
      vmid: t.arg.int({ description: 'VMID of the template.' }),
    },
    description: 'Returns a template by ID or by VMID, or null if not found.',
    resolve: async (query, _parent, args, { prisma }) =>
      prisma.template.findFirst({
        ...query,
        where: { ...whereListed, ...(await readTemplateKey(prisma, args)) },
        // If several rows share a cluster and VMID, a present template takes precedence over a missing one.
        orderBy: [{ missingSince: { sort: 'asc', nulls: 'first' } }, { id: 'asc' }],
      }),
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
      description:
        'Lists templates, except those of removed clusters. Templates that no longer exist in Proxmox are included unless `where` excludes them.',
      resolve: async (_parent, args, context, info) => {
        const model = 'Template';
        const filter = await translateFilter(args.where ?? {}, templateFilter, {
          store: context.store,
          model,
        });
        const where = { AND: [whereListed, filter] };
        const orders = readOrder(args.orderBy ?? []);
        const select = selectsSummary(info) ? summaryColumns : undefined;
        return resolvePage({ model, where, orders, select }, { args, context, info });
      },
    },
    { name: 'TemplateConnection', description: 'A page of templates.' },
    { name: 'TemplateEdge', description: 'A template and its cursor.' },
  ),
}));
