/** Shows what the aliases of a family serve, and waits until a channel's version is served everywhere. */
import { sleepUnlessAborted } from '../../../lib/clock.ts';
import { toSingleLine } from '../../../telemetry/printable.ts';
import type { ApiClient } from '../../api/client.ts';
import { graphql, type ResultOf } from '../../api/graphql.ts';
import { CommandFailed } from '../../errors.ts';
import { createNote, styled } from '../../output/text.ts';
import type { Block } from '../../output/writer.ts';
import {
  followReplication,
  toWaitingClient,
  requestRuns,
  type WatchInvocation,
} from '../replication/run-watcher.ts';

export const aliasFields = graphql(`
  fragment AliasFields on FamilyChannel {
    name
    version
    alias
    aliasPlacements {
      clusterId
      node
      name
      vmid
      version
      status
      reason
    }
  }
`);

type Channel = ResultOf<typeof aliasFields>;

/** A node that does not serve a channel's version. */
interface Delay extends Pick<Channel['aliasPlacements'][number], 'clusterId' | 'node' | 'status'> {
  readonly text: string;
}

/** Formats the name to clone, if any template has it, and the nodes on which it is behind. */
export function describeAlias(channel: Channel): Block[] {
  const { name, alias, aliasPlacements } = channel;
  if (alias === null) return [];
  return [
    aliasPlacements.some(({ vmid }) => vmid !== null)
      ? `Name to clone for ${name}: ${alias}`
      : `No template has the alias of ${name} (${alias}).`,
    ...describeDelays(listAliasDelays(channel)).map((text) => createNote(styled('yellow', '!'), text)),
  ];
}

/** Warns of the aliases that end with a family or, if `channel` is given, with that channel. */
export async function describeLostAliases(api: ApiClient, name: string, channel?: string): Promise<Block[]> {
  const document = graphql(
    'query ($name: String!) { family(name: $name) { channels { name alias aliasPlacements { clusterId } } } }',
  );
  const { family } = await api.request(document, { name });
  return (family?.channels ?? [])
    .filter((item) => item.aliasPlacements.length > 0 && item.name === (channel ?? item.name))
    .map(({ alias, aliasPlacements }) => {
      const clusters = [...new Set(aliasPlacements.map(({ clusterId }) => clusterId))].join(', ');
      return createNote(
        styled('yellow', '!'),
        `This deletes the name ${alias} in ${clusters}. Tools that clone it there will fail.`,
      );
    });
}

function listAliasDelays({ version: wanted, aliasPlacements }: Channel): Delay[] {
  return aliasPlacements.flatMap((placement) => {
    const { name, vmid, version, status, reason } = placement;
    if (status === 'CURRENT') return [];
    const served = version === null || version === wanted ? 'an earlier copy' : version;
    const state = vmid === null ? `${name} is not available` : `${name} is still ${served}`;
    return { ...placement, text: `${state}. ${reason}.` };
  });
}

/** Returns one sentence for all nodes of a cluster to which the same applies. */
function describeDelays(delays: readonly Delay[]): string[] {
  return [...Map.groupBy(delays, ({ clusterId, text }) => `in ${clusterId}, ${text}`)].map(([text, group]) =>
    toSingleLine(`On ${group.map(({ node }) => node).join(', ')} ${text}`),
  );
}

const channelsDocument = graphql(
  `
    query ($family: String!) {
      family(name: $family) {
        channels {
          ...AliasFields
        }
      }
    }
  `,
  [aliasFields],
);

interface Target {
  readonly family: string;
  readonly channel: string;
}

/** @throws {CommandFailed} `CHANNEL_NOT_FOUND` */
export async function fetchChannel(api: ApiClient, target: Target): Promise<Channel> {
  const { family } = await api.request(channelsDocument, { family: target.family });
  const channel = family?.channels.find(({ name }) => name === target.channel);
  if (channel) return channel;
  throw new CommandFailed('CHANNEL_NOT_FOUND', `Channel ${target.family}@${target.channel} was removed.`);
}

const placementsDocument = graphql(`
  query ($family: String!) {
    family(name: $family) {
      versions {
        name
        originals {
          clusterId
          cluster {
            nodes {
              name
              state
            }
          }
          placements {
            node
            required
            cloneable
            reason
          }
        }
      }
    }
  }
`);

