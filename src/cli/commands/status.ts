import type { Command } from 'commander';
import { loadStoreConfig } from '../../config/loader.ts';
import { computeOverallState } from '../../domain/problem.ts';
import { addApiOptions, withApi, type ClusterOptions } from '../api/connection.ts';
import { graphql, type ResultOf } from '../api/graphql.ts';
import type { CliContext } from '../context.ts';
import { CommandFailed } from '../errors.ts';
import { formatRelative, getStateLabel, pluralize } from '../output/format.ts';
import { createNote, describeCommands, styled } from '../output/text.ts';
import { writeBlocks, writeJson, type Block } from '../output/writer.ts';
import { overrideEnvironment } from '../settings.ts';

export function registerStatus(command: Command, context: CliContext): void {
  command.option('--cluster <id>', 'filter by cluster');
  addApiOptions(command).action(async (options: ClusterOptions) => {
    const problems = await fetchProblems(options, context);
    if (options.json) writeJson(context.stdout, problems);
    else if (problems.length === 0) writeBlocks(context, ['No problems found.']);
    else {
      const hint = ['', 'To keep a problem out of the state, run: template-hub problem acknowledge <key>'];
      const isOk = computeOverallState(problems) === 'OK';
      writeBlocks(context, [...describeStatus(problems, true), ...(isOk ? [] : hint)]);
    }
    if (!options.json && options.server === undefined)
      writeBlocks(context, await describeDataAge(options, context));
    const errors = problems.filter(
      ({ severity, acknowledged }) => severity === 'ERROR' && !acknowledged,
    ).length;
    if (errors > 0) throw new CommandFailed('CHECKS_FAILED', `Found ${pluralize(errors, 'error')}`);
  });
}

const scansDocument = graphql(`
  {
    servers {
      clusters {
        clusterId
      }
    }
    clusters {
      clusterId
      lastScanAt
    }
  }
`);

/** Gives the age of the data of each cluster that no server keeps up to date. */
async function describeDataAge(options: ClusterOptions, context: CliContext): Promise<Block[]> {
  const { servers, clusters } = await withApi(options, context, (api) => api.request(scansDocument, {}));
  const served = new Set(servers.flatMap((server) => server.clusters).map(({ clusterId }) => clusterId));
  return clusters.flatMap(({ clusterId, lastScanAt }) => {
    if (lastScanAt === null || served.has(clusterId) || clusterId !== (options.cluster ?? clusterId))
      return [];
    const age = formatRelative(new Date(lastScanAt), context.clock.now());
    return `No server is scanning ${clusterId}. Last scan: ${age}.`;
  });
}

const problemsDocument = graphql(`
  query ($clusterId: String) {
    problems(clusterId: $clusterId) {
      key
      kind
      code
      severity
      subject
      clusterId
      nodes
      vmid
      title
      message
      commands
      alternative {
        commands
      }
      since
      acknowledged
    }
  }
`);

export type ProblemView = ResultOf<typeof problemsDocument>['problems'][number];

/**
 * Fetches the status summary. Call this after closing the API client that did the work, because closing it waits
 * until families and tags are reconciled.
 */
export async function fetchProblems(options: ClusterOptions, context: CliContext): Promise<ProblemView[]> {
  const { problems } = await withApi(options, context, (api) =>
    api.request(problemsDocument, { clusterId: options.cluster }),
  );
  return problems.filter(({ code }) => code !== 'SCAN_OVERDUE' || !isOffline(options, context));
}

/** Returns whether a command expects no scans. Unlike a server, it does not record that in the database. */
function isOffline(options: ClusterOptions, { environment, folder }: CliContext): boolean {
  return (
    options.server === undefined &&
    loadStoreConfig({ environment: overrideEnvironment(environment, options), folder }).offline
  );
}

/** Selects a cluster's problems, including those that are not specific to any cluster. */
export function selectProblems(problems: readonly ProblemView[], id: string): ProblemView[] {
  return problems.filter(({ clusterId }) => clusterId === null || clusterId === id);
}

/** Formats problems with one heading for each cluster or family. */
export function describeStatus(problems: readonly ProblemView[], showKeys = false): Block[] {
  return [...Map.groupBy(problems, ({ clusterId, subject }) => clusterId ?? subject)].flatMap(
    ([name, group]) => [
      [styled('bold', name), `: ${summarizeProblems(group)}`],
      ...describeProblems(group, showKeys),
    ],
  );
}

/** Counts problems by kind, as in `2 blocked; 1 outdated`. What is neither pending nor needs action is a note. */
export function summarizeProblems(problems: readonly ProblemView[]): string {
  const kinds = [
    ...Map.groupBy(problems, ({ kind, severity }) =>
      severity === 'INFO' && kind !== 'PENDING' ? 'note' : kind,
    ),
  ];
  return kinds
    .map(([kind, { length }]) =>
      kind === 'note' ? pluralize(length, kind) : `${length} ${getStateLabel(kind)}`,
    )
    .join('; ');
}

const marks = { ERROR: styled('red', '✗'), WARNING: styled('yellow', '!'), INFO: styled('yellow', '–') };

/** Formats each problem as a title, a message and its commands. Commands are not wrapped, so they can be copied. */
export function describeProblems(problems: readonly ProblemView[], showKeys = false): Block[] {
  return problems.flatMap(({ key, severity, title, nodes, message, commands, alternative, acknowledged }) => [
    createNote(
      marks[acknowledged ? 'INFO' : severity],
      `${title}${nodes.length > 0 ? ` (${nodes.join(', ')})` : ''}${acknowledged ? ', acknowledged' : ''}`,
    ),
    createNote(' ', message),
    ...describeCommands(commands),
    ...(alternative ? describeAlternative(alternative.commands) : []),
    ...(showKeys && severity !== 'INFO' ? [['  ', styled('dim', `Key: ${key}`)]] : []),
  ]);
}

function describeAlternative(commands: readonly string[]): Block[] {
  return ['  Or run instead:', ...commands.map((command) => ['    ', styled('cyan', command)])];
}
