import type { Command } from 'commander';
import { quoteShell } from '../../lib/shell.ts';
import type { ApiClient } from '../api/client.ts';
import { addApiOptions, withApi, type ClusterOptions } from '../api/connection.ts';
import { graphql, type ResultOf } from '../api/graphql.ts';
import type { CliContext } from '../context.ts';
import { CommandFailed } from '../errors.ts';
import { formatExamples } from '../help.ts';
import { formatRelative, formatSeconds, getStateLabel, pluralize } from '../output/format.ts';
import { createNote, styled } from '../output/text.ts';
import { writeBlocks, writeJson, type Block } from '../output/writer.ts';

export function registerStatus(command: Command, context: CliContext): void {
  command
    .option('--cluster <id>', 'filter by cluster')
    .option('--verbose', 'show the details of each problem')
    .addHelpText('after', formatExamples('status', 'status --server http://127.0.0.1:8080'));
  addApiOptions(command).action(async (options: ClusterOptions & { verbose?: boolean }) => {
    const { headline, problems } = await withApi(options, context, (api) =>
      api.request(statusDocument, { clusterId: options.cluster }),
    );
    if (options.json) writeJson(context.stdout, problems);
    else
      writeBlocks(context, [
        ...describeHeadline(headline, context.clock.now()),
        ...(problems.length > 0
          ? ['', ...describeStatus(problems, { verbose: options.verbose, offersAcknowledgement: true })]
          : []),
      ]);
    if (!options.json && options.server === undefined)
      writeBlocks(context, await describeDataAge(options, context));
    const errors = problems.filter(
      ({ severity, acknowledged }) => severity === 'ERROR' && !acknowledged,
    ).length;
    if (errors > 0) throw new CommandFailed('CHECKS_FAILED', `Found ${pluralize(errors, 'error')}`);
  });
}

