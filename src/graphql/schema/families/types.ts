import type { ChannelMove, VersionClone } from '../../../../prisma/generated/sqlite/client.ts';
import {
  computeVersionState,
  listVisibleChannelMoves,
  listVisibleFamilies,
  listVisibleVersions,
  type ChannelView,
  type FamilyView,
  type VersionView,
} from '../../../features/families/index.ts';
import { readTimeUncached, type GraphqlContext } from '../../context.ts';
import { alsoReads } from '../../sql/table-dependencies.ts';
import { builder } from '../builder.ts';

const FamilyVersionState = builder.enumType('FamilyVersionState', {
  description: 'How far a version is.',
  values: {
    REPLICATING: { description: 'It is not yet on every node where it is wanted.' },
    READY: { description: 'It is on every node where it is wanted.' },
    RETIRED: { description: 'Retention gave it up: no more replicas of it are made.' },
    REVOKED: { description: 'It may not be used: nobody is given it.' },
    GONE: { description: 'No original of it is there any more.' },
  } as const,
});

/** The time, for what revocations that lie ahead will change: only then the answer is for this request alone. */
export function readTimeForRevocations(
  context: GraphqlContext,
  revokedFrom: readonly (Date | null)[],
): number {
  const now = context.clock.now();
  return revokedFrom.some((from) => from !== null && from.getTime() > now) ? readTimeUncached(context) : now;
}

const VersionCloneRef = builder.objectRef<VersionClone>('VersionClone').implement({
  description: 'A guest that was cloned from a revoked version.',
  fields: (t) => ({
    clusterId: t.exposeString('clusterId', { description: 'Id of the cluster in the clusters file.' }),
    vmid: t.exposeInt('vmid', { description: 'Its VMID.' }),
    node: t.exposeString('node', { description: 'The node it was on.' }),
    name: t.exposeString('name', { description: 'Name in Proxmox.' }),
    linked: t.exposeBoolean('linked', {
      description: 'Whether its disks stand on those of the template. LVM-thin and btrfs do not tell.',
    }),
  }),
});

const FamilyVersionRef = builder.objectRef<VersionView>('FamilyVersion').implement({
  description: 'A version of a family: the originals that have it, in any cluster.',
  fields: (t) => ({
    name: t.exposeString('name', { description: 'The version, as it was read from its originals.' }),
    state: t.field({
      type: FamilyVersionState,
      description: 'How far it is.',
      resolve: (version, _args, context) =>
        computeVersionState(version, readTimeForRevocations(context, [version.revokedFrom])),
    }),
    appearedAt: t.expose('appearedAt', { type: 'DateTime', description: 'When it was first seen.' }),
    readySince: t.expose('readySince', {
      type: 'DateTime',
      nullable: true,
      description: 'Since when it is on every node where it is wanted; null while it is not.',
    }),
    retiredAt: t.expose('retiredAt', {
      type: 'DateTime',
      nullable: true,
      description: 'When retention gave it up; null when it did not.',
    }),
    revokedFrom: t.expose('revokedFrom', {
      type: 'DateTime',
      nullable: true,
      description: 'From when on it may not be used; null when it was not revoked.',
    }),
    revokedReason: t.exposeString('revokedReason', { nullable: true, description: 'Why it was revoked.' }),
    revokedBy: t.exposeString('revokedBy', { nullable: true, description: 'Who revoked it.' }),
    clones: t.field({
      type: [VersionCloneRef],
      description:
        'Once it was revoked: guests that were cloned from it, as far as their configurations tell. They are looked for after the next scan, then once an hour.',
      resolve: ({ clones }) => [...clones],
    }),
    originals: t.prismaField({
      type: ['Template'],
      complexity: { field: 1, multiplier: 4 },
      description: 'Its originals that are there.',
      resolve: (query, { id }, _args, { prisma }) =>
        prisma.template.findMany({
          ...query,
          where: { versionId: id, state: { not: 'MISSING' } },
          orderBy: { id: 'asc' },
        }),
    }),
  }),
});

const FamilyChannelRef = builder.objectRef<ChannelView>('FamilyChannel').implement({
  description: 'A name that points to a version.',
  fields: (t) => ({
    name: t.exposeString('name', { description: 'The name; `latest` follows the newest version by itself.' }),
    version: t.exposeString('version', {
      nullable: true,
      description: 'The version that it points to; null when there is none.',
    }),
    movedAt: t.expose('movedAt', { type: 'DateTime', description: 'When it was last moved.' }),
  }),
});

const ChannelMoveRef = builder.objectRef<ChannelMove>('ChannelMove').implement({
  description: 'One move of a channel.',
  fields: (t) => ({
    channel: t.exposeString('channel', { description: 'Which one.' }),
    at: t.expose('at', { type: 'DateTime', description: 'When.' }),
    who: t.exposeString('who', {
      nullable: true,
      description: 'Who moved it; null when it moved by itself.',
    }),
    fromVersion: t.exposeString('fromVersion', {
      nullable: true,
      description: 'The version before; null for none.',
    }),
    toVersion: t.exposeString('toVersion', {
      nullable: true,
      description: 'The version after; null for none.',
    }),
    reason: t.exposeString('reason', { nullable: true, description: 'Why, as far as somebody said.' }),
  }),
});

export const FamilyRef = builder.objectRef<FamilyView>('Family').implement({
  description: 'A line of originals: versions of one thing, with channels that point to them.',
  fields: (t) => ({
    name: t.exposeString('name', { description: 'Its name.' }),
    isInFile: t.exposeBoolean('fromFile', {
      description: 'Whether the clusters file names it: then it is changed there.',
    }),
    rules: t.string({
      description:
        'The membership and retention rules as JSON, in the format of the clusters file. `originals` is omitted if the caller is restricted to some clusters.',
      resolve: ({ spec }, _args, { store }) =>
        JSON.stringify(store.scope?.clusters ? { ...spec, originals: undefined } : spec),
    }),
    remarks: t.stringList({
      description:
        'What is wrong with its originals, or with tags of its channels, a sentence each. For who sees every cluster.',
      resolve: ({ remarks }) => [...remarks],
    }),
    channels: t.field({
      type: [FamilyChannelRef],
      description: 'Its channels by name.',
      resolve: ({ channels }) => [...channels],
    }),
    versions: t.field({
      type: [FamilyVersionRef],
      complexity: { field: 2, multiplier: 20 },
      extensions: alsoReads('FamilyVersion', 'Template', 'VersionClone'),
      description: 'Its versions, the newest first.',
      resolve: (family, _args, { store }) => listVisibleVersions(store, family),
    }),
    moves: t.field({
      type: [ChannelMoveRef],
      complexity: { field: 2, multiplier: 20 },
      extensions: alsoReads('ChannelMove'),
      description: 'The last 100 moves of its channels, the newest first. For who sees every cluster.',
      resolve: ({ id }, _args, { store }) => listVisibleChannelMoves(store, id),
    }),
  }),
});

const readsFamilies = alsoReads('Family', 'FamilyChannel', 'FamilyVersion', 'Template', 'GivenTags');

builder.queryFields((t) => ({
  families: t.field({
    type: [FamilyRef],
    extensions: readsFamilies,
    description: 'The families by name.',
    resolve: (_parent, _args, { store }) => listVisibleFamilies(store),
  }),
  family: t.field({
    type: FamilyRef,
    nullable: true,
    args: { name: t.arg.string({ required: true, description: 'Its exact name.' }) },
    extensions: readsFamilies,
    description: 'One family; null when there is none of that name.',
    resolve: async (_parent, { name }, { store }) => (await listVisibleFamilies(store, { name }))[0],
  }),
}));
