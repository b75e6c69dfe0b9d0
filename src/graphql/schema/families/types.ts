import type { ChannelMove, Family, FamilyVersion, Template, VersionClone } from '../../../../prisma/types.ts';
import {
  compareVersions,
  digestFamily,
  computeVersionState,
  parseFamilyWarnings,
  parseStoredFamily,
  type FamilySpec,
} from '../../../features/families/index.ts';
import type { AliasStatus, Gap } from '../../../features/placements/index.ts';
import { inheritsVersion } from '../../../inventory/lineage/relatives.ts';
import { whereListed } from '../../../store/clusters.ts';
import type { GraphqlContext } from '../../context.ts';
import { measureValue } from '../../execution/budget.ts';
import { parseRowId } from '../../ids.ts';
import { builder, defineEnum } from '../builder.ts';
import { nodeOptions } from '../fields.ts';

/** Parses a family's definition. The work is charged, because a cycle in a query can repeat a family. */
export function readSpec({ spec }: Family, { budget }: GraphqlContext): FamilySpec {
  budget.spend(measureValue(spec, false));
  return parseStoredFamily(spec);
}

/** A family that was removed from every clusters file is hidden. */
const active = { dormant: false };
const isOriginal = { ...whereListed, isReplica: false, state: { not: 'MISSING' } } as const;

async function readState(version: FamilyVersion, { loaders, clock }: GraphqlContext) {
  const query = { where: isOriginal, select: { id: true } };
  const originals = await loaders.templateList.load({ parent: { versionId: version.id }, query });
  return computeVersionState({ ...version, hasOriginal: originals.length > 0 }, clock.now());
}

