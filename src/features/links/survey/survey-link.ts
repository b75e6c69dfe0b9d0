import type { ClusterObservation } from '../../../inventory/observe/observation.ts';
import { readClusterFacts } from '../../../inventory/observe/read-cluster-facts.ts';
import { followScan } from '../../../inventory/record/follow-scan.ts';
import { getNextId } from '../../../proxmox/endpoints/next-id.ts';
import { isProxmoxError } from '../../../proxmox/failures/proxmox-error.ts';
import { finalPhases } from '../../replication/phases.ts';
import type { PlanRequest } from '../../replication/plan/plan.ts';
import { readRetired } from '../../replication/run/read-retired.ts';
import { readFailureCode, readMakeState } from '../../replication/step-state.ts';
import { readReservedVmids } from '../../replication/step/vmid.ts';
import { bookLeftovers } from '../book-leftovers.ts';
import { translate, type Link } from '../link.ts';
import type { LinkTools } from '../links-options.ts';
import { toNetworkPath } from '../plan/find-missing-rights.ts';
import type { LinkPlan, LinkPlanInput, RefusedTransfer } from '../plan/link-plan.ts';
import { planLink } from '../plan/plan-link.ts';
import { addRows, confirmEnd, getClient, observeEnd } from './read-end.ts';
import { readEntries } from './read-entries.ts';

export interface LinkSurvey {
  /** The source as it was seen just now. */
  observation: ClusterObservation;
  request?: PlanRequest;
  signal?: AbortSignal;
}

/** What there is at both ends of a link, and what is to be done about it. */
export interface SurveyedLink {
  target: ClusterObservation;
  plan: LinkPlan;
  input: LinkPlanInput;
}

/**
 * Looks at both ends and plans. A plan that has something to send is made again by what the target's nodes say: with a
 * lost database nothing else would tell that a copy is there already.
 */
export async function surveyLink(tools: LinkTools, link: Link, survey: LinkSurvey): Promise<SurveyedLink> {
  const target = await observeEnd(tools, link.to, survey.signal);
  const input = await gather(tools, { link, target, survey });
  const plan = planLink(input);
  if (plan.steps.length === 0) return { target, plan, input };
  const confirmed = await confirmEnd(tools, target, survey.signal);
  const again = { ...input, target: { ...input.target, observation: confirmed } };
  return { target: confirmed, plan: planLink(again), input: again };
}

interface Gathering {
  link: Link;
  target: ClusterObservation;
  survey: LinkSurvey;
}

async function gather(tools: LinkTools, { link, target, survey }: Gathering): Promise<LinkPlanInput> {
  const { observation, request, signal } = survey;
  const { prisma } = tools.store;
  const names = listNames(observation, link);
  await followScan(tools.store, target, (store) =>
    bookLeftovers({ store, client: getClient(tools, link.to), observation: target, signal }, now(tools)),
  );
  const cluster = await prisma.cluster.findUnique({ where: { id: link.to }, select: { paused: true } });
  const leftovers = await prisma.looseGuest.findMany({ where: { clusterId: link.to, role: 'TRANSFER' } });
  const [source, end, entries, bridges, firstVmid, claimed, running, refusals, retired] = await Promise.all([
    addRows(tools, observation),
    addRows(tools, target),
    readEntries(tools, { link, paths: listPaths(names), signal }),
    readBridges(tools, { link, target, survey }),
    readFirstVmid(tools, link, signal),
    readReservedVmids(prisma, link.to),
    readRunning(tools, link),
    readRefusals(tools, link),
    readRetired(prisma, link.from),
  ]);
  return {
    link,
    source: { ...source, isRoot: getClient(tools, link.from).isRoot },
    target: { ...end, entries, bridges, firstVmid, claimed, paused: cluster?.paused },
    leftovers: leftovers.flatMap(({ reason }) => reason ?? []),
    running,
    refusals,
    retired,
    request,
  };
}

function now({ clock }: LinkTools): Date {
  return new Date(clock.now());
}

/** What the source's templates have, by its names at the target. */
function listNames({ templates }: ClusterObservation, link: Link): { storages: string[]; bridges: string[] } {
  const details = templates.flatMap((template) => template.details ?? []);
  const storages = details.flatMap(({ disks }) => disks.flatMap(({ storage }) => storage ?? []));
  const bridges = details.flatMap(({ needs }) => needs.cards.map(({ bridge }) => bridge));
  return {
    storages: [...new Set(storages.map((name) => translate(link.storage, name)))],
    bridges: [...new Set(bridges.map((name) => translate(link.bridge, name)))],
  };
}

function listPaths({ storages, bridges }: { storages: string[]; bridges: string[] }): string[] {
  return ['/', '/vms', ...storages.map((name) => `/storage/${name}`), ...bridges.map(toNetworkPath)];
}

async function readBridges(
  tools: LinkTools,
  { link, target, survey }: Gathering,
): Promise<LinkPlanInput['target']['bridges']> {
  const guests = survey.observation.templates.flatMap(({ details }) =>
    details ? [{ needs: { cards: details.needs.cards, devices: [], files: [] }, disks: [] }] : [],
  );
  const nodes = target.nodes.filter(({ state }) => state === 'ONLINE').map(({ name }) => name);
  const client = getClient(tools, link.to);
  const facts = await readClusterFacts({ client, guests, nodes, storages: [], signal: survey.signal });
  return facts.bridges;
}

/** Without an answer the lowest id that there can be: whether it is free is asked again before it is used. */
async function readFirstVmid(tools: LinkTools, { to }: Link, signal?: AbortSignal): Promise<number> {
  try {
    return await getNextId(getClient(tools, to), { signal });
  } catch (error) {
    if (isProxmoxError(error)) return 100;
    throw error;
  }
}

async function readRunning({ store }: LinkTools, { from, to }: Link): Promise<ReadonlySet<number>> {
  const steps = await store.prisma.replicationStep.findMany({
    where: { clusterId: from, remoteClusterId: to, phase: { notIn: [...finalPhases] } },
    select: { sourceVmid: true },
  });
  return new Set(steps.map(({ sourceVmid }) => sourceVmid));
}

/** The last transfer of each original, where it was refused in a way that a repeat does not change. */
async function readRefusals({ store }: LinkTools, { from, to }: Link): Promise<RefusedTransfer[]> {
  const steps = await store.prisma.replicationStep.findMany({
    where: { clusterId: from, remoteClusterId: to, phase: { in: ['DONE', 'FAILED'] } },
    orderBy: { id: 'asc' },
  });
  const last = new Map(steps.map((step) => [step.sourceVmid, step]));
  return [...last.values()].flatMap((step) => {
    const { sourceVmid, runId, errorMessage, refusedAt, phase } = step;
    const basis = readMakeState(step).recipe.crossing?.basis;
    // Whether there is room by now the storages say themselves.
    const isOver = phase !== 'FAILED' || readFailureCode(step) === 'STORAGE_FULL';
    if (isOver || refusedAt === null || basis === undefined) return [];
    return [{ sourceVmid, runId, message: errorMessage ?? 'Proxmox refused it', basis }];
  });
}
