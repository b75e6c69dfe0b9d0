/**
 * Says where each mutation's payload has its warnings, its runs, and the failures that are not in `userErrors`.
 * `mutate` adds these fields to every document, so that no caller can drop them.
 */
import type { DocumentNode } from '@0no-co/graphql.web';
import type { TadaDocumentNode } from 'gql.tada';
import { graphql } from './graphql.ts';
import { fail, toWarnings, type Outcome } from './outcome.ts';

/** The input fields that change what a payload means. */
export interface RuleInput {
  readonly dryRun?: boolean | null;
}

export interface OutcomeRule<Payload = unknown> {
  /** A fragment named `Outcome`. */
  readonly fragment: DocumentNode;
  /** Returns the parts of the outcome. If they include `userErrors`, those replace the payload's. */
  read(payload: Payload & Outcome, input: RuleInput): Partial<Outcome>;
}

function defineRule<Payload>(
  fragment: TadaDocumentNode<Payload, never, unknown>,
  read: OutcomeRule<Payload>['read'],
): OutcomeRule<Payload> {
  return { fragment, read };
}

function readRun({ run }: { run: { databaseId: number } | null }): Partial<Outcome> {
  return { runNumbers: run ? [run.databaseId] : [] };
}

function readWarning({ warning }: { warning: string | null }): Partial<Outcome> {
  return { warnings: warning === null ? [] : [warning] };
}

function readWarnings({ warnings }: { warnings: string[] }): Partial<Outcome> {
  return { warnings };
}

function listLineWarnings(plan: { lines: { warnings: { message: string }[] }[] }): string[] {
  return plan.lines.flatMap(({ warnings }) => warnings.map(({ message }) => message));
}

/** Before the action, the roster's field has its own preview with these warnings. */
function listRosterWarnings(roster: { warnings: string[] } | null, { dryRun }: RuleInput): string[] {
  return dryRun ? [] : (roster?.warnings ?? []);
}

/** The dialog of a class's first deployment adds the warning about a missing password. */
const classRun = defineRule(
  graphql(
    'fragment Outcome on ClassRunPayload { run { databaseId } plan { general: warnings(includeLogin: false) } }',
  ),
  (payload) => ({ ...readRun(payload), warnings: payload.plan?.general }),
);

