import type { InputRef } from '@pothos/core';
import type { Prisma } from '../../../../prisma/types.ts';
import { whereRole } from '../../../domain/template-role.ts';
import { isWithdrawnName, needsReplica, readEvaluation } from '../../../features/placements/index.ts';
import { listCopyConditions } from '../../../inventory/lineage/relatives.ts';
import { whereListed } from '../../../store/clusters.ts';
import { all, any, not, type Condition } from '../../reads/conditions.ts';
import {
  columnFilter,
  isDefined,
  isGroup,
  matchesValue,
  relationFilter,
  translateFilter,
  translateOperators,
  translateWhere,
  wordFilter,
  type FilterFields,
  type FilterOperators,
  type FilterTarget,
  type Where,
} from '../../reads/filters.ts';
import {
  BigIntFilter,
  BooleanFilter,
  ClassStateFilter,
  DateTimeFilter,
  defineFilterInput,
  GuestKindFilter,
  IntegrityFilter,
  IntFilter,
  NodeStateFilter,
  StringFilter,
  TemplateRoleFilter,
  TemplateStateFilter,
  WordFilter,
} from '../filters.ts';

const clusterFilter = {
  clusterId: columnFilter('id', StringFilter, 'Cluster ID, as defined in the clusters file.'),
  name: columnFilter('name', StringFilter, 'Display name, as defined in the clusters file.'),
  host: columnFilter('host', StringFilter, 'Configured address of the cluster.'),
  configured: columnFilter(
    'configured',
    BooleanFilter,
    'Whether the cluster is defined in the clusters file.',
  ),
  paused: columnFilter('paused', BooleanFilter, 'Whether replication is paused.'),
  lastScanAt: columnFilter('lastScanAt', DateTimeFilter, 'When a scan last reached the cluster.'),
};

const ClusterWhere = defineFilterInput(
  'ClusterWhere',
  'Cluster filter. All specified fields must match.',
  clusterFilter,
);

const classFilter = {
  databaseId: columnFilter('id', IntFilter, 'Database ID of the class.'),
  name: columnFilter('name', StringFilter, 'Name of the class.'),
  teacher: columnFilter('teacher', StringFilter, 'Name of the teacher.'),
  state: columnFilter('state', ClassStateFilter, 'The state in which the latest run left the class.'),
};

const ClassWhere = defineFilterInput(
  'ClassWhere',
  'Class filter. All specified fields must match.',
  classFilter,
);

