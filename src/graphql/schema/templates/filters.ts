import type { InputRef } from '@pothos/core';
import type { Prisma } from '../../../../prisma/generated/sqlite/client.ts';
import { isNodeOf, isSourceOf } from '../../../inventory/lineage/sql.ts';
import { all, sql } from '../../../store/sql/sql.ts';
import {
  columnFilter,
  relationFilter,
  writeOperators,
  writeWhere,
  type FilterFields,
  type Where,
} from '../../sql/filters.ts';
import type { Orders } from '../../sql/rows.ts';
import { builder } from '../builder.ts';
import {
  BigIntFilter,
  BooleanFilter,
  ClassStateFilter,
  DateTimeFilter,
  defineFilterInput,
  GuestKindFilter,
  IntFilter,
  NodeStateFilter,
  StringFilter,
  TemplateStateFilter,
} from '../filters.ts';

/** What a cluster has to be. */
const clusterFilter = {
  clusterId: columnFilter('id', StringFilter, 'Id of the clusters file.'),
  name: columnFilter('name', StringFilter, 'Name of the clusters file.'),
  host: columnFilter('host', StringFilter, 'Address as configured.'),
  configured: columnFilter('configured', BooleanFilter, 'Whether the clusters file names it.'),
  paused: columnFilter('paused', BooleanFilter, 'Whether its replication is held.'),
};

const ClusterWhere = defineFilterInput(
  'ClusterWhere',
  'What a cluster has to be. All given fields must hold.',
  clusterFilter,
);

/** What a class has to be. */
const classFilter = {
  databaseId: columnFilter('id', IntFilter, 'Number of the class.'),
  name: columnFilter('name', StringFilter, 'Name of the class.'),
  teacher: columnFilter('teacher', StringFilter, 'Who teaches it.'),
  state: columnFilter('state', ClassStateFilter, 'How far it is.'),
};

const ClassWhere = defineFilterInput(
  'ClassWhere',
  'What a class has to be. All given fields must hold.',
  classFilter,
);

/** What a template has to be: its own columns, its relations, and what its source and its node have to be. */
export const templateFilter: FilterFields = {
  databaseId: columnFilter('id', IntFilter, 'Number of the row; what REST calls id.'),
  name: columnFilter('name', StringFilter, 'Name in Proxmox.'),
  vmid: columnFilter('vmid', IntFilter, 'Its own VMID.'),
  clusterIp: columnFilter('clusterIp', StringFilter, 'Address of its cluster as recorded.'),
  clusterId: columnFilter('clusterId', StringFilter, 'Id of its cluster in the clusters file.'),
  node: columnFilter('node', StringFilter, 'Name of the node it is on.'),
  kind: columnFilter('kind', GuestKindFilter, 'Virtual machine or container.'),
  state: columnFilter('state', TemplateStateFilter, 'What is known of it at the moment.'),
  isReplica: columnFilter('isReplica', BooleanFilter, 'Whether it is a copy of an original.'),
  isClassTemplate: columnFilter('isClassTemplate', BooleanFilter, 'Whether it is the base of a class.'),
  sourceVmid: columnFilter('sourceVmid', IntFilter, 'VMID of the original it was made from.'),
  sourceNode: columnFilter('sourceNode', StringFilter, 'Node of the original at that time.'),
  classId: columnFilter('classId', IntFilter, 'Number of the class it belongs to.'),
  diskBytes: columnFilter('diskBytes', BigIntFilter, 'Sum of its disks, bytes.'),
  onSharedStorage: columnFilter('onSharedStorage', BooleanFilter, 'Whether all disks lie on shared storage.'),
  createdAt: columnFilter('createdAt', DateTimeFilter, 'When it was first recorded.'),
  lastVerifiedAt: columnFilter('lastVerifiedAt', DateTimeFilter, 'When a scan last saw it.'),
  missingSince: columnFilter('missingSince', DateTimeFilter, 'Since when scans no longer find it.'),
  cluster: relationFilter('cluster', ClusterWhere, {
    fields: clusterFilter,
    description: 'What its cluster has to be.',
  }),
  class: relationFilter('class', ClassWhere, {
    fields: classFilter,
    description: 'What its class has to be.',
  }),
  source: {
    description: 'What the original of a replica has to be.',
    type: () => TemplateWhere,
    inner: () => templateFilter,
    write: (where, row) => {
      const source = row.sibling('Template');
      const fits = all([isSourceOf(source, row), writeWhere(where, source, templateFilter)]);
      return [sql`${row.column('isReplica')} = TRUE`, source.exists(fits)];
    },
  },
  nodeState: {
    description: 'What the state of its node has to be.',
    type: () => NodeStateFilter,
    write: (words, row) => {
      const node = row.sibling('Node');
      return [node.exists(all([isNodeOf(node, row), ...writeOperators(words, node, 'state')]))];
    },
  },
};

export const TemplateWhere: InputRef<Where> = defineFilterInput(
  'TemplateWhere',
  'What a template has to be. All given fields must hold.',
  templateFilter,
);

/** Columns that templates can be ordered by. */
const orderColumns = {
  DATABASE_ID: 'id',
  NAME: 'name',
  VMID: 'vmid',
  NODE: 'node',
  CLUSTER_ID: 'clusterId',
  STATE: 'state',
  DISK_BYTES: 'diskBytes',
  CREATED_AT: 'createdAt',
  LAST_VERIFIED_AT: 'lastVerifiedAt',
} as const satisfies Record<string, keyof Prisma.TemplateOrderByWithRelationInput>;

const OrderDirection = builder.enumType('OrderDirection', {
  description: 'Which end comes first.',
  values: {
    ASC: {
      value: 'asc',
      description: 'The smallest, earliest or first in the alphabet; rows without a value before all.',
    },
    DESC: {
      value: 'desc',
      description: 'The largest, latest or last in the alphabet; rows without a value after all.',
    },
  } as const,
});

const TemplateOrderField = builder.enumType('TemplateOrderField', {
  description: 'What templates can be ordered by.',
  values: {
    DATABASE_ID: { description: 'Number of the row.' },
    NAME: { description: 'Name, by code point.' },
    VMID: { description: 'Their own VMID.' },
    NODE: { description: 'Name of the node.' },
    CLUSTER_ID: { description: 'Id of the cluster.' },
    STATE: { description: 'What is known of them.' },
    DISK_BYTES: { description: 'Sum of the disks.' },
    CREATED_AT: { description: 'When they were first recorded.' },
    LAST_VERIFIED_AT: { description: 'When a scan last saw them.' },
  } as const,
});

export const TemplateOrder = builder.inputType('TemplateOrder', {
  description: 'One thing to order templates by.',
  fields: (t) => ({
    field: t.field({ type: TemplateOrderField, required: true, description: 'What to order by.' }),
    direction: t.field({ type: OrderDirection, required: true, description: 'Which end comes first.' }),
  }),
});

/** Reads an order; the id breaks ties, so that pages neither overlap nor leave rows out. */
export function readOrder(orders: readonly (typeof TemplateOrder.$inferInput)[] | null | undefined): Orders {
  const read = (orders ?? []).map(({ field, direction }) => ({ column: orderColumns[field], direction }));
  return [...read, { column: 'id', direction: 'asc' }];
}
