import { getTemplateRole } from '../../../domain/template-role.ts';
import { getBaseRevision, loadSharedStorageCheck } from '../../../features/lookups/index.ts';
import { digestTemplateState } from '../../../features/replication/index.ts';
import { planTemplateQuery } from '../../reads/template-columns.ts';
import { builder } from '../builder.ts';
import { splitList } from '../conversions.ts';
import { GuestKind, Integrity, TemplateRole, TemplateState } from '../enums.ts';
import { crossClusterField, nodeOptions } from '../fields.ts';
import { forOwnClients } from '../presentation.ts';

/**
 * Has no type-level `select`, which would make long lists three times slower. A resolver that returns this
 * type must therefore load whole rows, or the columns that `reads/template-columns.ts` finds for the selected fields.
 */
export const TemplateRef = builder.prismaNode('Template', {
  ...nodeOptions,
  description: 'A Proxmox template: an original, a replica or a class base template.',
  fields: (t) => ({
    databaseId: t.exposeInt('id', { description: 'Database ID (`id` in the REST API).' }),
    name: t.exposeString('proxmoxName', { description: 'Name in Proxmox.' }),
    versionedName: t.exposeString('name', {
      description:
        'The name that policies and families match, such as `debian-13-20261227.1`. Equals `name` unless the template has an alias or was renamed because it must not be cloned.',
    }),
    vmid: t.exposeInt('vmid', { description: 'VMID of the template.' }),
    clusterIp: t.exposeString('clusterIp', {
      nullable: true,
      description:
        'Cluster address, without the port. Null only for records imported from the legacy database.',
    }),
    clusterId: t.exposeString('clusterId', {
      nullable: true,
      description:
        'ID of the cluster that hosts the template. Null if no configured cluster has the address in `clusterIp`.',
    }),
    node: t.exposeString('node', {
      nullable: true,
      description: 'Node that hosts the template. Null only for records imported from the legacy database.',
    }),
    kind: t.expose('kind', { type: GuestKind, description: 'Whether the template is a VM or a container.' }),
    state: t.expose('state', { type: TemplateState, description: 'Last known state of the template.' }),
    isReplica: t.exposeBoolean('isReplica', {
      description:
        'Whether the template is a copy of an original in the same cluster. See `sourceCluster` for copies from other clusters.',
    }),
    isClassTemplate: t.exposeBoolean('isClassTemplate', {
      description: 'Whether the template is a class base template or a replica of one.',
    }),
    isBaseCopy: t.exposeBoolean('isBaseCopy', {
      description:
        'Whether the template is a copy of a class base template. `sourceVmid` is then that of the base.',
    }),
    sourceVmid: t.int({
      ...crossClusterField('Template', 'sourceVmid'),
      description: 'VMID of the original template from which this template was copied.',
    }),
    sourceNode: t.string({
      ...crossClusterField('Template', 'sourceNode'),
      description: 'Node that hosted the original when the copy was created.',
    }),
    sourceClusterId: t.string({
      ...crossClusterField('Template', 'sourceClusterId'),
      description:
        'ID of the cluster that this template was transferred from, if any. A transferred template is the source for replicas in the receiving cluster.',
    }),
    classId: t.exposeInt('classId', { nullable: true, description: 'Database ID of the associated class.' }),
    classRevision: t.int({
      nullable: true,
      select: { isClassTemplate: true, sourceGeneration: true },
      description:
        'The revision that a class base holds (see `Class.revision`). 0 if it was not published from a teacher VM, as for registered and imported bases. Null for other templates.',
      resolve: (row) => (row.isClassTemplate ? getBaseRevision(row) : null),
    }),
    generation: t.exposeString('generation', {
      nullable: true,
      description: `Content fingerprint, which changes when the template is rebuilt. ${forOwnClients}`,
    }),
    sourceGeneration: t.string({
      ...crossClusterField('Template', 'sourceGeneration'),
      description: `Content fingerprint (\`generation\`) that the source template had when this replica was created. ${forOwnClients}`,
    }),
  }),
});

// The history of the template's record.
builder.prismaObjectFields('Template', (t) => ({
  imported: t.exposeBoolean('imported', {
    description:
      'Whether the template was imported from the legacy database and has not been verified by a scan.',
  }),
  createdBy: t.exposeString('createdBy', {
    nullable: true,
    description: 'User who created the template, as recorded by the legacy application.',
  }),
  originalTemplateId: t.exposeInt('originalTemplateId', {
    nullable: true,
    description: 'Database ID of the source template, as recorded by the legacy application.',
  }),
  createdAt: t.expose('createdAt', {
    type: 'DateTime',
    description: 'When the template was first recorded in the database.',
  }),
  updatedAt: t.expose('updatedAt', {
    type: 'DateTime',
    description: 'When the database record of the template was last updated.',
  }),
  lastVerifiedAt: t.expose('lastVerifiedAt', {
    type: 'DateTime',
    nullable: true,
    description:
      'When a scan last found the template in Proxmox. Null if no scan has found the template yet.',
  }),
  missingSince: t.expose('missingSince', {
    type: 'DateTime',
    nullable: true,
    description: 'When a complete scan first failed to find the template. Null if it is not missing.',
  }),
}));

