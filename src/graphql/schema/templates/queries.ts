import { RequestError } from '../../errors.ts';
import { parseIdArguments, type IdArguments } from '../../ids.ts';
import { describeRoot } from '../../sql/descriptors.ts';
import { validateFilter, writeWhere, type Where } from '../../sql/filters.ts';
import { pageComplexity, totalCountField, type PageArguments, type PagedList } from '../../sql/pagination.ts';
import { resolvePage } from '../../sql/resolvers.ts';
import { builder } from '../builder.ts';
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
    resolve: (query, _parent, args, { prisma }) =>
      prisma.template.findFirst({
        ...query,
        where: readTemplateKey(args),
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
}));

interface TemplateArguments extends IdArguments {
  readonly clusterId?: string | null;
  readonly vmid?: number | null;
}

/**
 * Parses the arguments that identify a template.
 * @throws {RequestError} `BAD_USER_INPUT` unless exactly one form of identifier is given.
 */
function readTemplateKey({ clusterId, vmid, ...named }: TemplateArguments) {
  const id = parseIdArguments('Template', named);
  const location = [clusterId, vmid].filter((value) => value !== null && value !== undefined);
  if (id !== undefined && location.length === 0) return { id };
  if (id === undefined && typeof clusterId === 'string' && typeof vmid === 'number')
    return { clusterId, vmid };
  throw new RequestError(
    'BAD_USER_INPUT',
    'Specify the template by "id", by "databaseId", or by "clusterId" and "vmid".',
  );
}