const templateFilter: FilterFields = {
  databaseId: columnFilter('id', IntFilter, 'Database ID (`id` in the REST API).'),
  name: {
    description:
      'Matches `name` or `versionedName`. `ne` and `notIn` exclude a template that has either name. A template that was renamed because it must not be cloned matches only its `name`, unless the filter also asks for its `state` or `integrity` with `eq` or `in`.',
    type: () => StringFilter,
    translate: translateName,
  },
  vmid: columnFilter('vmid', IntFilter, 'VMID of the template.'),
  clusterIp: columnFilter('clusterIp', StringFilter, 'Recorded cluster address.'),
  clusterId: columnFilter('clusterId', StringFilter, 'Cluster ID, as defined in the clusters file.'),
  node: columnFilter('node', StringFilter, 'Node that hosts the template.'),
  kind: columnFilter('kind', GuestKindFilter, 'Whether the template is a VM or a container.'),
  state: columnFilter(
    'state',
    TemplateStateFilter,
    'Last known state of the template. Deleted templates match only if `MISSING` is asked for.',
  ),
  integrity: columnFilter('integrity', IntegrityFilter, 'Result of the integrity checks.'),
  role: {
    description: 'Role of the template.',
    type: () => TemplateRoleFilter,
    translate: async (operators: FilterOperators) =>
      any(Object.entries(whereRole).flatMap(([role, where]) => (matchesValue(operators, role) ? where : []))),
  },
  tag: wordFilter('tags', WordFilter, 'Tags in Proxmox.'),
  pool: columnFilter('pool', StringFilter, 'Proxmox resource pool that contains the template.'),
  osType: columnFilter('osType', StringFilter, 'Operating system type (`ostype` in Proxmox).'),
  storage: wordFilter('storageNames', WordFilter, "Storages that hold the template's disks."),
  needsReplica: {
    description:
      'Whether the template is an original that some node still needs: its copy there is missing, outdated, on its way, blocked or failed.',
    type: () => BooleanFilter,
    translate: translateNeed,
  },
  isReplica: columnFilter('isReplica', BooleanFilter, 'Whether the template is a replica.'),
  isClassTemplate: columnFilter(
    'isClassTemplate',
    BooleanFilter,
    'Whether the template is a class base template.',
  ),
  sourceVmid: columnFilter(
    'sourceVmid',
    IntFilter,
    'VMID of the original template from which this template was copied.',
  ),
  sourceNode: columnFilter(
    'sourceNode',
    StringFilter,
    'Node that hosted the original when the copy was created.',
  ),
  buildId: columnFilter(
    'buildId',
    StringFilter,
    'Build ID, which an original shares with all of its copies.',
  ),
  classId: columnFilter('classId', IntFilter, 'Database ID of the associated class.'),
  diskBytes: columnFilter('diskBytes', BigIntFilter, 'Total disk size, in bytes.'),
  onSharedStorage: columnFilter(
    'onSharedStorage',
    BooleanFilter,
    'Whether all disks, ISO images and cloud-init drives are on shared storage.',
  ),
  createdAt: columnFilter(
    'createdAt',
    DateTimeFilter,
    'When the template was first recorded in the database.',
  ),
  lastVerifiedAt: columnFilter('lastVerifiedAt', DateTimeFilter, 'When a scan last found the template.'),
  missingSince: columnFilter(
    'missingSince',
    DateTimeFilter,
    'When a scan first found that the template no longer exists in Proxmox.',
  ),
  cluster: relationFilter('cluster', ClusterWhere, {
    model: 'Cluster',
    fields: clusterFilter,
    description: "Filter by the template's cluster.",
  }),
  class: relationFilter('class', ClassWhere, {
    model: 'Class',
    fields: classFilter,
    description: 'Filter by the class that the template belongs to.',
  }),
  source: {
    description: 'Filter replicas by the original template from which they were copied.',
    type: () => TemplateWhere,
    inner: () => templateFilter,
    translate: translateSource,
  },
  nodeState: {
    description: "Filter by the state of the template's node.",
    type: () => NodeStateFilter,
    translate: translateNodeState,
  },
};

/**
 * Translates the filter of a list. Omits the templates of removed clusters, and deleted ones unless the filter asks for them.
 * @throws {RequestError} `BAD_USER_INPUT` if the filter exceeds a size limit or contains an out-of-range value.
 */
export async function translateTemplateFilter(
  where: Where,
  { store, clock }: Pick<FilterTarget, 'store' | 'clock'>,
): Promise<Prisma.TemplateWhereInput> {
  const filter = await translateFilter(where, templateFilter, { store, clock, model: 'Template' });
  return { AND: [whereListed, asksForMissing(where) ? {} : { state: { not: 'MISSING' } }, filter] };
}

interface NestedGroup {
  readonly group: Where;
  readonly isNegated: boolean;
}

/** Lists a group and those nested in it, except the groups in `path` and their alternatives in an OR. */
function flattenGroups(group: Where, path: readonly Where[] = [], isNegated = false): NestedGroup[] {
  const { AND, OR, NOT } = group;
  const flatten = (part: Where, negates: boolean) =>
    path.includes(part) ? [] : flattenGroups(part, path, negates);
  const alternatives = OR?.some((part) => path.includes(part)) ? [] : (OR ?? []);
  return [
    { group, isNegated },
    ...[...(AND ?? []), ...alternatives].flatMap((part) => flatten(part, isNegated)),
    ...(isDefined(NOT) ? flatten(NOT, !isNegated) : []),
  ];
}

/** Returns whether a group asks for a value. One that merely excludes other values does not. */
function asksFor({ group, isNegated }: NestedGroup, field: 'state' | 'integrity', value: string): boolean {
  const operators = group[field];
  const { eq, ne, in: oneOf, notIn }: FilterOperators = isGroup(operators) ? operators : {};
  return (isNegated ? [ne, notIn] : [eq, oneOf]).flat().includes(value);
}

function asksForMissing(where: Where): boolean {
  return flattenGroups(where).some((part) => {
    const { missingSince } = part.group;
    return (
      asksFor(part, 'state', 'MISSING') ||
      (isGroup(missingSince) && requiresValue(missingSince, part.isNegated))
    );
  });
}

