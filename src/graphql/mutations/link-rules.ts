import type { Link } from '../../features/links/link.ts';
import type { SurveyedLink } from '../../features/links/survey/survey-link.ts';
import { InvalidPolicyError } from '../../features/replication/policy/check-policy.ts';
import { builder } from '../builder.ts';
import type { GraphqlContext } from '../context.ts';
import { LinkRef } from '../link.ts';
import { LinkRulesInput, toRuleErrors, toWrittenRules } from './link-rules-input.ts';
import { LinkPlanRef } from './plan-links.ts';
import { answerMutation, requireLinks, UserError, type Answer } from './user-error.ts';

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
interface Ruled {
  readonly link: Link;
  readonly plan?: SurveyedLink;
}

const SetLinkRulesPayload = builder.objectRef<Answer<Ruled>>('SetLinkRulesPayload').implement({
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
    userErrors: t.field({
      type: [UserError],
      description: 'What the caller can mend, every fault of the rules; empty when it was done.',
      resolve: ({ userErrors }) => [...userErrors],
    }),
  }),
});

const ResetLinkRulesPayload = builder.objectRef<Answer<Link>>('ResetLinkRulesPayload').implement({
  description: 'The link whose rules are those of the clusters file again.',
  fields: (t) => ({
    link: t.field({
      type: LinkRef,
      nullable: true,
      description: 'The link; null when there are errors.',
      resolve: ({ result }) => result,
    }),
    userErrors: t.field({
      type: [UserError],
      description: 'What the caller can mend; empty when it was done.',
      resolve: ({ userErrors }) => [...userErrors],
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
      answerMutation(async () => requireLinks(context).reset({ from, to })),
  }),
}));

async function setRules(
  { fromClusterId: from, toClusterId: to, rules, dryRun }: typeof SetLinkRulesInput.$inferInput,
  context: GraphqlContext,
): Promise<Answer<Ruled>> {
  try {
    return await answerMutation(async () => {
      const links = requireLinks(context);
      const written = toWrittenRules(rules);
      return dryRun ? links.tryOut({ from, to }, written) : { link: await links.set({ from, to }, written) };
    });
  } catch (error) {
    if (!(error instanceof InvalidPolicyError)) throw error;
    return { result: null, userErrors: toRuleErrors(error.faults) };
  }
}
