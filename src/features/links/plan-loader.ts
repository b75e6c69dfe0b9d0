import { readCloneState, readFailureCode, readReservedVmids } from '../../guests/index.ts';
import { readClusterFacts } from '../../inventory/cluster-facts.ts';
import { listOnlineNodes, type ClusterObservation } from '../../inventory/observation.ts';
import { unlessScanSuperseded } from '../../inventory/record/recorder.ts';
import { finalPhases } from '../../jobs/index.ts';
import { describeError } from '../../lib/hub-error.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { getPermissions, type Permissions } from '../../proxmox/endpoints/access.ts';
import { getClusterStatus, getNextId } from '../../proxmox/endpoints/cluster.ts';
import { isProxmoxError } from '../../proxmox/errors.ts';
import { readRetired, type PlanRequest } from '../replication/index.ts';
import {
  confirmLinkedCluster,
  getClient,
  loadLinkSide,
  observeLinkedCluster,
  type LinkContext,
} from './context.ts';
import { mapName, type Link, type LinkEndpoint } from './link.ts';
import { planLink } from './plan/planner.ts';
import { toNetworkPath } from './plan/privileges.ts';
import type { EndpointFacts, LinkPlan, LinkPlanInput, RejectedTransfer } from './plan/types.ts';
import { recordStaleLocks } from './stale-locks.ts';

export interface LinkPlanOptions {
  /** The source as it was seen just now. */
  observation: ClusterObservation;
  request?: PlanRequest;
  signal?: AbortSignal;
}

/** What there is at both ends of a link, and what is to be done about it. */
export interface LinkPlanResult {
  target: ClusterObservation;
  plan: LinkPlan;
  input: LinkPlanInput;
}

/**
 * Looks at both ends and plans. A plan that has something to send is made again by what the target's nodes say: with a
 * lost database nothing else would tell that a copy is there already.
 */
export async function loadLinkPlan(
  tools: LinkContext,
  link: Link,
  survey: LinkPlanOptions,
): Promise<LinkPlanResult> {
  const target = await observeLinkedCluster(tools, link.to, survey.signal);
  const input = await loadPlanInput(tools, { link, target, survey });
  const plan = planLink(input);
  if (plan.steps.length === 0) return { target, plan, input };
  const confirmed = await confirmLinkedCluster(tools, target, survey.signal);
  const again = { ...input, target: { ...input.target, observation: confirmed } };
  return { target: confirmed, plan: planLink(again), input: again };
}

interface PlanInputQuery {
  link: Link;
  target: ClusterObservation;
  survey: LinkPlanOptions;
}

async function loadPlanInput(
  tools: LinkContext,
  { link, target, survey }: PlanInputQuery,
): Promise<LinkPlanInput> {
  const { observation, request, signal } = survey;
  const { prisma } = tools.store;
  const names = listNames(observation, link);
  await unlessScanSuperseded(tools.store, target, (store) =>
    recordStaleLocks(
      { store, client: getClient(tools, link.to), observation: target, signal },
      new Date(tools.clock.now()),
    ),
  );
  const cluster = await prisma.cluster.findUnique({ where: { id: link.to }, select: { paused: true } });
  const leftovers = await prisma.looseGuest.findMany({ where: { clusterId: link.to, role: 'TRANSFER' } });
  const [source, end, entries, bridges, firstVmid, claimed, running, rejections, retired] = await Promise.all(
    [
      loadLinkSide(tools, observation),
      loadLinkSide(tools, target),
      probeEndpoints(tools, { link, paths: listPaths(names), signal }),
      readBridges(tools, { link, target, survey }),
      readFirstVmid(tools, link, signal),
      readReservedVmids(prisma, link.to),
      readRunning(tools, link),
      readRejectedTransfers(tools, link),
      readRetired(prisma, link.from),
    ],
  );
  return {
    link,
    source: { ...source, isRoot: getClient(tools, link.from).isRoot },
    target: { ...end, entries, bridges, firstVmid, claimed, paused: cluster?.paused },
    leftovers: leftovers.flatMap(({ reason }) => reason ?? []),
    running,
    rejections,
    retired,
    request,
  };
}

/** What the source's templates have, by its names at the target. */
function listNames({ templates }: ClusterObservation, link: Link): { storages: string[]; bridges: string[] } {
  const details = templates.flatMap((template) => template.details ?? []);
  const storages = details.flatMap(({ disks }) => disks.flatMap(({ storage }) => storage ?? []));
  const bridges = details.flatMap(({ needs }) => needs.cards.map(({ bridge }) => bridge));
  return {
    storages: [...new Set(storages.map((name) => mapName(link.storage, name)))],
    bridges: [...new Set(bridges.map((name) => mapName(link.bridge, name)))],
  };
}

