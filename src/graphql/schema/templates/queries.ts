import type { PrismaClient } from '../../../../prisma/types.ts';
import { whereListed } from '../../../store/clusters.ts';
import { RequestError } from '../../errors.ts';
import { expensiveFieldCost } from '../../execution/limits.ts';
import { parseId } from '../../ids.ts';
import { isDefined } from '../../reads/filters.ts';
import { pageComplexity, resolvePage } from '../../reads/pagination.ts';
import { selectTemplateColumns } from '../../reads/template-columns.ts';
import { builder } from '../builder.ts';
import { findClusterOfTemplate } from '../clusters/arguments.ts';
import { TemplateWhere, translateTemplateFilter } from './filters.ts';
import { needsAllRows, readOrder, TemplateOrder } from './order.ts';
import { TemplateRef } from './types.ts';

builder.queryFields((t) => ({
  templates: t.connection(
    {
      type: TemplateRef,
      complexity: (args) => ({
        ...pageComplexity(args),
        ...(needsAllRows(args.orderBy ?? []) && { field: expensiveFieldCost }),
      }),
      args: {
        where: t.arg({
          type: TemplateWhere,
          description: 'Conditions that the templates must match.',
        }),
        orderBy: t.arg({
          type: [TemplateOrder],
          description:
            'Sort criteria for the templates. If omitted, templates are sorted by database ID. The database ID also breaks ties.',
        }),
      },
      description:
        'Lists the templates that exist in Proxmox. To list deleted ones, filter by `state: { eq: MISSING }` or by `missingSince`.',
      resolve: async (_parent, args, context, info) => {
        const where = await translateTemplateFilter(args.where ?? {}, context);
        const order = await readOrder(args.orderBy ?? [], where, context.prisma);
        const select = selectTemplateColumns(info, context.store);
        return resolvePage({ model: 'Template', where, ...order, select }, { args, context, info });
      },
    },
    { name: 'TemplateConnection', description: 'A page of templates.' },
    { name: 'TemplateEdge', description: 'A template and its cursor.' },
  ),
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
}));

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
