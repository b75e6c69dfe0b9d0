import type { FamilyService } from '../../features/families/service/family-service.ts';
import type { ChannelMoved } from '../../features/families/service/move-channel.ts';
import type { Revoked } from '../../features/families/service/revoke-version.ts';
import { builder } from '../builder.ts';
import type { GraphqlContext } from '../context.ts';
import { answerMutation, MutationError, UserError, type Answer } from './user-error.ts';

/** @throws {MutationError} OFFLINE */
export function requireFamilies({ services }: GraphqlContext): FamilyService {
  if (services.families) return services.families;
  throw new MutationError('OFFLINE', 'This server has no service of families.');
}

const words = {
  family: 'Name of the family.',
  dryRun: 'Only say what would be done. Default false.',
  userErrors: 'What the caller can mend; empty when it was done.',
} as const;

const ChannelMovedRef = builder.objectRef<ChannelMoved>('ChannelTarget').implement({
  description: 'Where a channel points now, or in a dry run would.',
  fields: (t) => ({
    family: t.exposeString('family', { description: words.family }),
    channel: t.exposeString('channel', { description: 'Name of the channel.' }),
    fromVersion: t.exposeString('from', {
      nullable: true,
      description: 'The version before; null for none.',
    }),
    toVersion: t.exposeString('to', { description: 'The version now.' }),
  }),
});

function addMovePayload(name: string) {
  return builder.objectRef<Answer<ChannelMoved>>(name).implement({
    description: 'What became of the channel.',
    fields: (t) => ({
      moved: t.field({
        type: ChannelMovedRef,
        nullable: true,
        description: 'Where it points; null when there are errors.',
        resolve: ({ result }) => result,
      }),
      userErrors: t.field({
        type: [UserError],
        description: words.userErrors,
        resolve: ({ userErrors }) => [...userErrors],
      }),
    }),
  });
}

const PromotePayload = addMovePayload('PromoteVersionPayload');
const RollbackPayload = addMovePayload('RollbackChannelPayload');

const PromoteInput = builder.inputType('PromoteVersionInput', {
  description: 'Which channel is to point to which version.',
  fields: (t) => ({
    family: t.string({ required: true, description: words.family }),
    version: t.string({ required: true, description: 'The version.' }),
    channel: t.string({ required: true, description: 'The channel; one that is not there yet is made.' }),
    reason: t.string({ description: 'Why, for the history.' }),
    force: t.boolean({ description: 'Also to a version that is not READY. Never to a revoked one.' }),
    dryRun: t.boolean({ description: words.dryRun }),
  }),
});

const RollbackInput = builder.inputType('RollbackChannelInput', {
  description: 'Which channel is to go back.',
  fields: (t) => ({
    family: t.string({ required: true, description: words.family }),
    channel: t.string({ required: true, description: 'The channel.' }),
    reason: t.string({ description: 'Why, for the history.' }),
    dryRun: t.boolean({ description: words.dryRun }),
  }),
});

const RevokeInput = builder.inputType('RevokeVersionInput', {
  description: 'Which version may not be used any more.',
  fields: (t) => ({
    family: t.string({ required: true, description: words.family }),
    version: t.string({ required: true, description: 'The version.' }),
    reason: t.string({ required: true, description: 'Why: whoever asks for the version is told.' }),
    from: t.field({ type: 'DateTime', description: 'From when on; at once unless told.' }),
    dryRun: t.boolean({ description: words.dryRun }),
  }),
});

const RevocationRef = builder.objectRef<Revoked>('VersionRevocation').implement({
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

const RevokePayload = builder.objectRef<Answer<Revoked>>('RevokeVersionPayload').implement({
  description: 'What became of the version.',
  fields: (t) => ({
    revocation: t.field({
      type: RevocationRef,
      nullable: true,
      description: 'What it means; null when there are errors.',
      resolve: ({ result }) => result,
    }),
    userErrors: t.field({
      type: [UserError],
      description: words.userErrors,
      resolve: ({ userErrors }) => [...userErrors],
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
      answerMutation(() =>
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
      answerMutation(() => requireFamilies(context).rollback(readMove(input, context))),
  }),
  revokeVersion: t.field({
    authScopes: { hubOperator: true },
    type: RevokePayload,
    args: { input: t.arg({ type: RevokeInput, required: true, description: 'Which version, and why.' }) },
    description: 'Revokes a version: nobody is given it any more. `latest` goes to another one.',
    resolve: (_parent, { input }, context) =>
      answerMutation(() =>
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
