import { hasRole } from '../../../access/caller.ts';
import type {
  ChannelMoveResult,
  FamilyMember,
  FamilyService,
  RevocationResult,
  SavedFamily,
} from '../../../features/families/index.ts';
import { previewFamilyEffects } from '../../../features/previews/index.ts';
import type { GraphqlContext } from '../../context.ts';
import { builder } from '../builder.ts';
import { digestField, expectedDigestField } from '../confirmations.ts';
import { EffectRef, effectsDescription } from '../effects.ts';
import { defineInput, dropNulls, dryRunField, inputArgument } from '../inputs.ts';
import {
  defineMutation,
  definePayload,
  exposeResult,
  MutationError,
  type MutationResult,
} from '../payloads.ts';
import { FamilyDefinition, toFamilyConfig } from './definition.ts';

function requireFamilies({ services }: GraphqlContext): FamilyService {
  if (services.families) return services.families;
  throw new MutationError('OFFLINE', 'Family management is not available on this server.');
}

const descriptions = {
  family: 'Name of the family.',
  dryRun: 'Whether to preview the result without applying it.',
  digest: 'The `Family.digest` that the user saw',
} as const;

const ChannelMovedRef = builder.objectRef<ChannelMoveResult>('ChannelTarget').implement({
  description: 'A change of the version that a channel points to, or a preview of that change.',
  fields: (t) => ({
    family: t.exposeString('family', { description: descriptions.family }),
    channel: t.exposeString('channel', { description: 'Name of the channel.' }),
    fromVersion: t.exposeString('from', {
      nullable: true,
      description: 'The version that the channel pointed to before the move, if any.',
    }),
    toVersion: t.exposeString('to', { description: 'The new version.' }),
  }),
});

const warningsField = {
  description: 'Says which nodes have no copy of the version that the channel moves to.',
  resolve: ({ result }: MutationResult<{ readonly warnings: readonly string[] }>) => result?.warnings ?? [],
} as const;

const moveDescription = 'Result of pointing a channel to a different version.';
const exposeMove = exposeResult<ChannelMoveResult, ChannelMoveResult>(
  'moved',
  ChannelMovedRef,
  'The channel move. Null on error.',
);

const PromotePayload = definePayload<ChannelMoveResult>('PromoteVersionPayload', {
  description: moveDescription,
  fields: (t) => ({ ...exposeMove(t), warnings: t.stringList(warningsField) }),
});

const RollbackPayload = definePayload<ChannelMoveResult>('RollbackChannelPayload', {
  description: moveDescription,
  fields: (t) => ({ ...exposeMove(t), warnings: t.stringList(warningsField), digest: t.field(digestField) }),
});

const PromoteInput = defineInput('promoteVersion', (t) => ({
  family: t.string({ required: true, description: descriptions.family }),
  version: t.string({ required: true, description: 'Name of the version.' }),
  channel: t.string({
    required: true,
    description:
      'Name of the channel, which is created if it does not exist. It must not look like a version.',
  }),
  reason: t.string({
    description: 'Reason for promoting the version. The reason is recorded in the channel history.',
  }),
  force: t.boolean({
    description:
      'Whether to allow promoting a version that is not READY. Revoked versions are always rejected.',
  }),
  dryRun: dryRunField(t, descriptions.dryRun),
  expectedDigest: expectedDigestField(t, descriptions.digest),
}));

const RollbackInput = defineInput('rollbackChannel', (t) => ({
  family: t.string({ required: true, description: descriptions.family }),
  channel: t.string({ required: true, description: 'Name of the channel.' }),
  reason: t.string({
    description: 'Reason for rolling back the channel. The reason is recorded in the channel history.',
  }),
  dryRun: dryRunField(t, descriptions.dryRun),
  expectedDigest: expectedDigestField(t),
}));

const RevokeInput = defineInput('revokeVersion', (t) => ({
  family: t.string({ required: true, description: descriptions.family }),
  version: t.string({ required: true, description: 'Name of the version.' }),
  reason: t.string({
    required: true,
    description:
      'Reason for revoking the version. The reason is shown to clients that request the revoked version.',
  }),
  from: t.field({ type: 'DateTime', description: 'When the revocation takes effect. Defaults to now.' }),
  dryRun: dryRunField(t, descriptions.dryRun),
  expectedDigest: expectedDigestField(t),
}));

