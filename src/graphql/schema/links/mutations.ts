import type { Link, LinkPlanResult } from '../../../features/links/index.ts';
import { InvalidPolicyError, type PolicyIssue } from '../../../features/replication/index.ts';
import type { GraphqlContext } from '../../context.ts';
import { builder } from '../builder.ts';
import { dropAllNulls, defineInput, inputArgument } from '../inputs.ts';
import {
  definePayload,
  exposeResult,
  MutationError,
  requireService,
  runMutation,
  type MutationResult,
  type UserErrorShape,
} from '../payloads.ts';
import { OutdatedRule, policyFields, QuietHours, TemplateSelection } from '../replication/policy.ts';
import { LinkPlanRef } from './plan.ts';
import { LinkRef } from './types.ts';

const NameMappingInput = builder.inputType('NameMappingInput', {
  description: 'Maps a storage or bridge in the source cluster to one in the target cluster.',
  fields: (t) => ({
    source: t.string({
      required: true,
      description:
        'Storage or bridge name in the source cluster. `*` matches any name that is not mapped explicitly.',
    }),
    target: t.string({
      required: true,
      description: 'Name of the storage or network bridge to use in the target cluster.',
    }),
  }),
});

const LinkRulesInput = builder.inputType('LinkRulesInput', {
  description:
    'The complete set of transfer rules for a link between two clusters. Omitted fields are reset to their defaults.',
  fields: (t) => ({
    paused: t.boolean({ description: 'Whether transfers are paused. Default false.' }),
    templates: t.field({
      type: TemplateSelection.input,
      description: 'Originals to transfer. Defaults to all.',
    }),
    storage: t.field({
      type: [NameMappingInput],
      description:
        'Mappings from source storages to target storages. Disks on an unmapped storage are copied to the storage with the same name in the target cluster.',
    }),
    bridge: t.field({
      type: [NameMappingInput],
      description:
        'Mappings from source network bridges to target bridges. If a bridge is not mapped, the copy is connected to the bridge with the same name in the target cluster.',
    }),
    bandwidthLimit: t.int({
      description:
        'Bandwidth limit for each transfer, in KiB/s. If omitted, the bandwidth limits configured in Proxmox apply.',
    }),
    concurrency: t.int({ description: 'Maximum concurrent transfers, 1 to 64. Default 2.' }),
    schedule: t.string({
      description:
        "Cron schedule for transfers. Transfers start in the source cluster's first replication run after each scheduled time. If omitted, transfers start in every run.",
    }),
    quietHours: t.field({ type: [QuietHours.input], description: policyFields.quietHours.description }),
    timezone: t.string({ description: `${policyFields.timezone.description} Default UTC.` }),
    outdated: t.field({
      type: OutdatedRule.input,
      description: `${policyFields.outdated.description} Default REPLACE.`,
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

function toMap(mappings: NameMappings, key: string): Record<string, string> | undefined {
  if (!mappings) return undefined;
  const map = new Map<string, string>();
  for (const [index, { source, target }] of mappings.entries()) {
    const field = [...rulesPath, key, String(index), 'source'];
    if (map.has(source))
      throw new MutationError(
        'INVALID_INPUT',
        `The source name ${source} is mapped twice. Remove one of the mappings.`,
        field,
      );
    map.set(source, target);
  }
  return Object.fromEntries(map);
}

/** Converts validation issues to user errors with GraphQL input paths. */
function toRuleErrors(issues: readonly PolicyIssue[]): UserErrorShape[] {
  return issues.map(({ path, message }) => {
    const [key] = path;
    const subpath = key === 'storage' || key === 'bridge' ? [key] : path;
    return { code: 'INVALID_INPUT', field: [...rulesPath, ...subpath], message };
  });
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

builder.mutationFields((t) => ({
  setLinkRules: t.field({
    authScopes: { admin: true },
    type: SetLinkRulesPayload,
    args: inputArgument(SetLinkRulesInput, 'The link to update and its new transfer rules.'),
    description:
      "Overrides the transfer rules of a link. The link's token and endpoints still come from the clusters file. The new rules take effect in the next run and persist across restarts.",
    resolve: (_parent, { input }, context) => setRules(input, context),
  }),
  resetLinkRules: t.field({
    authScopes: { admin: true },
    type: ResetLinkRulesPayload,
    args: inputArgument(ResetLinkRulesInput, 'The cluster link whose transfer rules will be reset.'),
    description:
      'Removes the rules saved by `setLinkRules`, so that the link uses the rules in the clusters file again.',
    resolve: (_parent, { input: { fromClusterId: from, toClusterId: to } }, context) =>
      runMutation(async () => requireService(context, 'links').reset({ from, to })),
  }),
}));

async function setRules(
  { fromClusterId: from, toClusterId: to, rules, dryRun }: typeof SetLinkRulesInput.$inferInput,
  context: GraphqlContext,
): Promise<MutationResult<SetRulesResult>> {
  try {
    return await runMutation(async () => {
      const links = requireService(context, 'links');
      const config = toRulesConfig(rules);
      return dryRun ? links.preview({ from, to }, config) : { link: await links.set({ from, to }, config) };
    });
  } catch (error) {
    if (!(error instanceof InvalidPolicyError)) throw error;
    return { result: null, userErrors: toRuleErrors(error.issues) };
  }
}
