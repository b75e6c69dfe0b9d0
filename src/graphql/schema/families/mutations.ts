import type {
  ChannelMoveResult,
  FamilyMember,
  FamilyService,
  RevocationResult,
  SavedFamily,
} from '../../../features/families/index.ts';
import type { GraphqlContext } from '../../context.ts';
import { builder } from '../builder.ts';
import { definePayload, MutationError, runMutation } from '../payloads.ts';

/** @throws {MutationError} OFFLINE */
function requireFamilies({ services }: GraphqlContext): FamilyService {
  if (services.families) return services.families;
  throw new MutationError('OFFLINE', 'This server has no service of families.');
}

const descriptions = {
  family: 'Name of the family.',
  dryRun: 'Only say what would be done. Default false.',
} as const;

const ChannelMovedRef = builder.objectRef<ChannelMoveResult>('ChannelTarget').implement({
  description: 'Where a channel points now, or in a dry run would.',
  fields: (t) => ({
    family: t.exposeString('family', { description: descriptions.family }),
    channel: t.exposeString('channel', { description: 'Name of the channel.' }),
    fromVersion: t.exposeString('from', {
      nullable: true,
      description: 'The version before; null for none.',
    }),
    toVersion: t.exposeString('to', { description: 'The version now.' }),
  }),
});

function defineMovePayload(name: string) {
  return definePayload<ChannelMoveResult>(name, {
    description: 'What became of the channel.',
    fields: (t) => ({
      moved: t.field({
        type: ChannelMovedRef,
        nullable: true,
        description: 'Where it points; null when there are errors.',
        resolve: ({ result }) => result,
      }),
    }),
  });
}

const PromotePayload = defineMovePayload('PromoteVersionPayload');
const RollbackPayload = defineMovePayload('RollbackChannelPayload');

const PromoteInput = builder.inputType('PromoteVersionInput', {
  description: 'Which channel is to point to which version.',
  fields: (t) => ({
    family: t.string({ required: true, description: descriptions.family }),
    version: t.string({ required: true, description: 'The version.' }),
    channel: t.string({ required: true, description: 'The channel; one that is not there yet is made.' }),
    reason: t.string({ description: 'Why, for the history.' }),
    force: t.boolean({ description: 'Also to a version that is not READY. Never to a revoked one.' }),
    dryRun: t.boolean({ description: descriptions.dryRun }),
  }),
});

const RollbackInput = builder.inputType('RollbackChannelInput', {
  description: 'Which channel is to go back.',
  fields: (t) => ({
    family: t.string({ required: true, description: descriptions.family }),
    channel: t.string({ required: true, description: 'The channel.' }),
    reason: t.string({ description: 'Why, for the history.' }),
    dryRun: t.boolean({ description: descriptions.dryRun }),
  }),
});

const RevokeInput = builder.inputType('RevokeVersionInput', {
  description: 'Which version may not be used any more.',
  fields: (t) => ({
    family: t.string({ required: true, description: descriptions.family }),
    version: t.string({ required: true, description: 'The version.' }),
    reason: t.string({ required: true, description: 'Why: whoever asks for the version is told.' }),
    from: t.field({ type: 'DateTime', description: 'From when on; at once unless told.' }),
    dryRun: t.boolean({ description: descriptions.dryRun }),
  }),
});

const RevocationRef = builder.objectRef<RevocationResult>('VersionRevocation').implement({
  description: 'What a revocation means.',
  fields: (t) => ({
    version: t.exposeString('version', { description: 'The version.' }),
    from: t.expose('from', { type: 'DateTime', description: 'From when on it may not be used.' }),
    channels: t.stringList({
      description: 'Channels that point to it and have to be moved by hand: who asks for them is refused.',
      resolve: ({ channels }) => [...channels],
    }),
    classIds: t.intList({
      description: 'Numbers of the classes that were made from it.',
      resolve: ({ classIds }) => [...classIds],
    }),
  }),
});

const RevokePayload = definePayload<RevocationResult>('RevokeVersionPayload', {
  description: 'What became of the version.',
  fields: (t) => ({
    revocation: t.field({
      type: RevocationRef,
      nullable: true,
      description: 'What it means; null when there are errors.',
      resolve: ({ result }) => result,
    }),
  }),
});

