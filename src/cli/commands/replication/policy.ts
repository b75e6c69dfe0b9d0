import { resolve } from 'node:path';
import { text } from 'node:stream/consumers';
import type { Command } from 'commander';
import { parse } from 'yaml';
import { readTextFile } from '../../../config/text-file.ts';
import {
  InvalidPolicyError,
  validatePolicy,
  type ReplicationPolicy,
} from '../../../features/replication/index.ts';
import { throwOnUserErrors, type ApiClient } from '../../api/client.ts';
import { addApiOptions, withApi, type ApiOptions } from '../../api/connection.ts';
import { graphql, type ResultOf } from '../../api/graphql.ts';
import type { CliContext } from '../../context.ts';
import { CommandFailed, UsageError } from '../../errors.ts';
import { writeBlocks, writeJson } from '../../output/writer.ts';
import { selectCluster } from '../clusters/view.ts';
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
Values are YAML; an empty one brings the default back. With --file the file is
the whole policy, in the form of "replication" in the clusters file; - reads it
from the standard input.

Examples:
  hub replicate policy set lab outdated=keep limits.perCluster=2
  hub replicate policy set lab 'quietHours=[{from: "08:00", to: "18:00"}]'
  hub replicate policy set lab outdated=keep --dry-run
  hub replicate policy set lab --file policy.yaml