/** Returns whether operators reject null. Only `ne`, `notIn` and `isNull: true` accept it. */
function requiresValue({ ne, notIn, isNull, ...comparisons }: FilterOperators, isNegated: boolean): boolean {
  const operands = isNegated ? [ne, notIn] : Object.values(comparisons);
  return isNull === isNegated || operands.some(isDefined);
}

async function translateNeed(operators: FilterOperators, target: FilterTarget): Promise<Condition> {
  const { clusters } = await readEvaluation(target);
  const ids = clusters.flatMap(({ originals }) =>
    originals.flatMap(({ id, placements }) => (placements.some(needsReplica) ? id : [])),
  );
  const values = operators.isNull ? [] : [true, false].filter((value) => matchesValue(operators, value));
  return any(values.map((value) => ({ id: value ? { in: ids } : { notIn: ids } })));
}

async function translateName(
  { ne, notIn, ...others }: FilterOperators,
  target: FilterTarget,
): Promise<Condition> {
  const matchEither = async (operators: FilterOperators) =>
    any([
      await translateOperators(operators, 'proxmoxName', target),
      await matchVersionedName(operators, target),
    ]);
  const unwanted = [...(isDefined(ne) ? [ne] : []), ...(notIn ?? [])];
  const parts = Object.values(others).some(isDefined) ? [await matchEither(others)] : [];
  if (unwanted.length > 0) parts.push(not(await matchEither({ in: unwanted })));
  return all(parts);
}

/**
 * A withdrawn template was renamed so that nobody clones it. Its versioned name therefore matches only if the
 * conditions around the name ask for its state or integrity.
 */
async function matchVersionedName(operators: FilterOperators, target: FilterTarget): Promise<Condition> {
  const matches = await translateOperators(operators, 'name', target);
  // A withdrawn name contains the row's own VMID, which a Prisma condition cannot express.
  const renamed = await target.store.prisma.template.findMany({
    where: { AND: [{ assignedName: { not: null } }, matches] },
    select: { id: true, vmid: true, proxmoxName: true, state: true, integrity: true },
  });
  const groups = target.path.flatMap((group) => flattenGroups(group, target.path));
  const hidden = renamed.filter(
    ({ vmid, proxmoxName, state, integrity }) =>
      isWithdrawnName(proxmoxName, vmid) &&
      !groups.some((group) => asksFor(group, 'state', state) || asksFor(group, 'integrity', integrity)),
  );
  return all([matches, { id: { notIn: hidden.map(({ id }) => id) } }]);
}

/** Matches the replicas whose original matches a filter. There is no foreign key, so the originals are read first. */
async function translateSource(where: Where, target: FilterTarget): Promise<Condition> {
  const originals = await target.store.prisma.template.findMany({
    where: {
      AND: [{ isReplica: false }, await translateWhere(where, templateFilter, { ...target, path: [] })],
    },
    select: { clusterId: true, clusterIp: true, vmid: true, state: true },
  });
  // As in `isSourceOf`, an orphaned replica belongs only to a missing original.
  const { missing = [], present = [] } = Object.groupBy(originals, ({ state }) =>
    state === 'MISSING' ? 'missing' : 'present',
  );
  return all([
    { isReplica: true, sourceClusterId: null },
    any([
      ...listCopyConditions(missing),
      all([not({ state: 'ORPHANED' }), any(listCopyConditions(present))]),
    ]),
  ]);
}

/** Matches the templates on the nodes whose state matches. There is no foreign key, so the nodes are read first. */
async function translateNodeState(operators: FilterOperators, target: FilterTarget): Promise<Condition> {
  const nodes = await target.store.prisma.node.findMany({
    where: await translateOperators(operators, 'state', { ...target, model: 'Node' }),
    select: { clusterId: true, name: true },
  });
  const isOnNode = [...Map.groupBy(nodes, ({ clusterId }) => clusterId)].map(([clusterId, group]) => ({
    clusterId,
    node: { in: group.map(({ name }) => name) },
  }));
  return all([{ clusterId: { not: null }, node: { not: null } }, any(isOnNode)]);
}

export const TemplateWhere: InputRef<Where> = defineFilterInput(
  'TemplateWhere',
  'Template filter. All specified fields must match.',
  templateFilter,
);
