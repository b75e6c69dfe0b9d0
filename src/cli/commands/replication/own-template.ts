/** Decides when a command that repairs one template ends, and whether it has succeeded. */
import { sleepUnlessAborted } from '../../../lib/clock.ts';
import { toSingleLine } from '../../../telemetry/printable.ts';
import type { ApiClient } from '../../api/client.ts';
import { graphql } from '../../api/graphql.ts';
import { writeError } from '../../output/writer.ts';
import type { RunDetails, RunView } from './run-view.ts';
import {
  assertRunsSucceeded,
  followReplication,
  printRuns,
  toWaitingClient,
  type WatchInvocation,
} from './run-watcher.ts';

const progressDocument = graphql(`
  query ($clusterId: String!, $vmid: Int!) {
    servers {
      clusters {
        clusterId
      }
    }
    template(clusterId: $clusterId, vmid: $vmid) {
      placements {
        node
        nodeState
        required
        cloneable
        status
        reason
        template {
          name
        }
      }
    }
  }
`);

const replacedCopiesDocument = graphql(`
  query ($clusterId: String!, $names: [String!]!) {
    templates(
      first: 100
      where: {
        clusterId: { eq: $clusterId }
        name: { in: $names }
        state: { in: [OUTDATED, ORPHANED, PREVIOUS] }
      }
    ) {
      nodes {
        vmid
        name
        node
      }
    }
  }
`);

/** An original, or a link copy, which acts as one in its cluster. */
type OwnTemplate = Readonly<{ clusterId: string; vmid: number }>;

/** A server renames replaced copies outside its runs. That can fail, so the wait has a limit. */
const renameWait = { limitMs: 30_000, intervalMs: 500 };

/**
 * Follows a run and the replication after it, until the template is right on every node that can have it, and prints
 * the runs. The work on other templates is left to a server, and its failures are not this command's.
 *
 * @throws {CommandFailed} `RUN_NOT_SUCCEEDED`, `INTERRUPTED` or `TIMEOUT`
 */
export async function followOwnTemplate(
  api: ApiClient,
  run: RunView,
  own: OwnTemplate,
  invocation: WatchInvocation,
): Promise<void> {
  const { options, context } = invocation;
  const deadline = context.clock.now() + (options.timeout ?? Infinity);
  const runs = await followReplication(api, [run], invocation, (client, related) =>
    mayLeave(client, own, related),
  );
  const waiting = toWaitingClient(api, { context, deadline });
  // Without `--server`, this process applies the names before it exits.
  if (options.server !== undefined && runs[0]?.outcome === 'SUCCEEDED')
    await waitForNames(waiting, own, deadline, invocation);
  printRuns(runs, invocation);
  const { isKnown, lacking } = await readProgress(waiting, own);
  for (const { node, reason, status } of lacking)
    writeError(context, `Node ${node} cannot clone the template yet: ${toSingleLine(reason ?? status)}`);
  const isOwnRun = (item: RunDetails) =>
    item.databaseId === run.databaseId || listOwnSteps([item], own).some(({ phase }) => phase === 'FAILED');
  assertRunsSucceeded(isKnown && lacking.length === 0 ? runs.filter(isOwnRun) : runs);
}

async function mayLeave(api: ApiClient, own: OwnTemplate, runs: readonly RunDetails[]): Promise<boolean> {
  // A run that this process abandoned would leave incomplete guests behind.
  if (api.isExecutingRun?.()) return false;
  if (listOwnSteps(runs, own).some(({ phase }) => !['DONE', 'FAILED', 'CANCELLED'].includes(phase)))
    return false;
  const { hasServer, isKnown, lacking, namesakes } = await readProgress(api, own);
  // The worker may have taken a run during that request.
  if (!hasServer || api.isExecutingRun?.()) return false;
  return isKnown && namesakes.length === 0 && lacking.every(({ status }) => status === 'BLOCKED');
}

function listOwnSteps(runs: readonly RunDetails[], own: OwnTemplate): RunDetails['steps'] {
  return runs
    .filter(({ clusterId }) => clusterId === own.clusterId)
    .flatMap(({ steps }) => steps)
    .filter(({ sourceVmid }) => sourceVmid === own.vmid);
}

/** `deadline` is that of `--timeout`, in epoch milliseconds. */
async function waitForNames(
  api: ApiClient,
  own: OwnTemplate,
  deadline: number,
  { context }: WatchInvocation,
): Promise<void> {
  const { clock, signal } = context;
  const end = Math.min(deadline, clock.now() + renameWait.limitMs);
  let { namesakes } = await readProgress(api, own);
  while (namesakes.length > 0 && clock.now() < end && !signal.aborted) {
    await sleepUnlessAborted(clock, renameWait.intervalMs, signal);
    ({ namesakes } = await readProgress(api, own));
  }
  for (const { vmid, name, node } of namesakes)
    writeError(
      context,
      `The replaced copy ${vmid} on ${node} is still named ${name}. See: template-hub status`,
    );
}

/** Reads the online nodes that are `lacking` the template, and the replaced copies that share its name on a node. */
async function readProgress(api: ApiClient, { clusterId, vmid }: OwnTemplate) {
  const { servers, template } = await api.request(progressDocument, { clusterId, vmid });
  const wanted = (template?.placements ?? []).filter(
    ({ required, nodeState }) => required && nodeState !== 'OFFLINE',
  );
  const served = wanted.filter(({ cloneable }) => cloneable);
  const names = [...new Set(served.flatMap((place) => place.template?.name ?? []))];
  const { templates: replaced } = await api.request(replacedCopiesDocument, { clusterId, names });
  return {
    hasServer: servers.some(({ clusters }) => clusters.some((cluster) => cluster.clusterId === clusterId)),
    isKnown: wanted.length > 0,
    lacking: wanted.filter(({ cloneable }) => !cloneable),
    namesakes: replaced.nodes.filter(({ node, name }) =>
      served.some((place) => place.node === node && place.template?.name === name),
    ),
  };
}