builder.mutationFields((t) => ({
  promoteVersion: t.field({
    authScopes: { hubOperator: true },
    type: PromotePayload,
    args: { input: t.arg({ type: PromoteInput, required: true, description: 'What is to point where.' }) },
    description: 'Points a channel of a family to a version. `latest` moves by itself.',
    resolve: (_parent, { input }, context) =>
      runMutation(() =>
        requireFamilies(context).promote({
          ...readMove(input, context),
          version: input.version,
          force: input.force ?? false,
        }),
      ),
  }),
  rollbackChannel: t.field({
    authScopes: { hubOperator: true },
    type: RollbackPayload,
    args: { input: t.arg({ type: RollbackInput, required: true, description: 'Which channel.' }) },
    description: 'Points a channel to what it pointed to before, further back where that was revoked.',
    resolve: (_parent, { input }, context) =>
      runMutation(() => requireFamilies(context).rollback(readMove(input, context))),
  }),
  revokeVersion: t.field({
    authScopes: { hubOperator: true },
    type: RevokePayload,
    args: { input: t.arg({ type: RevokeInput, required: true, description: 'Which version, and why.' }) },
    description: 'Revokes a version: nobody is given it any more. `latest` goes to another one.',
    resolve: (_parent, { input }, context) =>
      runMutation(() =>
        requireFamilies(context).revoke({
          family: input.family,
          version: input.version,
          reason: input.reason,
          from: input.from ?? undefined,
          dryRun: input.dryRun ?? false,
          who: context.caller.name,
        }),
      ),
  }),
}));

function readMove(input: typeof RollbackInput.$inferInput, { caller }: GraphqlContext) {
  const { family, channel, reason, dryRun } = input;
  return { family, channel, reason: reason ?? undefined, dryRun: dryRun ?? false, who: caller.name };
}

const SaveFamilyInput = builder.inputType('SaveFamilyInput', {
  description: 'A family that is to hold from now on; it replaces the one of its name.',
  fields: (t) => ({
    rules: t.string({ required: true, description: 'JSON in the form of the clusters file, name included.' }),
    dryRun: t.boolean({ description: 'Store nothing, only say what would belong to it. Default false.' }),
  }),
});

const RemoveFamilyInput = builder.inputType('RemoveFamilyInput', {
  description: 'Which family is to be forgotten.',
  fields: (t) => ({
    name: t.string({ required: true, description: 'Name of the family.' }),
    dryRun: t.boolean({ description: 'Only say whether it could be. Default false.' }),
  }),
});

const FamilyMemberRef = builder.objectRef<FamilyMember>('FamilyMember').implement({
  description: 'An original that belongs to a family.',
  fields: (t) => ({
    clusterId: t.exposeString('clusterId', { description: 'Id of its cluster.' }),
    vmid: t.exposeInt('vmid', { description: 'Its VMID.' }),
    name: t.exposeString('name', { description: 'Its name.' }),
    version: t.exposeString('version', {
      nullable: true,
      description: 'The version that it is; null when none can be read.',
    }),
    keptBy: t.exposeString('keptBy', {
      nullable: true,
      description: 'Name of a family that claims it as well and keeps it; null when this one has it.',
    }),
  }),
});

const SaveFamilyPayload = definePayload<SavedFamily>('SaveFamilyPayload', {
  description: 'What belongs to the family.',
  fields: (t) => ({
    members: t.field({
      type: [FamilyMemberRef],
      nullable: true,
      description: 'Its originals, the newest version first; null when there are errors.',
      resolve: ({ result }) => (result ? [...result.members] : null),
    }),
  }),
});

const RemoveFamilyPayload = definePayload<{ readonly name: string }>('RemoveFamilyPayload', {
  description: 'Which family was forgotten.',
  fields: (t) => ({
    name: t.string({
      nullable: true,
      description: 'Its name; null when there are errors.',
      resolve: ({ result }) => result?.name,
    }),
  }),
});

builder.mutationFields((t) => ({
  saveFamily: t.field({
    authScopes: { hubAdmin: true },
    type: SaveFamilyPayload,
    args: { input: t.arg({ type: SaveFamilyInput, required: true, description: 'The family.' }) },
    description: 'Makes a family, or changes the one of its name. A dry run shows what would belong to it.',
    resolve: (_parent, { input }, context) =>
      runMutation(async () =>
        requireFamilies(context).save({ family: readJson(input.rules), dryRun: input.dryRun ?? false }),
      ),
  }),
  removeFamily: t.field({
    authScopes: { hubAdmin: true },
    type: RemoveFamilyPayload,
    args: { input: t.arg({ type: RemoveFamilyInput, required: true, description: 'Which family.' }) },
    description: 'Forgets a family with its versions, channels and history. Its templates stay.',
    resolve: (_parent, { input }, context) =>
      runMutation(async () =>
        requireFamilies(context).remove({ name: input.name, dryRun: input.dryRun ?? false }),
      ),
  }),
}));

function readJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    if (error instanceof SyntaxError)
      throw new MutationError('INVALID_INPUT', 'The rules are no JSON.', ['input', 'rules']);
    throw error;
  }
}
