import type { ChannelMove, VersionClone } from '../../../../prisma/generated/sqlite/client.ts';
import {
  computeVersionState,
  formatFamily,
  hideCloudConfig,
  listVisibleFamilies,
  type ChannelView,
  type FamilyView,
  type VersionView,
} from '../../../features/families/index.ts';
import type { AliasStatus, Gap } from '../../../features/placements/index.ts';
import { builder, defineEnum } from '../builder.ts';

const FamilyVersionState = defineEnum('FamilyVersionState', {
  description: 'Lifecycle state of a version.',
  values: {
    REPLICATING: 'A copy of the version is pending, or no required node can clone it.',
    READY:
      'A required node can clone the version, and no copy is pending, including in the target clusters of links. Nodes that are offline or cannot receive the version may lack it.',
    RETIRED: 'The version was retired by a retention rule and is no longer replicated.',
    REVOKED: 'The version was revoked, so `resolveTemplate` no longer returns it.',
    GONE: 'The original templates of this version no longer exist.',
  },
});

const VersionCloneRef = builder.objectRef<VersionClone>('VersionClone').implement({
  description: 'A guest that was cloned from a revoked version.',
  fields: (t) => ({
    clusterId: t.exposeString('clusterId', { description: 'Cluster ID, as defined in the clusters file.' }),
    vmid: t.exposeInt('vmid', { description: 'Proxmox VMID.' }),
    node: t.exposeString('node', { description: 'Node on which the guest was found.' }),
    name: t.exposeString('name', { description: 'Name in Proxmox.' }),
    linked: t.exposeBoolean('linked', {
      description:
        'Whether the guest is a linked clone. Linked clones cannot be detected on LVM-thin or btrfs storage.',
    }),
  }),
});

const VersionBlockerRef = builder.objectRef<Gap>('VersionBlocker').implement({
  description: 'A node or cluster where a version should be available but cannot currently be cloned.',
  fields: (t) => ({
    clusterId: t.exposeString('clusterId', { description: 'Cluster ID.' }),
    node: t.exposeString('node', {
      nullable: true,
      description: 'Name of the node. Null if the version has not been transferred to the cluster.',
    }),
    reason: t.exposeString('reason', { description: 'Explanation of why the version cannot be cloned.' }),
  }),
});

export const FamilyVersionRef = builder.objectRef<VersionView>('FamilyVersion').implement({
  description:
    'A version of a template family, including the original templates of that version in all clusters.',
  fields: (t) => ({
    name: t.exposeString('name', {
      description: 'Name of the version, derived from the original templates that belong to the version.',
    }),
    state: t.field({
      type: FamilyVersionState,
      description: 'Lifecycle state of the version.',
      resolve: (version, _args, context) => computeVersionState(version, context.clock.now()),
    }),
    blockers: t.field({
      type: [VersionBlockerRef],
      complexity: { field: 2, multiplier: 4 },
      description:
        'What keeps the version from being READY: the nodes and linked clusters where a copy is pending or, if there are none, why no required node can clone it. The list is empty unless the state is REPLICATING.',
      resolve: (version, _args, context) =>
        computeVersionState(version, context.clock.now()) === 'REPLICATING'
          ? context.loaders.versionBlockers.load(version.id)
          : [],
    }),
    firstSeenAt: t.expose('firstSeenAt', {
      type: 'DateTime',
      description: 'When the version was discovered.',
    }),
    readySince: t.expose('readySince', {
      type: 'DateTime',
      nullable: true,
      description: 'When the version became READY. Null if it is not ready.',
    }),
    retiredAt: t.expose('retiredAt', {
      type: 'DateTime',
      nullable: true,
      description: 'When a retention rule retired the version. Null if not retired.',
    }),
    revokedFrom: t.expose('revokedFrom', {
      type: 'DateTime',
      nullable: true,
      description: 'When the revocation takes effect. Null if not revoked.',
    }),
    revokedReason: t.exposeString('revokedReason', {
      nullable: true,
      description: 'Reason for the revocation.',
    }),
    revokedBy: t.exposeString('revokedBy', {
      nullable: true,
      description: 'Name of the user or client that revoked the version.',
    }),
    clones: t.field({
      type: [VersionCloneRef],
      description:
        'Guests that were cloned from this version, according to their configuration. The list is empty unless the version is revoked. The server builds the list after the first scan that follows the revocation and refreshes it hourly.',
      resolve: ({ clones }) => [...clones],
    }),
    originals: t.prismaField({
      type: ['Template'],
      complexity: { field: 1, multiplier: 4 },
      description:
        'The original templates of this version, excluding templates that are no longer found in Proxmox.',
      resolve: (query, { id }, _args, { loaders }) =>
        loaders.templateList.load({
          parent: { versionId: id },
          query: { ...query, where: { isReplica: false, state: { not: 'MISSING' } }, orderBy: { id: 'asc' } },
        }),
    }),
  }),
});

const AliasPlacementStatus = defineEnum('AliasPlacementStatus', {
  description: "Whether an alias serves its channel's version on a node.",
  values: {
    CURRENT: "An up-to-date template of the channel's version has the name.",
    RENAMING: 'The node has a template of that version, which has not been renamed yet.',
    PENDING: 'The node needs a copy, which the next run creates.',
    BLOCKED: 'The node cannot get that version or that name until the reason is resolved.',
    OFFLINE: 'The node is behind and not online.',
  },
});

