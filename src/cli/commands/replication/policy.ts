import type { Command } from 'commander';
import { toSingleLine } from '../../../telemetry/printable.ts';
import { mutate, type ApiClient } from '../../api/client.ts';
import { addApiOptions, withApi, type ApiOptions } from '../../api/connection.ts';
import { graphql, mutation, type ResultOf } from '../../api/graphql.ts';
import type { CliContext } from '../../context.ts';
import { CommandFailed, UsageError } from '../../errors.ts';
import { pluralize } from '../../output/format.ts';
import { writeBlocks, writeJson } from '../../output/writer.ts';
import { editPolicy } from '../../rules.ts';
import { selectCluster } from '../clusters/view.ts';
import { describeEffects, effectFields } from '../effects.ts';
import { fetchProblems } from '../status.ts';
import { describePlan, describePolicyWarnings, planFields } from './plan.ts';
import {
  describePolicy,
  listPolicies,
  policyFields,
  toPolicyView,
  toPolicyInput,
  type PolicyView,
} from './policy-view.ts';

interface PolicyOptions extends ApiOptions {
  readonly all?: boolean;
  readonly file?: string;
  readonly dryRun?: boolean;
}

const setExamples = `
Values are YAML. An empty value restores the default. --file takes a complete
policy in the format of "replication" in the clusters file; use - for stdin.

Examples:
  template-hub replicate policy set lab outdated=keep limits.perCluster=2
  template-hub replicate policy set lab \\
    'quietHours=[{from: "08:00", to: "18:00"}]'
  template-hub replicate policy set lab outdated=keep --dry-run
  template-hub replicate policy set lab --file policy.yaml
`;

export function registerPolicy(group: Command, context: CliContext): void {
  const policy = group.command('policy').description('show, set or reset replication policies');
  const show = policy
    .command('show', { isDefault: true })
    .description('show the non-default settings of the effective policy')
    .argument('[cluster]', 'cluster ID (default: all clusters)')
    .option('--all', 'include default values');
  addApiOptions(show).action((requestedId: string | undefined, options: PolicyOptions) =>
    showPolicy(requestedId, options, context),
  );
  const set = policy
    .command('set')
    .description('save a replication policy that overrides the policy in the clusters file')
    .argument('<cluster>', 'cluster ID')
    .argument('[change...]', 'key=value changes to the current policy')
    .option('--file <path>', 'replace the whole policy with the contents of this file')
    .option('--dry-run', 'show the effects and the replication plan without saving the policy')
    .addHelpText('after', setExamples);
  addApiOptions(set).action((requestedId: string, changes: readonly string[], options: PolicyOptions) =>
    setPolicy(requestedId, changes, { options, context }),
  );
  const reset = policy
    .command('reset')
    .description('revert to the policy in the clusters file, or to the default policy')
    .argument('<cluster>', 'cluster ID')
    .option('--dry-run', 'show the effects without resetting the policy');
  addApiOptions(reset).action((requestedId: string, options: PolicyOptions) =>
    resetPolicy(requestedId, options, context),
  );
}

async function showPolicy(
  requestedId: string | undefined,
  options: PolicyOptions,
  context: CliContext,
): Promise<void> {
  const policies = await withApi(options, { ...context, needsClusters: true }, async (api) => {
    const found = requestedId === undefined ? await listPolicies(api) : [await findPolicy(api, requestedId)];
    return found.map(({ view }) => view);
  });
  if (options.json) writeJson(context.stdout, policies);
  else printPolicies(policies, options, context);
}

async function findPolicy(
  api: ApiClient,
  requestedId: string,
): Promise<{ view: PolicyView; digest: string }> {
  const { clusterId } = await selectCluster(api, requestedId);
  const found = (await listPolicies(api)).find(({ view }) => view.clusterId === clusterId);
  if (found) return found;
  throw new CommandFailed('OFFLINE', 'Policies are unavailable because the server is in offline mode.');
}