`;

/** `hub replicate policy …`: how the templates of a cluster are replicated. */
export function registerPolicy(group: Command, surroundings: CliContext): void {
  const policy = group
    .command('policy')
    .description('how the templates of a cluster are replicated: show, set or reset it');
  const show = policy
    .command('show', { isDefault: true })
    .description('the policy in force, where it differs from the default')
    .argument('[cluster]', 'id of the cluster; all when absent')
    .option('--all', 'what is as by default as well');
  addApiOptions(show).action((given: string | undefined, options: PolicyOptions) =>
    showPolicy(given, options, surroundings),
  );
  const set = policy
    .command('set')
    .description('set a policy: it stands over the clusters file, from the next plan on')
    .argument('<cluster>', 'id of the cluster')
    .argument('[change...]', 'key=value, as changes of what holds now')
    .option('--file <path>', 'the whole policy instead')
    .option('--dry-run', 'only show the plan that it would lead to')
    .addHelpText('after', setExamples);
  addApiOptions(set).action((given: string, changes: readonly string[], options: PolicyOptions) =>
    setPolicy(given, changes, { options, surroundings }),
  );
  const reset = policy
    .command('reset')
    .description('take a policy that was set away: the clusters file’s, or the default, holds again')
    .argument('<cluster>', 'id of the cluster');
  addApiOptions(reset).action((given: string, options: PolicyOptions) =>
    resetPolicy(given, options, surroundings),
  );
}

/** Opens the API for commands that only decide. */
function withPolicyApi<T>(
  options: ApiOptions,
  surroundings: CliContext,
  work: (api: ApiClient) => Promise<T>,
): Promise<T> {
  return withApi(options, { ...surroundings, needsClusters: true }, work);
}

async function showPolicy(
  given: string | undefined,
  options: PolicyOptions,
  surroundings: CliContext,
): Promise<void> {
  const policies = await withPolicyApi(options, surroundings, async (api) => {
    if (given === undefined) return listPolicies(api);
    return [await findPolicy(api, given)];
  });
  if (options.json) return writeJson(surroundings.stdout, policies);
  printPolicies(policies, options, surroundings);
}

async function findPolicy(api: ApiClient, given: string): Promise<PolicyView> {
  const { clusterId } = await selectCluster(api, given);
  const found = (await listPolicies(api)).find((one) => one.clusterId === clusterId);
  if (found) return found;
  throw new CommandFailed('OFFLINE', 'The server runs offline: it knows no policies.');
}

function printPolicies(
  policies: readonly PolicyView[],
  options: PolicyOptions,
  surroundings: CliContext,
): void {
  const place = { all: options.all ?? false, now: surroundings.clock.now() };
  writeBlocks(
    surroundings,
    policies.flatMap((one) => describePolicy(one, place)),
  );
}

const setDocument = graphql(
  `
    mutation ($input: SetReplicationPolicyInput!) {
      payload: setReplicationPolicy(input: $input) {
        policy {
          ...PolicyFields
        }
        plan {
          ...PlanFields
        }
        remarks
        userErrors {
          code
          message
        }
      }
    }
  `,
  [policyFields, planFields],
);
const resetDocument = graphql(
  `
    mutation ($input: ResetReplicationPolicyInput!) {
      payload: resetReplicationPolicy(input: $input) {
        policy {
          ...PolicyFields
        }
        userErrors {
          code
          message
        }
      }
    }
  `,
  [policyFields],
);

async function setPolicy(
  clusterId: string,
  changes: readonly string[],
  { options, surroundings }: { options: PolicyOptions; surroundings: CliContext },
): Promise<void> {
  if (clusterId.includes('='))
    throw new UsageError(`Name the cluster first: hub replicate policy set <cluster> ${clusterId}`);
  if ((changes.length === 0) === (options.file === undefined))
    throw new UsageError('Say what is to change, as key=value, or give the whole policy with --file.');
  await withPolicyApi(options, surroundings, async (api) => {
    const before = await findPolicy(api, clusterId);
    const wanted =
      options.file === undefined
        ? applyPolicyChanges(before.policy, changes)
        : parsePolicy(await readPolicyFile(options.file, surroundings));
    const input = { clusterId, policy: toPolicyInput(wanted), dryRun: options.dryRun ?? false };
    const { payload } = await api.request(setDocument, { input });
    printPolicyResult(clusterId, payload, { options, surroundings });
  });
}

function readPolicyFile(file: string, { folder }: CliContext): Promise<string> | string {
  return file === '-' ? text(process.stdin) : readTextFile(resolve(folder, file));
}

async function resetPolicy(
  clusterId: string,
  options: PolicyOptions,
  surroundings: CliContext,
): Promise<void> {
  await withPolicyApi(options, surroundings, async (api) => {
    const { payload } = await api.request(resetDocument, { input: { clusterId } });
    printPolicyResult(clusterId, { ...payload, plan: null, remarks: [] }, { options, surroundings });
  });
}

function printPolicyResult(
  clusterId: string,
  { policy, plan, remarks, userErrors }: ResultOf<typeof setDocument>['payload'],
  { options, surroundings }: { options: PolicyOptions; surroundings: CliContext },
): void {
  throwOnUserErrors(userErrors);
  const shown = policy ? [toPolicyView(clusterId, policy)] : [];
  if (options.json) return writeJson(surroundings.stdout, { ...shown[0], remarks, ...(plan && { plan }) });
  if (!plan) {
    printPolicies(shown, options, surroundings);
    return writeBlocks(surroundings, describePolicyWarnings(remarks));
  }
  writeBlocks(surroundings, [...describePlan(plan, false), 'Nothing was set (--dry-run).']);
  if (plan.errorCode !== null)
    throw new CommandFailed(plan.errorCode, `No plan for ${clusterId}: ${plan.errorMessage ?? ''}`);
}

/**
 * A policy with changes such as `limits.perCluster=2`, `storage.pve2=nvme` or `outdated=keep`; values are YAML, and an
 * empty one takes the key away, so that its default holds.
 *
 * @throws {UsageError} when a change has another form
 * @throws {CommandFailed} INVALID_POLICY with all faults
 */
function applyPolicyChanges(policy: ReplicationPolicy, changes: readonly string[]): ReplicationPolicy {
  return validatePolicyOrFail(changes.reduce<unknown>(applyChange, policy));
}

/** A policy of a file, YAML or JSON. @throws {CommandFailed} INVALID_POLICY with all faults */
function parsePolicy(text: string): ReplicationPolicy {
  return validatePolicyOrFail(parseYaml(text) ?? {});
}

function applyChange(policy: unknown, change: string): unknown {
  const [, path, value] = /^([\w.*-]+)=(.*)$/s.exec(change) ?? [];
  if (path === undefined || value === undefined)
    throw new UsageError(`"${change}" is no change: write key=value, for example outdated=keep`);
  return setAtPath(policy, path.split('.'), value === '' ? undefined : parseYaml(value));
}

function setAtPath(value: unknown, [key = '', ...deeper]: readonly string[], wanted: unknown): unknown {
  const object: Record<string, unknown> =
    typeof value === 'object' && value !== null && !Array.isArray(value) ? { ...value } : {};
  object[key] = deeper.length > 0 ? setAtPath(object[key], deeper, wanted) : wanted;
  if (object[key] === undefined) delete object[key];
  return object;
}

function parseYaml(text: string): unknown {
  try {
    return parse(text);
  } catch (error) {
    const [reason] = error instanceof Error ? error.message.split('\n') : [String(error)];
    throw new CommandFailed('INVALID_POLICY', `The policy is neither YAML nor JSON: ${reason ?? ''}`, {
      cause: error,
    });
  }
}

function validatePolicyOrFail(written: unknown): ReplicationPolicy {
  try {
    return validatePolicy(written);
  } catch (error) {
    if (!(error instanceof InvalidPolicyError)) throw error;
    const faults = error.faults.map(({ path, message }) => `  ${path.join('.') || 'policy'}: ${message}`);
    const message = [
      'The policy cannot be set as it is:',
      ...faults,
      'See docs/replication.md for its keys.',
    ];
    throw new CommandFailed('INVALID_POLICY', message.join('\n'), { cause: error });
  }
}
