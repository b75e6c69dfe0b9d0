import type { Command } from 'commander';
import { isHeldUp } from '../../../domain/plan-line.ts';
import { isCode } from '../../../domain/problem-codes.ts';
import { toSingleLine } from '../../../telemetry/printable.ts';
import { mutate, type ApiClient } from '../../api/client.ts';
import { addApiOptions, withApi, type ClusterOptions } from '../../api/connection.ts';
import { graphql, mutation, type ResultOf } from '../../api/graphql.ts';
import { addRequestOptions, type TemplateReference } from '../../arguments.ts';
import type { CliContext } from '../../context.ts';
import { CommandFailed, noClustersError } from '../../errors.ts';
import { listReasonHints } from '../../flag-hints.ts';
import { formatExamples } from '../../help.ts';
import { formatBytes, getStateLabel, formatPlacementStatus } from '../../output/format.ts';
import { createTable, type Cell } from '../../output/table.ts';
import { createNote, styled } from '../../output/text.ts';
import { writeBlocks, writeJson, type Block } from '../../output/writer.ts';
import { resolveOriginals } from '../originals.ts';
import {
  describeProblems,
  fetchProblems,
  selectProblems,
  summarizeProblems,
  type ProblemView,
} from '../status.ts';
import { describeRemovals, deferredRemovalFields, removalFields } from './removal.ts';
import type { RunRequest } from './run-watcher.ts';

export interface PlanOptions extends ClusterOptions {
  readonly vmid?: TemplateReference[];
  readonly node?: string[];
  readonly all?: boolean;
  readonly retry?: boolean;
}

export function registerPlan(group: Command, context: CliContext): void {
  const command = addRequestOptions(
    group
      .command('plan')
      .description('show what a replication run would do and which replicas cannot be created'),
  )
    .option('--all', 'also list replicas that are already synced or are excluded from replication')
    .option('--retry', 'include failed copies that are still waiting')
    .addHelpText('after', formatExamples('replicate plan', 'replicate plan --vmid noble --all'));
  addApiOptions(command).action((options: PlanOptions) => printPlan(options, context));
}

/** Converts the options of `plan` and `run` to a request. Throws like `resolveOriginals`. */
export async function toRunRequest(
  api: ApiClient,
  { cluster, vmid, node, retry }: PlanOptions,
): Promise<RunRequest> {
  return { ...(await resolveOriginals(api, vmid, { cluster, scan: true })), nodes: node, retry };
}

async function printPlan(options: PlanOptions, context: CliContext): Promise<void> {
  const plans = await withApi(options, { ...context, needsClusters: true }, async (api) =>
    fetchPlans(api, await toRunRequest(api, options)),
  );
  if (options.json) writeJson(context.stdout, plans);
  else {
    const problems = await fetchProblems(options, context);
    writeBlocks(
      context,
      plans.flatMap((plan) => describePlan(plan, problems, options)),
    );
  }
  const failed = plans.filter((plan) => plan.errorCode !== null);
  const [first] = failed;
  if (first) throw new CommandFailed(first.errorCode ?? 'NO_PLAN', failed.map(describePlanError).join('\n'));
}

function describePlanError({ clusterId, errorCode, errorMessage }: PlanView): string {
  const advice = isCode(errorCode, 'PAUSED')
    ? `\nResume with: template-hub replicate resume ${clusterId}\nIf paused by policy, see: template-hub replicate policy ${clusterId}`
    : '';
  return `Cannot plan replication for ${clusterId}: ${toSingleLine(errorMessage ?? errorCode ?? '')}${advice}`;
}

/** The plan fields printed by `template-hub replicate plan --json`. */
export const planFields = graphql(
  `
    fragment PlanFields on ReplicationPlan {
      clusterId
      errorCode
      errorMessage
      warnings
      lines {
        sourceVmid
        sourceName
        sourceNode
        targetNode
        state: status
        vmid
        method
        targetStorage
        cloneSourceVmid
        bytes
        spaceBytes
        trafficBytes
        reasonCode
        reason
        warnings {
          code
          message
        }
      }
      remove {
        ...RemovalFields
      }
      keep {
        ...KeptFields
      }
    }
  `,
  [removalFields, deferredRemovalFields],
);