/** Lists the online nodes that are behind: those of the alias or, without one, those that lack a required copy. */
async function fetchDelays(api: ApiClient, target: Target): Promise<Delay[]> {
  const channel = await fetchChannel(api, target);
  if (channel.alias !== null) return listAliasDelays(channel).filter(({ status }) => status !== 'OFFLINE');
  const { family } = await api.request(placementsDocument, { family: target.family });
  const originals = family?.versions.find(({ name }) => name === channel.version)?.originals ?? [];
  return originals.flatMap(({ clusterId, cluster, placements }) =>
    placements
      .filter(({ required, cloneable }) => required && !cloneable)
      .filter(({ node }) => cluster?.nodes.some(({ name, state }) => name === node && state === 'ONLINE'))
      .map(({ node, reason }) => {
        const text = `version ${channel.version} is not available. ${reason ?? 'The copy is pending.'}`;
        return { clusterId: clusterId ?? '', node, status: 'PENDING', text };
      }),
  );
}

const listingDocument = graphql(`
  query ($family: String!, $channel: String!) {
    listingDelays(family: $family, channel: $channel) {
      clusterId
      node
      reason
    }
  }
`);

/** Lists the nodes on which tools do not see a rename or a moved tag yet. */
async function fetchListingDelays(api: ApiClient, { family, channel }: Target): Promise<Delay[]> {
  const { listingDelays } = await api.request(listingDocument, { family, channel });
  return (listingDelays ?? []).map(({ reason, ...place }) => ({
    ...place,
    status: 'RENAMING',
    text: `${reason}.`,
  }));
}

/**
 * Renaming takes a request per template, and Proxmox lists the result about 10 s later. A rename that takes longer
 * has failed or is paused, and is retried much later.
 */
const maxRenameMs = 60_000;
const pollIntervalMs = 1000;

/**
 * Waits until every online node serves the version that a channel points to, and Proxmox lists it that way.
 * Requests a run, regardless of the policy's schedule, in each cluster that lacks a copy. The run also checks
 * again whatever blocked that copy.
 *
 * @throws {CommandFailed} `VERSION_NOT_SERVED`, which names the nodes and reasons, `TIMEOUT` or `INTERRUPTED`.
 */
export async function waitForChannel(api: ApiClient, target: Target, invocation: WatchInvocation) {
  const { clock } = invocation.context;
  const deadline = clock.now() + (invocation.options.timeout ?? Infinity);
  const waiting = toWaitingClient(api, { context: invocation.context, deadline });
  const lacking = (await fetchDelays(waiting, target)).filter(({ status }) => status !== 'RENAMING');
  const clusterIds = [...new Set(lacking.map(({ clusterId }) => clusterId))];
  const runs = await Promise.all(clusterIds.map((clusterId) => requestRuns(api, { clusterId })));
  if (runs.length > 0) await followReplication(api, runs.flat(), invocation);
  const fetchAll = async () => {
    const delays = await fetchDelays(waiting, target);
    return delays.length > 0 ? delays : fetchListingDelays(waiting, target);
  };
  await waitForRenames(fetchAll, target, { ...invocation.context, deadline });
}

/**
 * Waits until Proxmox lists the alias and the tag of a channel on the right templates in some clusters. Does not
 * wait for missing copies.
 *
 * @param context - `deadline` is in epoch milliseconds, or Infinity.
 * @throws {CommandFailed} Like `waitForChannel`.
 */
export function waitForListing(
  api: ApiClient,
  { clusterIds, ...target }: Target & { readonly clusterIds: readonly string[] },
  context: WaitContext,
): Promise<void> {
  const waiting = toWaitingClient(api, { context, deadline: context.deadline });
  const fetchOwn = async () =>
    (await fetchListingDelays(waiting, target)).filter(({ clusterId }) => clusterIds.includes(clusterId));
  return waitForRenames(fetchOwn, target, context);
}

type WaitContext = WatchInvocation['context'] & { readonly deadline: number };

async function waitForRenames(
  fetchCurrent: () => Promise<Delay[]>,
  target: Target,
  { clock, signal, deadline }: WaitContext,
): Promise<void> {
  const end = Math.min(deadline, clock.now() + maxRenameMs);
  let delays = await fetchCurrent();
  while (delays.some(({ status }) => status === 'RENAMING') && clock.now() < end) {
    await sleepUnlessAborted(clock, pollIntervalMs, signal);
    if (signal.aborted) throw new CommandFailed('INTERRUPTED', 'Stopped waiting. The channel was moved.');
    delays = await fetchCurrent();
  }
  if (delays.length === 0) return;
  const lines = [
    `${target.family}@${target.channel} was moved, but not every node can clone it.`,
    ...describeDelays(delays),
    'See: template-hub status',
  ];
  throw new CommandFailed(clock.now() < deadline ? 'VERSION_NOT_SERVED' : 'TIMEOUT', lines.join('\n'));
}