function listPaths({ storages, bridges }: { storages: string[]; bridges: string[] }): string[] {
  return ['/', '/vms', ...storages.map((name) => `/storage/${name}`), ...bridges.map(toNetworkPath)];
}

async function readBridges(
  tools: LinkContext,
  { link, target, survey }: PlanInputQuery,
): Promise<LinkPlanInput['target']['bridges']> {
  const guests = survey.observation.templates.flatMap(({ details }) =>
    details ? [{ needs: { cards: details.needs.cards, devices: [], files: [] }, disks: [] }] : [],
  );
  const nodes = listOnlineNodes(target);
  const client = getClient(tools, link.to);
  const facts = await readClusterFacts({ client, guests, nodes, storages: [], signal: survey.signal });
  return facts.bridges;
}

/** Without an answer the lowest id that there can be: whether it is free is asked again before it is used. */
async function readFirstVmid(tools: LinkContext, { to }: Link, signal?: AbortSignal): Promise<number> {
  try {
    return await getNextId(getClient(tools, to), { signal });
  } catch (error) {
    if (isProxmoxError(error)) return 100;
    throw error;
  }
}

async function readRunning({ store }: LinkContext, { from, to }: Link): Promise<ReadonlySet<number>> {
  const steps = await store.prisma.replicationStep.findMany({
    where: { clusterId: from, remoteClusterId: to, phase: { notIn: [...finalPhases] } },
    select: { sourceVmid: true },
  });
  return new Set(steps.map(({ sourceVmid }) => sourceVmid));
}

/** The last transfer of each original, where it was refused in a way that a repeat does not change. */
async function readRejectedTransfers(
  { store }: LinkContext,
  { from, to }: Link,
): Promise<RejectedTransfer[]> {
  const steps = await store.prisma.replicationStep.findMany({
    where: { clusterId: from, remoteClusterId: to, phase: { in: ['DONE', 'FAILED'] } },
    orderBy: { id: 'asc' },
  });
  const last = new Map(steps.map((step) => [step.sourceVmid, step]));
  return [...last.values()].flatMap((step) => {
    const { sourceVmid, runId, errorMessage, refusedAt, phase } = step;
    const basis = readCloneState(step).recipe.crossing?.basis;
    // Whether there is room by now the storages say themselves.
    const isOver = phase !== 'FAILED' || readFailureCode(step) === 'STORAGE_FULL';
    if (isOver || refusedAt === null || basis === undefined) return [];
    return [{ sourceVmid, runId, message: errorMessage ?? 'Proxmox refused it', basis }];
  });
}

interface ProbeOptions {
  link: Link;
  /** Paths that the token needs rights on. */
  paths: readonly string[];
  signal?: AbortSignal;
}

/** Knocks at each entry of a link with its own token: who answers there, and what may it do? */
export function probeEndpoints(tools: LinkContext, asking: ProbeOptions): Promise<EndpointFacts[]> {
  return Promise.all(asking.link.entries.map((entry) => probeEndpoint(tools, entry, asking)));
}

async function probeEndpoint(
  tools: LinkContext,
  entry: LinkEndpoint,
  { link, paths, signal }: ProbeOptions,
): Promise<EndpointFacts> {
  const client = tools.connect(link, entry);
  try {
    const permissions = await readPermissions(client, paths, signal);
    const { members } = await getClusterStatus(client, { signal });
    const node = members.find(({ local }) => local)?.name;
    const fault = node === undefined ? `${entry.host} does not say which node it is` : undefined;
    return { entry, node, permissions, fault };
  } catch (error) {
    signal?.throwIfAborted();
    if (isProxmoxError(error)) return { entry, fault: describeError(error) };
    throw error;
  } finally {
    client.close();
  }
}

/** Each path is asked for by itself: a list of all names only those that somebody gave rights on. */
async function readPermissions(
  client: ProxmoxClient,
  paths: readonly string[],
  signal?: AbortSignal,
): Promise<Permissions> {
  const answers = await Promise.all(
    paths.map(async (path) => {
      const held = await getPermissions(client, { path, signal });
      return [path, held[path] ?? {}] as const;
    }),
  );
  return Object.fromEntries(answers);
}
