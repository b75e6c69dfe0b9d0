import type { FamilyMember, SavedFamily } from '../../features/families/service/save-family.ts';
import { builder } from '../builder.ts';
import { requireFamilies } from './family.ts';
import { answerMutation, MutationError, UserError, type Answer } from './user-error.ts';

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

const SaveFamilyPayload = builder.objectRef<Answer<SavedFamily>>('SaveFamilyPayload').implement({
  description: 'What belongs to the family.',
  fields: (t) => ({
    members: t.field({
      type: [FamilyMemberRef],
      nullable: true,
      description: 'Its originals, the newest version first; null when there are errors.',
      resolve: ({ result }) => (result ? [...result.members] : null),
    }),
    userErrors: t.field({
      type: [UserError],
      description: 'What the caller can mend; empty when it was done.',
      resolve: ({ userErrors }) => [...userErrors],
    }),
  }),
});

const RemoveFamilyPayload = builder
  .objectRef<Answer<{ readonly name: string }>>('RemoveFamilyPayload')
  .implement({
    description: 'Which family was forgotten.',
    fields: (t) => ({
      name: t.string({
        nullable: true,
        description: 'Its name; null when there are errors.',
        resolve: ({ result }) => result?.name,
      }),
      userErrors: t.field({
        type: [UserError],
        description: 'What the caller can mend; empty when it was done.',
        resolve: ({ userErrors }) => [...userErrors],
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
      answerMutation(async () =>
        requireFamilies(context).save({ family: readJson(input.rules), dryRun: input.dryRun ?? false }),
      ),
  }),
  removeFamily: t.field({
    authScopes: { hubAdmin: true },
    type: RemoveFamilyPayload,
    args: { input: t.arg({ type: RemoveFamilyInput, required: true, description: 'Which family.' }) },
    description: 'Forgets a family with its versions, channels and history. Its templates stay.',
    resolve: (_parent, { input }, context) =>
      answerMutation(async () =>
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
