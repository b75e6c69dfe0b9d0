/** `template-hub template resolve`, which prints only a VMID for use in scripts. */
import { Option, type Command } from 'commander';
import { parseLookupName } from '../../domain/lookup-name.ts';
import { sleepUnlessAborted } from '../../lib/clock.ts';
import type { ApiClient } from '../api/client.ts';
import { addApiOptions, withApi, type ClusterOptions } from '../api/connection.ts';
import { graphql, type ResultOf } from '../api/graphql.ts';
import { parseDurationArgument } from '../arguments.ts';
import type { CliContext } from '../context.ts';
import { CommandFailed } from '../errors.ts';
import { writeError, writeJson, writeLine } from '../output/writer.ts';
import { hasLookupResult, locateCluster } from './clusters/locate.ts';
import { toWaitingClient } from './replication/run-watcher.ts';

interface ResolveOptions extends ClusterOptions {
  readonly node?: string;
  readonly wait?: boolean;
  /** In milliseconds. */
  readonly timeout: number;
}

const defaultTimeoutMs = 15 * 60_000;
const pollIntervalMs = 2000;

const example = `
Example:
  vmid=$(template-hub template resolve noble --node pve3 --wait) &&
    qm clone "$vmid" 1234
`;

export function registerResolve(group: Command, context: CliContext): void {
  const resolve = group
    .command('resolve')
    .description('look up a family or template by name and print the VMID to clone from')
    .argument('<name>', 'template, alias, or family with an optional @channel or @version (default: @latest)')
    .option('--node <name>', 'target node for the clone')
    .option('--cluster <id>', 'target cluster for the clone')
    .option('--wait', 'wait for a rebuild, or for a copy that is planned or in progress')
    .addOption(
      new Option('--timeout <duration>', 'time limit of --wait')
        .argParser(parseDurationArgument)
        .default(defaultTimeoutMs, '15m')
        .implies({ wait: true }),
    )
    .addHelpText('after', example);
  addApiOptions(resolve).action((name: string, options: ResolveOptions) => printVmid(name, options, context));
}

async function printVmid(name: string, options: ResolveOptions, context: CliContext): Promise<void> {
  const { isPending: _isPending, ...found } = await withApi(options, context, (api) =>
    options.wait ? waitForTemplate(api, name, options, context) : lookUp(api, name, options),
  );
  if (found.vmid === null)
    throw new CommandFailed(
      found.reasonCode ?? 'TEMPLATE_NOT_FOUND',
      found.reason ?? 'No matching template found.',
    );
  const { json, node } = options;
  if (json) writeJson(context.stdout, found);
  else writeLine(context.stdout, String(found.vmid));
  if (!json && node !== undefined && found.node !== node)
    writeLine(
      context.stderr,
      `The template is on shared storage. Clone it on ${found.node} with --target ${node}.`,
    );
}

const resolveDocument = graphql(`
  query ($name: String!, $channel: String!, $node: String, $clusterId: String) {
    resolveTemplate(name: $name, channel: $channel, node: $node, clusterId: $clusterId) {
      family: requested
      version
      vmid
      node
      clusterId
      reasonCode
      reason
      isPending
    }
  }
`);

type Resolution = ResultOf<typeof resolveDocument>['resolveTemplate'];

async function lookUp(api: ApiClient, name: string, { node, cluster }: ResolveOptions): Promise<Resolution> {
  const resolve = async (clusterId?: string) =>
    (await api.request(resolveDocument, { ...parseLookupName(name), node, clusterId })).resolveTemplate;
  const direct = (node ?? cluster) === undefined ? undefined : await resolve(cluster);
  if (direct && direct.reasonCode !== 'NODE_AMBIGUOUS') return direct;
  return resolve(await locateCluster(api, [name], { cluster, has: hasLookupResult }));
}

/**
 * Repeats a lookup for as long as its template is expected to arrive.
 *
 * @throws {CommandFailed} `TIMEOUT`, `INTERRUPTED`, or `NOT_CLONEABLE` if no process would make the copy.
 */
async function waitForTemplate(
  api: ApiClient,
  name: string,
  options: ResolveOptions,
  context: CliContext,
): Promise<Resolution> {
  const { clock, signal } = context;
  const deadline = clock.now() + options.timeout;
  let found = await lookUp(api, name, options);
  if (!found.isPending) return found;
  if (options.server === undefined && !(await hasWorker(api)))
    throw new CommandFailed(
      'NOT_CLONEABLE',
      `${found.reason}\nNo server is running. Start it, or run: template-hub replicate run`,
    );
  writeError(context, `Waiting for the copy of ${name}.`);
  const waiting = toWaitingClient(api, { context, deadline });
  while (found.isPending) {
    const left = deadline - clock.now();
    if (left <= 0) throw new CommandFailed('TIMEOUT', `The time limit was reached. ${found.reason}`);
    await sleepUnlessAborted(clock, Math.min(left, pollIntervalMs), signal);
    if (signal.aborted) throw new CommandFailed('INTERRUPTED', 'Stopped waiting.');
    found = await lookUp(waiting, name, options);
  }
  return found;
}

const workersDocument = graphql(`
  {
    servers {
      startedAt
    }
    replicationRuns(status: RUNNING, first: 1) {
      totalCount
    }
  }
`);

/** The plans of a server that has stopped stay in the database. Another command may be making the copy, though. */
async function hasWorker(api: ApiClient): Promise<boolean> {
  const { servers, replicationRuns } = await api.request(workersDocument, {});
  return servers.length > 0 || replicationRuns.totalCount > 0;
}