export type PlanView = ResultOf<typeof planFields>;
type PlanLine = PlanView['lines'][number];

/**
 * Formats the copies, removals and blocked placements in a plan, followed by the cluster's other problems.
 *
 * @param options.all - Whether to list synced and excluded placements too.
 * @param options.hasRetryCommand - Whether the caller prints the command for a retry.
 */
export function describePlan(
  plan: PlanView,
  recorded: readonly ProblemView[],
  { all = false, hasRetryCommand = false } = {},
): Block[] {
  if (plan.errorCode !== null && plan.lines.length === 0) return [];
  // Until a run has recorded that the policy excludes a new template, its replicas count as missing.
  const excluded = plan.lines.filter(({ state }) => state === 'EXCLUDED');
  const problems = recorded.flatMap((problem) =>
    isCode(problem.code, 'REPLICA_MISSING') && problem.clusterId === plan.clusterId
      ? omitCovered(problem, excluded)
      : problem,
  );
  const requested = plan.lines.filter((line) => !isCode(line.reasonCode, 'NOT_REQUESTED'));
  const visible = requested.filter((line) => (all ? !isHeldUp(line) : needsCopy(line)));
  const current = selectProblems(problems, plan.clusterId);
  // Another cluster's problem, such as a blocked link, can keep templates from reaching this cluster.
  const idle = problems.length === 0 ? 'everything is synced' : 'nothing to copy';
  const sum =
    summarizePlan(requested, plan) ||
    (plan.errorCode === null ? summarizeProblems(current) || idle : 'blocked');
  return [
    [styled('bold', plan.clusterId), `: ${sum}`],
    createTable(['vmid', 'name', 'to', 'state', 'method', 'storage', 'size'], visible.map(planRow)),
    ...describeCost(requested),
    ...describeRemovals(plan),
    ...describeReasons(requested.filter((line) => all || !needsNoAction(line))),
    ...(hasRetryCommand ? [] : listReasonHints(requested)),
    ...describeWarnings(requested),
    ...describePolicyWarnings(plan.warnings),
    ...describeProblems(omitPlanned(current, plan)),
  ];
}

/** Removes the nodes that `lines` cover from a problem of replicas, and omits the problem if no node remains. */
function omitCovered(problem: ProblemView, lines: readonly PlanLine[]): ProblemView[] {
  const own = lines.filter(({ sourceVmid }) => sourceVmid === problem.vmid);
  const nodes = problem.nodes.filter((node) => !own.some(({ targetNode }) => targetNode === node));
  return nodes.length === 0 ? [] : [{ ...problem, nodes }];
}

/** Omits the problems that the plan's own output already explains. */
function omitPlanned(problems: readonly ProblemView[], { lines, keep, warnings }: PlanView): ProblemView[] {
  const open = lines.filter((line) => !needsNoAction(line));
  const explained = [
    ...open.map(({ reasonCode, sourceVmid, targetNode }) => ({
      reasonCode,
      vmid: sourceVmid,
      node: targetNode,
    })),
    ...keep,
  ];
  return problems.flatMap((problem) => {
    const { subject, code, vmid, nodes } = problem;
    if (subject === 'replicas') return omitCovered(problem, open);
    if (isCode(code, 'POLICY_WARNING')) return warnings.length > 0 ? [] : problem;
    const isExplained = explained.some(
      (entry) =>
        entry.reasonCode === code && (vmid === null ? nodes.includes(entry.node) : entry.vmid === vmid),
    );
    return isExplained && subject !== 'link' ? [] : problem;
  });
}

function needsCopy({ state, method }: PlanLine): boolean {
  return state === 'WAITING' || state === 'IN_PROGRESS' || (state === 'OUTDATED' && method !== null);
}

