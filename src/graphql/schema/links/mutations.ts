import type { Link, LinkPlanResult } from '../../../features/links/index.ts';
import { InvalidPolicyError, type PolicyIssue } from '../../../features/replication/index.ts';
import type { GraphqlContext } from '../../context.ts';
import { builder } from '../builder.ts';
import { dropAllNulls } from '../inputs.ts';
import {
  definePayload,
  MutationError,
  requireService,
  runMutation,
  type MutationResult,
  type UserErrorShape,
} from '../payloads.ts';
import { OutdatedRule, policyFields, QuietHours, TemplateSelection } from '../replication/policy.ts';
import { LinkPlanRef } from './plan.ts';
import { LinkRef } from './types.ts';

const NameMappingInput = builder.inputType('LinkNameChoiceInput', {
  description: 'What a storage or bridge of the source is at the target.',
  fields: (t) => ({
    source: t.string({ required: true, description: 'Name at the source; `*` for all others.' }),
    target: t.string({ required: true, description: 'Name at the target.' }),
  }),
});

const LinkRulesInput = builder.inputType('LinkRulesInput', {
  description: 'All rules of a link: what is absent has its default, whatever held before.',
  fields: (t) => ({
    paused: t.boolean({ description: 'Nothing is sent while true. Default false.' }),
    templates: t.field({
      type: TemplateSelection.input,
      description: 'Which originals go over it; all when absent.',
    }),
    storage: t.field({
      type: [NameMappingInput],
      description: 'Where disks lie at the target; on a storage of the same name when absent.',
    }),
    bridge: t.field({
      type: [NameMappingInput],
      description: 'Which bridges cards are on; one of the same name when absent.',
    }),
    bandwidthLimit: t.int({ description: "KiB/s of one copy; Proxmox's own limits when absent." }),
    atOnce: t.int({ description: 'So many copies are under way at a time, 1 to 64. Default 2.' }),
    schedule: t.string({
      description:
        'Cron expression: the first run of the source after such a moment begins what there is to send; each run when absent.',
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

/** The rules in the form of the clusters file, unchecked. @throws {MutationError} INVALID_INPUT: a name twice */
function toRulesConfig({ storage, bridge, ...rest }: RulesInput): unknown {
  const names = { storage: toMap(storage, 'storage'), bridge: toMap(bridge, 'bridge') };
  return dropAllNulls({ ...rest, ...names });
}

function toMap(choices: NameMappings, key: string): Record<string, string> | undefined {
  if (!choices) return undefined;
  const map = new Map<string, string>();
  for (const [index, { source, target }] of choices.entries()) {
    const field = [...rulesPath, key, String(index), 'source'];
    if (map.has(source))
      throw new MutationError('INVALID_INPUT', `${source} is there twice: name it once`, field);
    map.set(source, target);
  }
  return Object.fromEntries(map);
}

/** What is wrong with rules as errors of the input that they came from. */
function toRuleErrors(faults: readonly PolicyIssue[]): UserErrorShape[] {
  return faults.map(({ path, message }) => {
    const [key] = path;
    const inside = key === 'storage' || key === 'bridge' ? [key] : path;
    return { code: 'INVALID_INPUT', field: [...rulesPath, ...inside], message };
  });
}

const SetLinkRulesInput = builder.inputType('SetLinkRulesInput', {
  description: 'Which rules are to hold for which link.',
  fields: (t) => ({
    fromClusterId: t.string({ required: true, description: 'Id of the cluster that the originals are in.' }),
    toClusterId: t.string({ required: true, description: 'Id of the cluster that gets copies.' }),
    rules: t.field({ type: LinkRulesInput, required: true, description: 'All rules.' }),
    dryRun: t.boolean({
      defaultValue: false,
      description: 'Set nothing, and answer the plan that the rules would lead to.',
    }),
  }),
});

const ResetLinkRulesInput = builder.inputType('ResetLinkRulesInput', {
  description: 'Which link is to follow the clusters file again.',
  fields: (t) => ({
    fromClusterId: t.string({ required: true, description: 'Id of the cluster that the originals are in.' }),
    toClusterId: t.string({ required: true, description: 'Id of the cluster that gets copies.' }),
  }),
});

/** A link, and of a dry run what its rules would lead to. */
interface SetRulesResult {
  readonly link: Link;
  readonly plan?: LinkPlanResult;
}

const SetLinkRulesPayload = definePayload<SetRulesResult>('SetLinkRulesPayload', {
  description: 'The link whose rules were set, or of a dry run what they would lead to.',
  fields: (t) => ({
    link: t.field({
      type: LinkRef,
      nullable: true,
      description: 'The link as it is or would be; null when there are errors.',
      resolve: ({ result }) => result?.link,
    }),
    plan: t.field({
      type: LinkPlanRef,
      nullable: true,
      description: 'Of a dry run: what the next run would send. Null otherwise.',
      resolve: ({ result }) => result?.plan,
    }),
  }),
  errorsDescription: 'What the caller can mend, every fault of the rules; empty when it was done.',
});

const ResetLinkRulesPayload = definePayload<Link>('ResetLinkRulesPayload', {
  description: 'The link whose rules are those of the clusters file again.',
  fields: (t) => ({
    link: t.field({
      type: LinkRef,
      nullable: true,
      description: 'The link; null when there are errors.',
      resolve: ({ result }) => result,
    }),
  }),
});

builder.mutationFields((t) => ({
  setLinkRules: t.field({
    authScopes: { admin: true },
    type: SetLinkRulesPayload,
    args: { input: t.arg({ type: SetLinkRulesInput, required: true, description: 'The rules.' }) },
    description:
      'Sets which templates go over a link, when and how, in place of what the clusters file says of it. Its token and its ways in stay there. It holds from the next run on and survives restarts.',
    resolve: (_parent, { input }, context) => setRules(input, context),
  }),
  resetLinkRules: t.field({
    authScopes: { admin: true },
    type: ResetLinkRulesPayload,
    args: { input: t.arg({ type: ResetLinkRulesInput, required: true, description: 'Which link.' }) },
    description: 'Takes rules that were set away: those of the clusters file hold again.',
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
      const written = toRulesConfig(rules);
      return dryRun ? links.preview({ from, to }, written) : { link: await links.set({ from, to }, written) };
    });
  } catch (error) {
    if (!(error instanceof InvalidPolicyError)) throw error;
    return { result: null, userErrors: toRuleErrors(error.faults) };
  }
}