/** Formats the dashboard's headline, followed by the progress or the start of its copies. */
function describeHeadline(
  { text, percent, estimatedEndAt, startsAt }: ResultOf<typeof statusDocument>['headline'],
  now: number,
): Block[] {
  const formatTimeUntil = (time: string) => formatSeconds((Date.parse(time) - now) / 1000);
  const lines: Block[] = [[styled('bold', text)]];
  if (percent !== null) {
    const remaining = estimatedEndAt === null ? '' : `, ${formatTimeUntil(estimatedEndAt)} left`;
    lines.push(`${Math.floor(percent)}% done${remaining}.`);
  }
  if (startsAt !== null)
    lines.push(
      `Starts by itself ${Date.parse(startsAt) > now ? `in ${formatTimeUntil(startsAt)}` : 'soon'}.`,
    );
  return lines;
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

const statusDocument = graphql(`
  query ($clusterId: String) {
    headline(clusterId: $clusterId) {
      text
      percent
      estimatedEndAt
      startsAt
    }
    problems(clusterId: $clusterId) {
      key
      kind
      code
      severity
      subject
      clusterId
      nodes
      vmid
      vmids
      templateName
      title
      summary
      proxmoxError
      failedNode
      message
      commands
      remedies {
        label
        caution
        isDestructive
        deletesLastCopies
        steps {
          kind
          command
          host
          node
          clusterId
          isDestructive
          mutation
          input
        }
      }
      since
      warnsAt
      acknowledged
    }
  }
`);

export type ProblemView = ResultOf<typeof statusDocument>['problems'][number];

/**
 * Fetches the status summary. Call this after closing the API client that did the work, because closing it waits
 * until families and tags are reconciled.
 */
export async function fetchProblems(options: ClusterOptions, context: CliContext): Promise<ProblemView[]> {
  return withApi(options, context, (api) => requestProblems(api, options.cluster));
}

/** Requests the problems of one cluster, or of all. */
export async function requestProblems(api: ApiClient, clusterId?: string): Promise<ProblemView[]> {
  return (await api.request(statusDocument, { clusterId })).problems;
}

/** Selects a cluster's problems, including those that are not specific to any cluster. */
export function selectProblems(problems: readonly ProblemView[], id: string): ProblemView[] {
  return problems.filter(({ clusterId }) => clusterId === null || clusterId === id);
}

interface ProblemFormat {
  /** Whether to show the details. */
  readonly verbose?: boolean;
  readonly offersAcknowledgement?: boolean;
}

/** Formats problems with one heading for each cluster or family. */
export function describeStatus(problems: readonly ProblemView[], format: ProblemFormat = {}): Block[] {
  const groups = [...Map.groupBy(problems, ({ clusterId, subject }) => clusterId ?? subject)].flatMap(
    ([name, group], index) => [
      ...(index > 0 ? [''] : []),
      [styled('bold', name)],
      ...group.flatMap((problem) => describeProblem(problem, format)),
    ],
  );
  return format.verbose ? groups : [...groups, ...mentionDetails(problems)];
}

/** Formats problems without headings or details. */
export function describeProblems(problems: readonly ProblemView[]): Block[] {
  return [...problems.flatMap((problem) => describeProblem(problem)), ...mentionDetails(problems)];
}

function mentionDetails(problems: readonly ProblemView[]): Block[] {
  const hasDetails = problems.some(({ message, summary }) => message !== summary);
  return hasDetails ? ['For details: template-hub status --verbose'] : [];
}

/** The categories that are counted with a noun, which needs a plural. */
const categoryNouns: Partial<Record<ReturnType<typeof categorize>, string>> = {
  note: 'note',
  problem: 'problem',
  ORPHANED: 'deleted original',
};

/** Counts problems by kind, as in `2 blocked; 1 outdated`. */
export function summarizeProblems(problems: readonly ProblemView[]): string {
  return [...Map.groupBy(problems, categorize)]
    .map(([category, { length }]) => {
      const noun = categoryNouns[category];
      return noun ? pluralize(length, noun) : `${length} ${getStateLabel(category)}`;
    })
    .join('; ');
}

/** Returns the kind under which a problem is counted, or a plain noun if the kind would mislead. */
function categorize({ kind, severity }: ProblemView): ProblemView['kind'] | 'note' | 'problem' {
  if (severity === 'INFO' && kind !== 'PENDING') return 'note';
  // The kind DEGRADED collects unrelated problems, so the word "degraded" would tell the reader nothing.
  return kind === 'DEGRADED' ? 'problem' : kind;
}

const marks = { ERROR: styled('red', '✗'), WARNING: styled('yellow', '!'), INFO: styled('yellow', '–') };

/** Formats a problem as a title, a summary and its remedies, best first. */
function describeProblem(
  problem: ProblemView,
  { verbose, offersAcknowledgement }: ProblemFormat = {},
): Block[] {
  const { key, severity, summary, message, remedies, warnsAt, acknowledged } = problem;
  // Only a person can tell that a snippet has been copied.
  const needsDecision = severity !== 'INFO' || Boolean(warnsAt) || problem.code === 'SNIPPET_NOT_CHECKED';
  const details = `Details: ${message}`;
  // This message has a line per host. In any other, a line break would come from outside text.
  const lines = problem.code === 'TLS_UNTRUSTED' ? details.split('\n') : [details];
  return [
    createNote(marks[acknowledged ? 'INFO' : severity], formatTitle(problem)),
    createNote(' ', summary),
    ...(problem.proxmoxError ? [createNote(' ', `Proxmox: ${problem.proxmoxError}`)] : []),
    ...(verbose && message !== summary ? lines.map((line) => createNote(' ', line)) : []),
    ...remedies.flatMap(({ label, caution, steps }, index) => [
      createNote('  →', index === 0 ? label : `Or: ${label}`),
      ...(caution === null ? [] : [createNote('   ', `Caution: ${caution}`)]),
      { commands: steps, indent: '    ' },
    ]),
    ...(offersAcknowledgement && needsDecision ? [describeAcknowledgement(key, acknowledged)] : []),
  ];
}

function formatTitle({ kind, title, templateName, failedNode, nodes, acknowledged }: ProblemView): string {
  // The nodes of orphans are those on which nothing is missing.
  const location = kind === 'ORPHANED' ? templateName : (failedNode ?? nodes.join(', '));
  return `${title}${location ? ` (${location})` : ''}${acknowledged ? ', acknowledged' : ''}`;
}

/** Offers the command that acknowledges a problem, or that withdraws its acknowledgement. */
function describeAcknowledgement(key: string, isAcknowledged: boolean): Block {
  const [purpose, command] = isAcknowledged
    ? ['To reopen it', 'unacknowledge']
    : ['To leave it as it is', 'acknowledge'];
  return createNote(' ', `${purpose}: template-hub problem ${command} ${quoteShell(key)}`);
}
