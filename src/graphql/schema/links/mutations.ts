import type { Link, LinkPlanResult } from '../../../features/links/index.ts';
import { dropAllNulls } from '../../../lib/validation.ts';
import { builder } from '../builder.ts';
import { defineInput, inputArgument } from '../inputs.ts';
import { deriveInputFields } from '../option-types.ts';
import { definePayload, exposeResult, MutationError, requireService, defineMutation } from '../payloads.ts';
import { LinkPlanRef } from './plan.ts';
import { LinkRef, linkRuleOptions, NameMapping } from './types.ts';

const LinkRulesInput = builder.inputType('LinkRulesInput', {
  description:
    'The complete set of transfer rules for a link between two clusters. Omitted fields are reset to their defaults.',
  fields: (t) => ({
    ...deriveInputFields(t, linkRuleOptions),
    storage: t.field({
      type: [NameMapping.input],
      description:
        'Mappings from source storages to target storages. Disks on an unmapped storage are copied to the storage with the same name in the target cluster.',
    }),
    bridge: t.field({
      type: [NameMapping.input],
      description:
        'Mappings from source network bridges to target bridges. If a bridge is not mapped, the copy is connected to the bridge with the same name in the target cluster.',
    }),
  }),
});

type RulesInput = typeof LinkRulesInput.$inferInput;
type NameMappings = RulesInput['storage'];

const rulesPath = ['input', 'rules'];

/**
 * Converts link rules from their GraphQL input format to the format of the clusters file.
 *
 * @throws {MutationError} `INVALID_INPUT` if a name is mapped twice.
 */
function toRulesConfig({ storage, bridge, ...rest }: RulesInput): unknown {
  const names = { storage: toMap(storage, 'storage'), bridge: toMap(bridge, 'bridge') };
  return dropAllNulls({ ...rest, ...names });
}

function toMap(mappings: NameMappings, key: string): unknown {
  if (!mappings) return undefined;
  const map = new Map<unknown, unknown>();
  for (const [index, { source, target }] of mappings.entries()) {
    const field = [...rulesPath, key, String(index), 'source'];
    if (map.has(source))
      throw new MutationError(
        'INVALID_INPUT',
        `The source name ${String(source)} is mapped twice. Remove one of the mappings.`,
        field,
      );
    map.set(source, target);
  }
  return Object.fromEntries(map);
}

const SetLinkRulesInput = defineInput('setLinkRules', (t) => ({
  fromClusterId: t.string({ required: true, description: 'ID of the source cluster.' }),
  toClusterId: t.string({ required: true, description: 'ID of the target cluster.' }),
  rules: t.field({
    type: LinkRulesInput,
    required: true,
    description: 'The complete set of transfer rules for the link.',
  }),
  dryRun: t.boolean({
    defaultValue: false,
    description: 'Whether to preview the transfers under the new rules without saving those rules.',
  }),
}));

const ResetLinkRulesInput = defineInput('resetLinkRules', (t) => ({
  fromClusterId: t.string({ required: true, description: 'ID of the source cluster.' }),
  toClusterId: t.string({ required: true, description: 'ID of the target cluster.' }),
}));

/** The updated link and, in a dry run, the resulting plan. */
interface SetRulesResult {
  readonly link: Link;
  readonly plan?: LinkPlanResult;
}

const SetLinkRulesPayload = definePayload<SetRulesResult>('SetLinkRulesPayload', {
  fields: (t) => ({
    link: t.field({
      type: LinkRef,
      nullable: true,
      description: 'The cluster link with its updated transfer rules. Null if the mutation failed.',
      resolve: ({ result }) => result?.link,
    }),
    plan: t.field({
      type: LinkPlanRef,
      nullable: true,
      description: 'The transfers that the next run would start. Set only in a dry run.',
      resolve: ({ result }) => result?.plan,
    }),
  }),
  errorsDescription:
    'Errors that the client can correct. All invalid rules are reported together. Empty on success.',
});

const ResetLinkRulesPayload = definePayload<Link>('ResetLinkRulesPayload', {
  fields: exposeResult('link', LinkRef, 'The link. Null on error.'),
});

defineMutation('setLinkRules', {
  authScopes: { admin: true },
  type: SetLinkRulesPayload,
  args: inputArgument(SetLinkRulesInput, 'The link to update and its new transfer rules.'),
  description:
    "Overrides the transfer rules of a link. The link's token and endpoints still come from the clusters file. The new rules take effect in the next run and persist across restarts.",
  run: async ({ input: { fromClusterId: from, toClusterId: to, rules, dryRun } }, context) => {
    const links = requireService(context, 'links');
    const config = toRulesConfig(rules);
    return dryRun ? links.preview({ from, to }, config) : { link: await links.set({ from, to }, config) };
  },
  locateIssue: (path) => [
    ...rulesPath,
    ...(path[0] === 'storage' || path[0] === 'bridge' ? [path[0]] : path),
  ],
});

defineMutation('resetLinkRules', {
  authScopes: { admin: true },
  type: ResetLinkRulesPayload,
  args: inputArgument(ResetLinkRulesInput, 'The cluster link whose transfer rules will be reset.'),
  description:
    'Removes the rules saved by `setLinkRules`, so that the link uses the rules in the clusters file again.',
  run: ({ input: { fromClusterId: from, toClusterId: to } }, context) =>
    requireService(context, 'links').reset({ from, to }),
});