function needsNoAction({ state }: PlanLine): boolean {
  return state === 'PRESENT' || state === 'EXCLUDED';
}

function summarizePlan(lines: readonly PlanLine[], { remove, keep }: PlanView): string {
  const work = lines.filter(
    (line) => needsCopy(line) && line.method !== 'UPDATE' && line.state !== 'IN_PROGRESS',
  );
  const updates = lines.filter(({ method }) => method === 'UPDATE');
  const bytes = work.reduce((sum, line) => sum + (line.bytes ?? 0n), 0n);
  const blocked = lines.filter((line) => isHeldUp(line) && line.state !== 'FAILED').length;
  const [failed, running] = ['FAILED', 'IN_PROGRESS'].map(
    (expected) => lines.filter(({ state }) => state === expected).length,
  );
  const parts = [
    ...(work.length > 0 ? [`${work.length} to copy, ${formatBytes(bytes)}`] : []),
    ...(running ? [`${running} ${getStateLabel('IN_PROGRESS')}`] : []),
    ...(updates.length > 0 ? [`${updates.length} to update`] : []),
    ...(remove.length > 0 ? [`${remove.length} to remove`] : []),
    ...(keep.length > 0 ? [`${keep.length} kept`] : []),
    ...(failed ? [`${failed} failed`] : []),
    ...(blocked ? [`${blocked} blocked`] : []),
  ];
  return parts.join('; ');
}

function describeCost(lines: readonly PlanLine[]): Block[] {
  const total = (field: 'spaceBytes' | 'trafficBytes') =>
    formatBytes(lines.reduce((sum, line) => sum + (line[field] ?? 0n), 0n));
  if (lines.every(({ spaceBytes }) => spaceBytes === null)) return [];
  return [`Expected: ${total('spaceBytes')} of space, ${total('trafficBytes')} of network traffic`];
}

function planRow(line: PlanLine): Cell[] {
  return [
    line.sourceVmid,
    line.sourceName,
    line.targetNode,
    formatPlacementStatus(line.state),
    line.method,
    line.targetStorage,
    line.bytes === null ? null : formatBytes(line.bytes),
  ];
}

/** Groups templates by state, node and reason, and formats one note for each group. */
function describeReasons(lines: readonly PlanLine[]): Block[] {
  const groups = Map.groupBy(
    lines.filter(({ reason }) => reason !== null),
    ({ state, targetNode, reason }) => JSON.stringify([state, targetNode, reason]),
  );
  return [...groups.values()].flatMap(describeGroup);
}

function describeGroup(group: readonly PlanLine[]): Block[] {
  const [first] = group;
  if (!first) return [];
  const names = group.map(({ sourceName, sourceVmid }) => `${sourceName} (${sourceVmid})`).join(', ');
  const mark = first.state === 'FAILED' ? styled('red', '✗') : styled('yellow', '!');
  const message = `${getStateLabel(first.state)}: ${names} on ${first.targetNode}: ${first.reason ?? ''}`;
  return [createNote(mark, message)];
}

export function describePolicyWarnings(warnings: readonly string[]): Block[] {
  return warnings.map((warning) => createNote(styled('yellow', '!'), warning));
}

function describeWarnings(lines: readonly PlanLine[]): Block[] {
  const messages = new Set(lines.flatMap(({ warnings }) => warnings.map(({ message }) => message)));
  return [...messages].map((message) => createNote(styled('yellow', '!'), `warning: ${message}`));
}

const planDocument = graphql(mutation('replicate', 'plans { ...PlanFields }'), [planFields]);

/** Fetches one plan per cluster without starting a run. */
export async function fetchPlans(api: ApiClient, request: RunRequest): Promise<PlanView[]> {
  const { plans } = await mutate(api, planDocument, { ...request, dryRun: true });
  if (!plans?.length) throw noClustersError();
  return plans;
}