const RevocationRef = builder.objectRef<RevocationResult>('VersionRevocation').implement({
  description: 'The effects of revoking a version.',
  fields: (t) => ({
    version: t.exposeString('version', { description: 'Name of the version.' }),
    from: t.expose('from', { type: 'DateTime', description: 'When the revocation takes effect.' }),
    channels: t.exposeStringList('channels', {
      description:
        'Channels that still point to the revoked version. `resolveTemplate` returns no template for these channels until they are moved to another version manually.',
    }),
    movesLatest: t.boolean({
      description: 'Whether `latest` points to the version, and therefore leaves it.',
      resolve: ({ latestVersion }) => latestVersion !== undefined,
    }),
    latestVersion: t.exposeString('latestVersion', {
      nullable: true,
      description: 'The version that `latest` returns to. Null if it does not move, or has no version left.',
    }),
    classIds: t.exposeIntList('classIds', {
      description: 'Database IDs of the classes created from the version.',
    }),
  }),
});

const RevokePayload = definePayload<RevocationResult>('RevokeVersionPayload', {
  fields: (t) => ({
    revocation: t.expose('result', {
      type: RevocationRef,
      nullable: true,
      description: 'The effects of the revocation. Null on error.',
    }),
    warnings: t.stringList(warningsField),
    digest: t.field(digestField),
  }),
});

function defineNamePayload(name: string, subject: string) {
  return definePayload<{ readonly name: string }>(name, {
    fields: (t) => ({
      name: t.string({
        nullable: true,
        description: `Name of the ${subject}. Null on error.`,
        resolve: ({ result }) => result?.name,
      }),
    }),
  });
}

const UnrevokePayload = defineNamePayload('UnrevokeVersionPayload', 'version');
const RemoveChannelPayload = defineNamePayload('RemoveChannelPayload', 'removed channel');

const UnrevokeInput = defineInput('unrevokeVersion', (t) => ({
  family: t.string({ required: true, description: descriptions.family }),
  version: t.string({ required: true, description: 'Name of the version.' }),
  dryRun: dryRunField(t, descriptions.dryRun),
  expectedDigest: expectedDigestField(t, descriptions.digest),
}));

const RemoveChannelInput = defineInput('removeChannel', (t) => ({
  family: t.string({ required: true, description: descriptions.family }),
  channel: t.string({ required: true, description: 'Name of the channel.' }),
  reason: t.string({
    description: 'Reason for removing the channel. The reason is recorded in the channel history.',
  }),
  dryRun: dryRunField(t, descriptions.dryRun),
  expectedDigest: expectedDigestField(t, descriptions.digest),
}));

defineMutation('unrevokeVersion', {
  authScopes: { hubAdmin: true },
  type: UnrevokePayload,
  args: inputArgument(UnrevokeInput, 'The revoked version.'),
  description:
    'Undoes the revocation of a version, or cancels a scheduled revocation. The version is replicated and returned by lookups again, and can become `latest`.',
  run: ({ input }, context) => requireFamilies(context).unrevoke({ ...input, dryRun: input.dryRun ?? false }),
});

defineMutation('removeChannel', {
  authScopes: { hubOperator: true },
  type: RemoveChannelPayload,
  args: inputArgument(RemoveChannelInput, 'The channel to remove.'),
  description:
    'Removes a channel other than `latest`. Retention rules can then retire the version that the channel pointed to.',
  run: ({ input }, context) => requireFamilies(context).removeChannel(readMove(input, context)),
});

defineMutation('promoteVersion', {
  authScopes: { hubOperator: true },
  type: PromotePayload,
  args: inputArgument(PromoteInput, 'The version to promote and the channel that will point to it.'),
  description:
    'Points a channel to a version. The `latest` channel is managed automatically and cannot be changed with this mutation.',
  run: ({ input }, context) =>
    requireFamilies(context).promote({
      ...readMove(input, context),
      version: input.version,
      force: input.force ?? false,
    }),
});

defineMutation('rollbackChannel', {
  authScopes: { hubOperator: true },
  type: RollbackPayload,
  args: inputArgument(RollbackInput, 'The channel to roll back.'),
  description:
    'Points a channel to its previous version, skipping revoked versions. For `latest`, this revokes the current version.',
  run: ({ input }, context) => requireFamilies(context).rollback(readMove(input, context)),
});

