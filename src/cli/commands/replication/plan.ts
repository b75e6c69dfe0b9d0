import type { Command } from 'commander';
import { throwOnUserErrors, type ApiClient } from '../../api/client.ts';
import { addApiOptions, withApi, type ApiOptions } from '../../api/connection.ts';
import { graphql, type ResultOf } from '../../api/graphql.ts';
import { addRequestOptions } from '../../arguments.ts';
import type { CliContext } from '../../context.ts';
import { CommandFailed, noClustersError } from '../../errors.ts';
import { formatBytes, formatEnum, formatState } from '../../output/format.ts';
import { createTable, type Cell } from '../../output/table.ts';
import { createNote, styled } from '../../output/text.ts';
import { writeBlocks, writeJson, type Block } from '../../output/writer.ts';
import { describeRemovals, deferredRemovalFields, removalFields } from './removal.ts';
import type { RunRequest } from './run-watcher.ts';

interface PlanOptions extends ApiOptions {
  readonly cluster?: string;
  readonly vmid?: number[];
  readonly node?: string[];
  readonly all?: boolean;
  readonly retry?: boolean;
}

/** `hub replicate plan`: what a run would do. */
export function registerPlan(group: Command, surroundings: CliContext): void {
  const command = addRequestOptions(
    group.command('plan').description('what a run would do, and why not more'),
  )
    .option('--all', 'show what is in place or not wanted as well')
    .option('--retry', 'as if nothing had been refused before');
  addApiOptions(command).action((options: PlanOptions) => printPlan(options, surroundings));
}

async function printPlan(options: PlanOptions, surroundings: CliContext): Promise<void> {
  const { cluster: clusterId, vmid: vmids, node: nodes, retry } = options;
  const plans = await withApi(options, { ...surroundings, needsClusters: true }, (api) =>
    fetchPlans(api, { clusterId, vmids, nodes, retry }),
  );
  if (options.json) writeJson(surroundings.stdout, plans);
  else
    writeBlocks(
      surroundings,
      plans.flatMap((plan) => describePlan(plan, options.all ?? false)),
    );
  const held = plans.filter((plan) => plan.errorCode !== null);
  const [first] = held;
  if (first) throw new CommandFailed(first.errorCode ?? 'NO_PLAN', held.map(describePlanError).join('\n'));
}

function describePlanError({ clusterId, errorCode, errorMessage }: PlanView): string {
  const advice =
    errorCode === 'PAUSED'
      ? `\nLet it go on: hub replicate resume ${clusterId} (should its policy say so: hub replicate policy ${clusterId})`
      : '';
  return `No plan for ${clusterId}: ${errorMessage ?? errorCode ?? ''}${advice}`;
}