export const outcomeRules: Readonly<Partial<Record<string, OutcomeRule>>> = {
  scanCluster: defineRule(
    graphql('fragment Outcome on ScanClusterPayload { cluster { lastErrorMessage } }'),
    ({ cluster }) => (cluster?.lastErrorMessage ? fail(`The scan failed. ${cluster.lastErrorMessage}`) : {}),
  ),
  replicate: defineRule(
    graphql(
      'fragment Outcome on ReplicatePayload { runs { databaseId } plans { errorMessage warnings lines { warnings { message } } } }',
    ),
    ({ runs, plans, userErrors }) => ({
      userErrors: [
        ...userErrors,
        ...(plans ?? []).flatMap(({ errorMessage }) => (errorMessage ? fail(errorMessage).userErrors : [])),
      ],
      warnings: plans?.flatMap((plan) => [...plan.warnings, ...listLineWarnings(plan)]),
      runNumbers: runs.map(({ databaseId }) => databaseId),
    }),
  ),
  setReplicationPolicy: defineRule(
    graphql(
      'fragment Outcome on SetReplicationPolicyPayload { policyWarnings: warnings plan { errorMessage warnings lines { warnings { message } } } }',
    ),
    // A policy can be saved while nothing can be copied.
    ({ policyWarnings, plan }) => ({
      warnings: [
        ...policyWarnings,
        ...(plan ? [plan.errorMessage ?? [], plan.warnings, listLineWarnings(plan)].flat() : []),
      ],
    }),
  ),
  resetReplicationPolicy: defineRule(
    graphql('fragment Outcome on ResetReplicationPolicyPayload { warnings }'),
    readWarnings,
  ),
  removeReplicas: defineRule(
    graphql(
      'fragment Outcome on RemoveReplicasPayload { run { databaseId } removalWarnings: warnings keep { name node reason } }',
    ),
    // A removal skips blocked replicas without failing. A preview lists them as a part of its plan.
    (payload, { dryRun }) => {
      const { removalWarnings, keep } = payload;
      const kept = dryRun
        ? []
        : keep.map(({ name, node, reason }) => `${name} on ${node} is kept: ${reason}`);
      return { ...readRun(payload), warnings: [...removalWarnings, ...kept] };
    },
  ),
  recoverTemplate: defineRule(
    graphql('fragment Outcome on RecoverTemplatePayload { run { databaseId } plan { warnings } }'),
    (payload) => ({ ...readRun(payload), warnings: payload.plan?.warnings }),
  ),
  discardTemplateEdits: defineRule(
    graphql('fragment Outcome on DiscardTemplateEditsPayload { run { databaseId } }'),
    readRun,
  ),
  retryReplicationRun: defineRule(
    graphql('fragment Outcome on RetryReplicationRunPayload { run { databaseId } }'),
    readRun,
  ),
  promoteVersion: defineRule(graphql('fragment Outcome on PromoteVersionPayload { warnings }'), readWarnings),
  rollbackChannel: defineRule(
    graphql('fragment Outcome on RollbackChannelPayload { warnings }'),
    readWarnings,
  ),
  revokeVersion: defineRule(graphql('fragment Outcome on RevokeVersionPayload { warnings }'), readWarnings),
  buildFamily: defineRule(graphql('fragment Outcome on BuildFamilyPayload { run { databaseId } }'), readRun),
  planLinks: defineRule(
    graphql(
      'fragment Outcome on PlanLinksPayload { plans { errorCode errorMessage sourceError sourceCommands lines { warnings { message } } } }',
    ),
    ({ plans, userErrors }) => ({
      userErrors: [
        ...userErrors,
        ...plans.flatMap(({ errorCode, errorMessage, sourceError, sourceCommands }) => [
          ...(errorMessage && errorCode !== 'PAUSED' ? [{ message: errorMessage, field: null }] : []),
          ...(sourceError ? [{ message: sourceError, field: null, commands: sourceCommands }] : []),
        ]),
      ],
      warnings: plans.flatMap((plan) => [
        ...(plan.errorMessage && plan.errorCode === 'PAUSED' ? [plan.errorMessage] : []),
        ...listLineWarnings(plan),
      ]),
    }),
  ),
  createClass: defineRule(
    graphql(
      'fragment Outcome on CreateClassPayload { plan { general: warnings(includeLogin: false) } roster { warnings } }',
    ),
    ({ plan, roster }, input) => ({
      warnings: [...(plan?.general ?? []), ...listRosterWarnings(roster, input)],
    }),
  ),
  addStudents: defineRule(
    graphql(
      'fragment Outcome on AddStudentsPayload { run { databaseId } plan { general: warnings(includeLogin: false) } roster { warnings } }',
    ),
    (payload, input) => ({
      ...readRun(payload),
      warnings: [...(payload.plan?.general ?? []), ...listRosterWarnings(payload.roster, input)],
    }),
  ),
  deployClass: classRun,
  publishClass: classRun,
  resetStudents: classRun,
  removeStudents: classRun,
  deleteClass: classRun,
  registerClassTemplate: defineRule(
    graphql(
      'fragment Outcome on RegisterClassTemplatePayload { run { databaseId } registration { vmid } plan { warnings } }',
    ),
    // The registration stands even if some copies must wait.
    (payload) => {
      const outcome = {
        ...readRun(payload),
        userErrors: payload.userErrors,
        warnings: payload.plan?.warnings,
      };
      return payload.registration ? toWarnings(outcome, 'A copy must wait.') : outcome;
    },
  ),
  createWebhook: defineRule(graphql('fragment Outcome on CreateWebhookPayload { warning }'), readWarning),
  updateWebhook: defineRule(graphql('fragment Outcome on UpdateWebhookPayload { warning }'), readWarning),
  testWebhook: defineRule(
    graphql('fragment Outcome on TestWebhookPayload { test { delivered status error } }'),
    ({ test }) => {
      if (!test) return {};
      if (!test.delivered) return fail(`The test failed. ${test.error ?? 'Check the URL and the receiver.'}`);
      return { message: test.status === null ? 'Delivered' : `Delivered (HTTP ${test.status})` };
    },
  ),
};