function printPolicies(policies: readonly PolicyView[], options: PolicyOptions, context: CliContext): void {
  const renderOptions = { all: options.all ?? false, now: context.clock.now() };
  writeBlocks(
    context,
    policies.flatMap((view) => describePolicy(view, renderOptions)),
  );
}

const setDocument = graphql(
  mutation(
    'setReplicationPolicy',
    'policy { ...PolicyFields excludedNodes { name replicaCount } } plan { ...PlanFields } effects { ...EffectFields } warnings',
  ),
  [policyFields, planFields, effectFields],
);
const resetDocument = graphql(
  mutation(
    'resetReplicationPolicy',
    'policy { ...PolicyFields excludedNodes { name replicaCount } } effects { ...EffectFields } warnings',
  ),
  [policyFields, effectFields],
);

async function setPolicy(
  clusterId: string,
  changes: readonly string[],
  { options, context }: { options: PolicyOptions; context: CliContext },
): Promise<void> {
  if (clusterId.includes('='))
    throw new UsageError(
      `Specify the cluster first: template-hub replicate policy set <cluster> ${clusterId}`,
    );
  await withApi(options, { ...context, needsClusters: true }, async (api) => {
    const { view, digest } = await findPolicy(api, clusterId);
    const updated = await editPolicy({ current: view.policy, changes, file: options.file }, context);
    const input = { clusterId, policy: toPolicyInput(updated), dryRun: options.dryRun ?? false };
    // A file replaces the whole policy, so it does not depend on the one that was read.
    const expectedDigest = options.file === undefined ? digest : undefined;
    const payload = await mutate(api, setDocument, { ...input, expectedDigest });
    await printPolicyResult(clusterId, payload, { options, context });
  });
}

async function resetPolicy(clusterId: string, options: PolicyOptions, context: CliContext): Promise<void> {
  await withApi(options, { ...context, needsClusters: true }, async (api) => {
    const payload = await mutate(api, resetDocument, { clusterId, dryRun: options.dryRun });
    await printPolicyResult(clusterId, { ...payload, plan: null }, { options, context });
  });
}

const nothingSaved = 'Nothing was saved (--dry-run).';

async function printPolicyResult(
  clusterId: string,
  { policy, plan, effects, warnings }: ResultOf<typeof setDocument>['payload'],
  { options, context }: { options: PolicyOptions; context: CliContext },
): Promise<void> {
  if (!policy) throw new TypeError('A policy change without errors must return the policy');
  const { excludedNodes, ...settings } = policy;
  const view = toPolicyView(clusterId, settings);
  if (options.json) {
    writeJson(context.stdout, {
      ...view,
      warnings,
      excludedNodes,
      ...(plan && { plan }),
      ...(effects && { effects }),
    });
    return;
  }
  const exclusions = describePolicyWarnings(
    excludedNodes.map(
      ({ name, replicaCount }) => `Excluded node ${name} holds ${pluralize(replicaCount, 'replica')}.`,
    ),
  );
  if (exclusions.length > 0)
    exclusions.push(
      `To remove excluded replicas and see what stays, ${effects ? 'save the policy and run' : 'run'}:`,
      `  template-hub replicate remove --excluded --cluster ${clusterId}`,
    );
  if (!plan) {
    printPolicies([view], options, context);
    writeBlocks(context, [
      ...describeEffects(effects),
      ...describePolicyWarnings(warnings),
      ...exclusions,
      ...(effects ? [nothingSaved] : []),
    ]);
    return;
  }
  writeBlocks(context, [
    ...describePlan(plan, await fetchProblems(options, context)),
    ...describeEffects(effects),
    ...describePolicyWarnings(warnings.filter((warning) => !plan.warnings.includes(warning))),
    ...exclusions,
    nothingSaved,
  ]);
  if (plan.errorCode !== null)
    throw new CommandFailed(
      plan.errorCode,
      `Cannot plan replication for ${clusterId}: ${toSingleLine(plan.errorMessage ?? '')}`,
    );
}
