import type { Prisma, PrismaClient } from '../../../../prisma/types.ts';
import { RequestError } from '../../errors.ts';
import type { ComputedOrder } from '../../reads/computed-order.ts';
import type { Order } from '../../reads/cursors.ts';
import { rankedColumns, templateRanks } from '../../reads/template-ranks.ts';
import { builder, defineEnum } from '../builder.ts';

const orderColumns = {
  DATABASE_ID: 'id',
  NAME: 'proxmoxName',
  VMID: 'vmid',
  NODE: 'node',
  CLUSTER_ID: 'clusterId',
  STATE: 'state',
  DISK_BYTES: 'diskBytes',
  CREATED_AT: 'createdAt',
  LAST_VERIFIED_AT: 'lastVerifiedAt',
} as const satisfies Record<string, keyof Prisma.TemplateOrderByWithRelationInput>;

const OrderDirection = builder.enumType('OrderDirection', {
  description: 'Sort direction.',
  values: {
    ASC: {
      value: 'asc',
      description: 'Ascending, with nulls first.',
    },
    DESC: {
      value: 'desc',
      description: 'Descending, with nulls last.',
    },
  } as const,
});

const TemplateOrderField = defineEnum('TemplateOrderField', {
  description: 'Fields by which templates can be sorted.',
  values: {
    DATABASE_ID: 'Database ID.',
    NAME: 'Name of the template, compared by Unicode code point.',
    VMID: 'VMID of the template.',
    NODE: 'Name of the node.',
    CLUSTER_ID: 'ID of the cluster.',
    STATE: 'Template state.',
    DISK_BYTES: 'Total disk size.',
    CREATED_AT: 'When the template was first recorded in the database.',
    LAST_VERIFIED_AT: 'When a scan last found the template.',
    LINEAGE:
      'Name in natural order, which ignores letter case and compares numbers by value. Each original is followed by its replicas. Must be the only criterion.',
    ROLE: 'Originals, link copies, replicas and class bases, each by state, integrity and name. Must be the only criterion.',
  },
});

export const TemplateOrder = builder.inputType('TemplateOrder', {
  description: 'A sort criterion for templates.',
  fields: (t) => ({
    field: t.field({ type: TemplateOrderField, required: true, description: 'Field to sort by.' }),
    direction: t.field({
      type: OrderDirection,
      required: true,
      defaultValue: 'asc',
      description: 'Sort direction.',
    }),
  }),
});

type Criteria = readonly (typeof TemplateOrder.$inferInput)[];

function isComputed(field: string): field is keyof typeof templateRanks {
  return Object.hasOwn(templateRanks, field);
}

/** Returns whether sorting has to read every matching template. */
export function needsAllRows(criteria: Criteria): boolean {
  return criteria.some(({ field }) => isComputed(field));
}

/**
 * Converts `orderBy` to sort columns, or ranks the templates that match `where`.
 * @throws {RequestError} `BAD_USER_INPUT` if a computed order is combined with another criterion.
 */
export async function readOrder(
  criteria: Criteria,
  where: Prisma.TemplateWhereInput,
  prisma: PrismaClient,
): Promise<{ orders: Order[] } | { computedOrder: ComputedOrder }> {
  const orders: Order[] = [];
  for (const { field, direction } of criteria) {
    if (!isComputed(field)) {
      orders.push({ column: orderColumns[field], direction });
      continue;
    }
    if (criteria.length > 1)
      throw new RequestError('BAD_USER_INPUT', `${field} cannot be combined with other sort criteria.`);
    const { rank, reversible } = templateRanks[field];
    const ranks = rank(await prisma.template.findMany({ where, select: rankedColumns }));
    return { computedOrder: { name: field, descending: direction === 'desc' ? reversible : 0, ranks } };
  }
  return { orders };
}