const FamilyVersionState = defineEnum('FamilyVersionState', {
  description: 'Lifecycle state of a version.',
  values: {
    REPLICATING: 'A copy of the version is pending, or no required node can clone it.',
    READY:
      'A required node can clone the version, and no copy is pending, including in the target clusters of links. Nodes that are offline or cannot receive the version may lack it.',
    RETIRED: 'The version was retired by a retention rule and is no longer replicated.',
    REVOKED: 'The version was revoked, so `resolveTemplate` no longer returns it.',
    GONE: 'The original templates of this version were deleted.',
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

builder.prismaNode('FamilyVersion', {
  ...nodeOptions,
  findUnique: (id) => ({ id: parseRowId(id), family: active }),
  description:
    'A version of a template family, including the original templates of that version in all clusters.',
  fields: (t) => ({
    name: t.exposeString('name', {
      description: 'Name of the version, derived from the original templates that belong to the version.',
    }),
    family: t.relation('family', { description: 'The family that the version belongs to.' }),
    state: t.field({
      type: FamilyVersionState,
      description: 'Lifecycle state of the version.',
      resolve: (version, _args, context) => readState(version, context),
    }),
    blockers: t.field({
      type: [VersionBlockerRef],
      complexity: { field: 2, multiplier: 4 },
      description:
        'What keeps the version from being READY: the nodes and linked clusters where a copy is pending or, if there are none, why no required node can clone it. The list is empty unless the state is REPLICATING.',
      resolve: async (version, _args, context) =>
        (await readState(version, context)) === 'REPLICATING'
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
        'Guests that were cloned from this version, recognized by their base disk, inherited marker or creation time. Full clones can be missed. The list is empty unless the version is revoked. The server creates the list after the first scan that follows the revocation and refreshes it hourly.',
      resolve: ({ id }, _args, { loaders }) =>
        loaders.cloneList.load({
          parent: { versionId: id },
          query: { orderBy: [{ clusterId: 'asc' }, { vmid: 'asc' }] },
        }),
    }),
    originals: t.prismaField({
      type: ['Template'],
      complexity: { field: 1, multiplier: 4 },
      description:
        'The original templates of this version, excluding templates that are no longer found in Proxmox.',
      resolve: (query, { id }, _args, { loaders }) =>
        loaders.templateList.load({
          parent: { versionId: id },
          query: { ...query, where: isOriginal, orderBy: { id: 'asc' } },
        }),
    }),
  }),
});

const AliasPlacementStatus = defineEnum('AliasPlacementStatus', {
  description: "Whether an alias is on its channel's version on a node.",
  values: {
    CURRENT: "An up-to-date template of the channel's version has the name.",
    RENAMING: 'The node has a template of that version, which has not been renamed yet.',
    PENDING: 'The node needs a copy, which the next run creates.',
    BLOCKED: 'The node cannot get that version or that name until the reason is resolved.',
    OFFLINE: 'The node is behind and not online.',
  },
});

const AliasPlacementRef = builder.objectRef<AliasStatus>('AliasPlacement').implement({
  description: "Which template has a channel's alias on one node.",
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

builder.prismaObject('FamilyChannel', {
  description: 'A named pointer to one version of a family, such as `latest`.',
  fields: (t) => ({
    name: t.exposeString('name', {
      description: 'Name of the channel. The `latest` channel automatically points to the newest version.',
    }),
    version: t.string({
      nullable: true,
      select: { version: true },
      description: 'The version that the channel points to, if any.',
      resolve: ({ version }) => version?.name,
    }),
    alias: t.string({
      select: { family: true },
      nullable: true,
      description:
        "The template name to clone in Proxmox, from `aliases` in the family's rules. `<node>` stands for the name of the node. Null if the channel has no alias.",
      resolve: ({ family, name }, _args, context) =>
        new Map(Object.entries(readSpec(family, context).aliases)).get(name),
    }),
    aliasPlacements: t.field({
      type: [AliasPlacementRef],
      complexity: { field: 2, multiplier: 4 },
      description:
        'Which template has the alias on each node that has it or should have it, in the clusters that the caller can access. A node keeps the previous version under the alias until it has the new one.',
      select: { family: true },
      resolve: ({ family, name }, _args, { loaders }) =>
        loaders.aliasPlacements.load(`${family.name}@${name}`),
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

/** Further errors usually repeat the same problem. */
const maxTagErrors = 20;

builder.prismaNode('Family', {
  ...nodeOptions,
  findUnique: (id) => ({ id: parseRowId(id), ...active }),
  description:
    'A group of templates that are successive versions of the same image. Channels point to individual versions.',
  fields: (t) => ({
    name: t.exposeString('name', { description: 'Name of the family.' }),
    digest: t.string({
      description:
        'Changes with the rules, the versions and every channel except `latest`. See `expectedDigest` in the mutations.',
      resolve: async (family, _args, context) => {
        const list = { parent: { familyId: family.id }, query: {} };
        const { versionList, channelList } = context.loaders;
        const [versions, channels] = await Promise.all([versionList.load(list), channelList.load(list)]);
        return digestFamily({ id: family.id, spec: readSpec(family, context), versions, channels });
      },
    }),
    managedByConfig: t.exposeBoolean('fromFile', {
      description: 'Whether the family is defined in the clusters file and can be edited only there.',
    }),
    warnings: t.stringList({
      description:
        "Problems found in the family's original templates or in the Proxmox tags that represent its channels. Reading this field requires access to all clusters.",
      resolve: async ({ name, warnings }, _args, { store, loaders }) => {
        if (store.scope?.clusters) return [];
        const failures = await loaders.appliedTagsList.load({
          parent: { family: name },
          query: { where: { errorMessage: { not: null } }, orderBy: [{ clusterId: 'asc' }, { vmid: 'asc' }] },
        });
        return [
          ...parseFamilyWarnings(warnings).map(({ message }) => message),
          ...failures.slice(0, maxTagErrors).flatMap(({ errorMessage }) => errorMessage ?? []),
        ];
      },
    }),
    channels: t.prismaField({
      type: ['FamilyChannel'],
      description: "The family's channels, sorted by name.",
      resolve: (query, { id }, _args, { loaders }) =>
        loaders.channelList.load({ parent: { familyId: id }, query: { ...query, orderBy: { name: 'asc' } } }),
    }),
    versions: t.prismaField({
      type: ['FamilyVersion'],
      complexity: { field: 2, multiplier: 20 },
      description: "The family's versions, newest first.",
      resolve: async (query, family, _args, context) => {
        const { order } = readSpec(family, context).version;
        const versions = await context.loaders.versionList.load({ parent: { familyId: family.id }, query });
        return versions.toSorted((a, b) => compareVersions(order, b.name, a.name));
      },
    }),
    moves: t.field({
      type: [ChannelMoveRef],
      complexity: { field: 2, multiplier: 20 },
      description:
        "The last 100 changes to the versions that the family's channels point to, newest first. Reading this field requires access to all clusters.",
      resolve: ({ id }, _args, { store, loaders }) =>
        store.scope?.clusters ? [] : loaders.familyMoves.load(id),
    }),
  }),
});

async function loadVersion(template: Template, { loaders }: GraphqlContext, query: object = {}) {
  // Every template waits for its source, so that the versions of originals and replicas are read together.
  const source = await loaders.source.load({ template, query: {} });
  const id = (inheritsVersion(template) ? source : template)?.versionId;
  return id ? loaders.versions.load({ id, query }) : null;
}

builder.prismaObjectFields('Template', (t) => ({
  version: t.prismaField({
    type: 'FamilyVersion',
    nullable: true,
    description:
      'The family version of an original or of its copies. Null for class templates and outside families.',
    resolve: (query, template, _args, context) => loadVersion(template, context, query),
  }),
  family: t.prismaField({
    type: 'Family',
    nullable: true,
    description: 'The family that `version` belongs to.',
    resolve: async (query, template, _args, context) => {
      const version = await loadVersion(template, context);
      return version && context.loaders.families.load({ id: version.familyId, query });
    },
  }),
  channels: t.prismaField({
    type: ['FamilyChannel'],
    complexity: { field: 1, multiplier: 2 },
    description: 'The channels that point to `version`, sorted by name.',
    resolve: async (query, template, _args, context) => {
      const version = await loadVersion(template, context);
      if (!version) return [];
      const parent = { versionId: version.id };
      return context.loaders.channelList.load({ parent, query: { ...query, orderBy: { name: 'asc' } } });
    },
  }),
}));

builder.queryFields((t) => ({
  families: t.prismaField({
    type: ['Family'],
    description: 'Lists template families, sorted by name.',
    resolve: (query, _parent, _args, { prisma }) =>
      prisma.family.findMany({ ...query, where: active, orderBy: { name: 'asc' } }),
  }),
  family: t.prismaField({
    type: 'Family',
    nullable: true,
    args: { name: t.arg.string({ required: true, description: 'Exact name of the family.' }) },
    description: 'Returns a family by name, or null if not found.',
    resolve: (query, _parent, { name }, { prisma }) =>
      prisma.family.findFirst({ ...query, where: { name, ...active } }),
  }),
}));