builder.prismaObjectFields('Template', (t) => ({
  digest: t.string({
    description:
      'Changes with the guest, its name, pool, state and integrity. See `expectedDigest` in `adoptTemplate`.',
    resolve: digestTemplateState,
  }),
  role: t.field({
    type: TemplateRole,
    description: 'What the template is.',
    resolve: getTemplateRole,
  }),
  cluster: t.relation('cluster', {
    nullable: true,
    description:
      'The cluster that hosts the template. Null if the template does not belong to a configured cluster.',
  }),
  clusterNode: t.prismaField({
    type: 'Node',
    nullable: true,
    description: 'The node that hosts the template. Null if the node is unknown.',
    resolve: async (query, { clusterId, node: name }, _args, { loaders }) =>
      clusterId === null || name === null
        ? null
        : (await loaders.nodeList.load({ parent: { clusterId, name }, query }))[0],
  }),
  sourceCluster: t.relation('sourceCluster', {
    nullable: true,
    description: 'The cluster that the template was transferred from, if any.',
  }),
  class: t.relation('class', {
    nullable: true,
    description: 'The class that the template belongs to, if any.',
  }),
  source: t.field({
    type: TemplateRef,
    nullable: true,
    description:
      'The original of this replica. Null if the template is not a replica or the original is unknown.',
    resolve: (template, _args, context, info) =>
      context.loaders.source.load({ template, query: planTemplateQuery(context, info) }),
  }),
  replicas: t.field({
    type: [TemplateRef],
    description:
      'The existing templates in this cluster that have `isReplica` set and this VMID as their `sourceVmid`, sorted by database ID. Besides current replicas, these are outdated and unverified ones, previous images, and class bases, whose content may differ. Deleted templates, published class bases and copies in other clusters are excluded. Orphaned copies are included only if this template is deleted. To find what to clone, use `resolveTemplate`.',
    resolve: (template, _args, context, info) =>
      context.loaders.replicas.load({
        template,
        query: { ...planTemplateQuery(context, info), where: { state: { not: 'MISSING' } } },
      }),
  }),
}));

// The template's disks and settings in Proxmox.
builder.prismaObjectFields('Template', (t) => ({
  buildId: t.exposeString('buildId', {
    nullable: true,
    description:
      'Identifies the disk content. An original and all of its copies have the same build ID. Null if unknown.',
  }),
  integrity: t.expose('integrity', {
    type: Integrity,
    description: 'Whether the template is safe to clone.',
  }),
  integrityDetail: t.string({
    nullable: true,
    select: { integrity: true, integrityDetail: true },
    description: 'The reason why the template is not verified. Null if it is verified.',
    resolve: ({ integrity, integrityDetail }) => (integrity === 'VERIFIED' ? null : integrityDetail),
  }),
  diskBytes: t.expose('diskBytes', {
    type: 'BigInt',
    nullable: true,
    description: 'Total disk size, in bytes.',
  }),
  storages: t.stringList({
    description: "Sorted names of the storages that hold the template's disks.",
    resolve: ({ storageNames }) => splitList(storageNames),
  }),
  onSharedStorage: t.boolean({
    nullable: true,
    args: {
      node: t.arg.string({ description: 'Counts only the storages that this node is known to have.' }),
    },
    complexity: ({ node }) => (node ? 10 : 1),
    description:
      'Whether all disks, ISO images and cloud-init drives are on shared storage. Null if unknown.',
    resolve: (template, { node }, { prisma }) =>
      node
        ? loadSharedStorageCheck(prisma, node).then((isShared) => isShared(template))
        : template.onSharedStorage,
  }),
  linkedClones: t.exposeBoolean('linkedClones', {
    nullable: true,
    description: 'Whether the template supports linked clones. Null if unknown.',
  }),
  cores: t.exposeInt('cores', { nullable: true, description: 'Number of CPU cores.' }),
  memoryBytes: t.expose('memoryBytes', {
    type: 'BigInt',
    nullable: true,
    description: 'Configured memory, in bytes.',
  }),
  osType: t.exposeString('osType', {
    nullable: true,
    description: 'Operating system type (`ostype` in Proxmox).',
  }),
  tags: t.stringList({
    description: 'Tags in Proxmox.',
    resolve: ({ tags }) => splitList(tags),
  }),
  pool: t.exposeString('pool', {
    nullable: true,
    description: 'Proxmox resource pool that contains the template.',
  }),
}));