const AliasPlacementRef = builder.objectRef<AliasStatus>('AliasPlacement').implement({
  description: "What a channel's alias serves on one node.",
  fields: (t) => ({
    clusterId: t.exposeString('clusterId', { description: 'Cluster ID.' }),
    node: t.exposeString('node', { description: 'Name of the node.' }),
    name: t.exposeString('name', { description: 'The alias on this node.' }),
    status: t.expose('status', { type: AliasPlacementStatus, description: 'Whether the alias is current.' }),
    vmid: t.int({
      nullable: true,
      description: 'VMID of the template that Template Hub gave the name. Null if there is none.',
      resolve: ({ holder }) => holder?.vmid,
    }),
    version: t.string({
      nullable: true,
      description: 'The version of that template, if it belongs to one.',
      resolve: ({ holder }) => holder?.version,
    }),
    reason: t.exposeString('reason', {
      nullable: true,
      description: 'Why the alias is not current. Null if it is.',
    }),
  }),
});

const FamilyChannelRef = builder.objectRef<ChannelView>('FamilyChannel').implement({
  description: 'A named pointer to one version of a family, such as `latest`.',
  fields: (t) => ({
    name: t.exposeString('name', {
      description: 'Name of the channel. The `latest` channel automatically points to the newest version.',
    }),
    version: t.exposeString('version', {
      nullable: true,
      description: 'The version that the channel points to, if any.',
    }),
    alias: t.exposeString('alias', {
      nullable: true,
      description:
        "The template name to clone in Proxmox, from `aliases` in the family's rules. `<node>` stands for the name of the node. Null if the channel has no alias.",
    }),
    aliasPlacements: t.field({
      type: [AliasPlacementRef],
      complexity: { field: 2, multiplier: 4 },
      description:
        'What the alias serves on each node that has it or should have it, in the clusters that the caller can access. A node keeps the previous version under the alias until it has the new one.',
      resolve: ({ family, name, alias }, _args, { loaders }) =>
        alias === null ? [] : loaders.aliasPlacements.load(`${family}@${name}`),
    }),
    movedAt: t.expose('movedAt', {
      type: 'DateTime',
      description: 'When the channel was last moved to a different version.',
    }),
  }),
});

const ChannelMoveRef = builder.objectRef<ChannelMove>('ChannelMove').implement({
  description: 'A history entry that records when a channel was moved to a different version.',
  fields: (t) => ({
    channel: t.exposeString('channel', { description: 'Name of the channel.' }),
    at: t.expose('at', {
      type: 'DateTime',
      description: 'When the channel was moved to a different version.',
    }),
    actor: t.exposeString('actor', {
      nullable: true,
      description:
        'Name of the user or client that moved the channel. Null if the channel was moved automatically.',
    }),
    fromVersion: t.exposeString('fromVersion', {
      nullable: true,
      description: 'The version that the channel pointed to before the move, if any.',
    }),
    toVersion: t.exposeString('toVersion', {
      nullable: true,
      description: 'The version that the channel pointed to after the move, if any.',
    }),
    reason: t.exposeString('reason', {
      nullable: true,
      description: 'The reason that was given for moving the channel, if any.',
    }),
  }),
});

export const FamilyRef = builder.objectRef<FamilyView>('Family').implement({
  description:
    'A group of templates that are successive versions of the same image. Channels point to individual versions.',
  fields: (t) => ({
    name: t.exposeString('name', { description: 'Name of the family.' }),
    managedByConfig: t.exposeBoolean('fromFile', {
      description: 'Whether the family is defined in the clusters file and can be edited only there.',
    }),
    rules: t.string({
      description:
        'The rules that determine which templates belong to the family and which versions are kept, as JSON in the format of the clusters file. The `originals` and `source` keys are omitted unless the caller has access to all clusters. `source.cloudConfig` is replaced by a placeholder, for which `saveFamily` keeps the stored value.',
      resolve: ({ spec }, _args, { store }) =>
        store.scope?.clusters
          ? JSON.stringify({ ...spec, originals: undefined, source: undefined })
          : formatFamily(hideCloudConfig(spec)),
    }),
    warnings: t.exposeStringList('warnings', {
      description:
        "Problems found in the family's original templates or in the Proxmox tags that represent its channels. Reading this field requires access to all clusters.",
    }),
    channels: t.expose('channels', {
      type: [FamilyChannelRef],
      description: "The family's channels, sorted by name.",
    }),
    versions: t.field({
      type: [FamilyVersionRef],
      complexity: { field: 2, multiplier: 20 },
      description: "The family's versions, newest first.",
      resolve: (family, _args, { loaders }) => loaders.familyVersions.load(family),
    }),
    moves: t.field({
      type: [ChannelMoveRef],
      complexity: { field: 2, multiplier: 20 },
      description:
        "The last 100 changes to the versions that the family's channels point to, newest first. Reading this field requires access to all clusters.",
      resolve: ({ id }, _args, { loaders }) => loaders.familyMoves.load(id),
    }),
  }),
});

builder.queryFields((t) => ({
  families: t.field({
    type: [FamilyRef],
    description: 'Lists template families, sorted by name.',
    resolve: (_parent, _args, { store }) => listVisibleFamilies(store),
  }),
  family: t.field({
    type: FamilyRef,
    nullable: true,
    args: { name: t.arg.string({ required: true, description: 'Exact name of the family.' }) },
    description: 'Returns a family by name, or null if not found.',
    resolve: async (_parent, { name }, { store }) => (await listVisibleFamilies(store, { name }))[0],
  }),
}));