defineMutation('revokeVersion', {
  authScopes: { hubOperator: true },
  type: RevokePayload,
  args: inputArgument(RevokeInput, 'The version to revoke.'),
  description:
    'Revokes a version so that `resolveTemplate` no longer returns it. The `latest` channel moves to another version. Only an administrator can postpone an existing revocation or replace its reason.',
  run: ({ input }, context) =>
    requireFamilies(context).revoke({
      ...dropNulls(input),
      isAdmin: hasRole(context.caller, 'ADMIN'),
      dryRun: input.dryRun ?? false,
      actor: context.caller.name,
    }),
});

function readMove(input: typeof RollbackInput.$inferInput, { caller }: GraphqlContext) {
  const { family, channel, reason, dryRun, expectedDigest } = input;
  const author = { actor: caller.name, isAdmin: hasRole(caller, 'ADMIN') };
  return { family, channel, reason: reason ?? undefined, dryRun: dryRun ?? false, expectedDigest, ...author };
}

const SaveFamilyInput = defineInput('saveFamily', (t) => ({
  definition: t.field({ type: FamilyDefinition.input, required: true, description: 'The complete family.' }),
  dryRun: dryRunField(
    t,
    'Whether to return the matching originals and the effects without saving the family.',
  ),
  expectedDigest: expectedDigestField(t, `${descriptions.digest}, or an empty string for a new family`),
}));

const DeleteFamilyInput = defineInput('deleteFamily', (t) => ({
  name: t.string({ required: true, description: 'Name of the family.' }),
  deleteTemplates: t.boolean({
    description:
      'Whether the next replication runs delete the templates that the family built from cloud images, and their copies. Default false.',
  }),
  dryRun: dryRunField(t, 'Whether to validate the request without removing the family.'),
  expectedDigest: expectedDigestField(t, descriptions.digest),
}));

const FamilyMemberRef = builder.objectRef<FamilyMember>('FamilyMember').implement({
  description: 'An original template that belongs to a family.',
  fields: (t) => ({
    clusterId: t.exposeString('clusterId', { description: 'Cluster ID.' }),
    vmid: t.exposeInt('vmid', { description: 'Proxmox VMID.' }),
    name: t.string({
      description: 'Name in Proxmox.',
      resolve: (member, _args, { loaders }) => loaders.proxmoxName.load(member),
    }),
    version: t.exposeString('version', {
      nullable: true,
      description: 'Family version that the original belongs to. Null if the version cannot be determined.',
    }),
    claimedBy: t.exposeString('claimedBy', {
      nullable: true,
      description:
        'Name of another family whose rules also match this template and take precedence. Null if there is no such family.',
    }),
  }),
});

const SaveFamilyPayload = definePayload<SavedFamily>('SaveFamilyPayload', {
  fields: (t) => ({
    members: t.field({
      type: [FamilyMemberRef],
      nullable: true,
      description:
        'The original templates that match the rules of the family, newest version first. Null on error.',
      resolve: ({ result }) => (result ? [...result.members] : null),
    }),
    effects: t.field({
      type: [EffectRef],
      nullable: true,
      description: effectsDescription,
      resolve: ({ result }, _args, context) =>
        result?.trial && previewFamilyEffects(context, result.trial, result.members),
    }),
  }),
});

const DeleteFamilyPayload = defineNamePayload('DeleteFamilyPayload', 'deleted family');

defineMutation('saveFamily', {
  authScopes: { hubAdmin: true },
  type: SaveFamilyPayload,
  args: inputArgument(SaveFamilyInput, 'The family to save.'),
  description:
    'Creates a family, or replaces an existing family with the same name. A dry run lists the templates that would belong to the family.',
  run: ({ input }, context) =>
    requireFamilies(context).save({
      family: toFamilyConfig(input.definition),
      expectedDigest: input.expectedDigest,
      dryRun: input.dryRun ?? false,
    }),
});

defineMutation('deleteFamily', {
  authScopes: { hubAdmin: true },
  type: DeleteFamilyPayload,
  args: inputArgument(DeleteFamilyInput, 'The family to delete.'),
  description:
    'Deletes a family, including its versions, channels, aliases and history. The templates that it built are no longer replicated. Other originals are never deleted.',
  run: ({ input }, context) =>
    requireFamilies(context).remove({
      name: input.name,
      expectedDigest: input.expectedDigest,
      deleteTemplates: input.deleteTemplates ?? false,
      dryRun: input.dryRun ?? false,
    }),
});