/** The fields that commands print with `--json`. */
export const planFields = graphql(
  `
    fragment PlanFields on ReplicationPlan {
      clusterId
      errorCode
      errorMessage
      remarks
      lines {
        sourceVmid
        sourceName
        sourceNode
        targetNode
        state
        vmid
        way
        targetStorage
        copyVmid
        bytes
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

/** A plan for people: what would be made, the sum of it, and what is not possible and why. `all` = also what is in place. */
export function describePlan(plan: PlanView, all: boolean): Block[] {
  if (plan.errorCode !== null && plan.lines.length === 0) return [];
  const asked = plan.lines.filter((line) => line.reasonCode !== 'NOT_REQUESTED');
  const shown = asked.filter((line) => (all ? !isBlockedOrFailed(line) : needsCopy(line)));
  const sum = summarizePlan(asked, plan);
  return [
    [styled('bold', plan.clusterId), `: ${sum}`],
    createTable(['vmid', 'name', 'to', 'state', 'how', 'storage', 'size'], shown.map(planRow)),
    ...describeRemovals(plan),
    ...describeReasons(asked.filter((line) => all || !needsNoAction(line))),
    ...describeWarnings(asked),
    ...describePolicyWarnings(plan.remarks),
  ];
}

/** Something is to be made. */
function needsCopy({ state, way }: PlanLine): boolean {
  return state === 'WANTED' || state === 'BEING_MADE' || (state === 'OUTDATED' && way !== null);
}

/** It is wanted, and nothing can be done about it now. */
function isBlockedOrFailed({ state }: PlanLine): boolean {
  return state === 'NOT_POSSIBLE' || state === 'FAILED';
}

/** Nothing is to be done about it. */
function needsNoAction({ state }: PlanLine): boolean {
  return state === 'PRESENT' || state === 'NOT_WANTED';
}

function summarizePlan(lines: readonly PlanLine[], { remove, keep }: PlanView): string {
  const work = lines.filter(needsCopy);
  const bytes = work.reduce((sum, line) => sum + (line.bytes ?? 0n), 0n);
  const [impossible, failed] = ['NOT_POSSIBLE', 'FAILED'].map(
    (wanted) => lines.filter(({ state }) => state === wanted).length,
  );
  const parts = [
    ...(work.length > 0 ? [`${work.length} to make, ${formatBytes(bytes)}`] : []),
    ...(remove.length > 0 ? [`${remove.length} to remove`] : []),
    ...(keep.length > 0 ? [`${keep.length} kept`] : []),
    ...(failed ? [`${failed} failed`] : []),
    ...(impossible ? [`${impossible} not possible`] : []),
  ];
  return parts.join('; ') || 'everything is in place';
}

function planRow(line: PlanLine): Cell[] {
  return [
    line.sourceVmid,
    line.sourceName,
    line.targetNode,
    formatState(line.state),
    line.way,
    line.targetStorage,
    line.bytes === null ? null : formatBytes(line.bytes),
  ];
}

/** Why something is not possible, or not as one would think: a sentence for each reason on a node, with the templates. */
function describeReasons(lines: readonly PlanLine[]): Block[] {
  const groups = new Map<string, PlanLine[]>();
  for (const line of lines) {
    if (line.reason === null) continue;
    const key = JSON.stringify([line.state, line.targetNode, line.reason]);
    groups.set(key, [...(groups.get(key) ?? []), line]);
  }
  return [...groups.values()].flatMap((group) => describeGroup(group));
}

function describeGroup(group: readonly PlanLine[]): Block[] {
  const [first] = group;
  if (!first) return [];
  const names = group.map(({ sourceName, sourceVmid }) => `${sourceName} (${sourceVmid})`).join(', ');
  const mark = first.state === 'FAILED' ? styled('red', '✗') : styled('yellow', '!');
  const words = `${formatEnum(first.state)}: ${names} on ${first.targetNode}: ${first.reason ?? ''}`;
  return [createNote(mark, words)];
}

/** What deserves a look of the policy as a whole. */
export function describePolicyWarnings(remarks: readonly string[]): Block[] {
  return remarks.map((remark) => createNote(styled('yellow', '!'), remark));
}

/** What deserves a look although it is made, each sentence once. */
function describeWarnings(lines: readonly PlanLine[]): Block[] {
  const messages = new Set(lines.flatMap(({ warnings }) => warnings.map(({ message }) => message)));
  return [...messages].map((message) => createNote(styled('yellow', '!'), `warning: ${message}`));
}

const planDocument = graphql(
  `
    mutation ($input: ReplicateInput!) {
      replicate(input: $input) {
        plans {
          ...PlanFields
        }
        userErrors {
          code
          message
        }
      }
    }
  `,
  [planFields],
);

/** What a request would do, one plan a cluster. */
export async function fetchPlans(api: ApiClient, request: RunRequest): Promise<PlanView[]> {
  const { replicate } = await api.request(planDocument, { input: { ...request, dryRun: true } });
  throwOnUserErrors(replicate.userErrors);
  const plans = replicate.plans ?? [];
  if (plans.length === 0) throw noClustersError();
  return plans;
}
