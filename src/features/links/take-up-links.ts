import { describeError } from '../../lib/hub-error.ts';
import { isProxmoxError } from '../../proxmox/failures/proxmox-error.ts';
import type { ClusterObservation } from '../../inventory/observe/observation.ts';
import type { Pass, TakenUp } from '../replication/order.ts';
import type { Store } from '../../store/store.ts';
import { discard, draftLinkOrders } from './draft-orders.ts';
import { findLooseClones, type LooseClone } from './find-clones.ts';
import type { Link } from './link.ts';
import type { LinkTools } from './links-options.ts';
import { markCopies } from './mark-copies.ts';
import { readLinks } from './read-links.ts';
import { getClient } from './survey/read-end.ts';
import { surveyLink } from './survey/survey-link.ts';
import { endsTurn, findTurn, noteTurn } from './turn.ts';

/** What a pass over a cluster does for the links that lead away from it. */
export async function takeUpLinks(tools: LinkTools, pass: Pass): Promise<TakenUp> {
  const { observation, client, store, signal, random } = pass;
  const links = (await readLinks(tools)).filter(({ from }) => from === pass.clusterId);
  const names = await readNames(store, observation);
  await releaseClones(store, pass.clusterId);
  const clones = await findLooseClones({ client, store, observation, names, signal });
  const begun: TakenUp[] = [];
  for (const link of links) {
    const here = clones.filter(({ marker }) => marker.passage.to === link.to);
    begun.push(await takeUpLink(tools, link, { pass, here, names }));
  }
  const known = new Set(links.map(({ to }) => to));
  const lost = clones.filter(
    ({ marker, config }) => !known.has(marker.passage.to) && config.lock === undefined,
  );
  return {
    orders: [...begun.flatMap(({ orders }) => orders), ...lost.map((clone) => discard(clone, random))],
    also: async (database) => {
      for (const link of begun) await link.also?.(database);
    },
  };
}

/** Clones bear the names of their originals, of which some may be gone. */
async function readNames(
  { prisma }: Store,
  { clusterId, templates }: ClusterObservation,
): Promise<ReadonlySet<string>> {
  const rows = await prisma.template.findMany({ where: { clusterId }, select: { name: true } });
  return new Set([...templates, ...rows].map(({ name }) => name));
}

/** What failed steps left is found by its own mark: their rows need not keep its id. */
async function releaseClones(store: Store, clusterId: string): Promise<void> {
  await store.transaction(({ replicationStep }) =>
    replicationStep.updateMany({
      where: { clusterId, kind: 'TRANSFER', phase: { in: ['FAILED', 'CANCELLED'] }, vmid: { not: null } },
      data: { vmid: null },
    }),
  );
}

interface TakingUp {
  pass: Pass;
  here: readonly LooseClone[];
  names: ReadonlySet<string>;
}

/** A target that fails now has its turn in the next pass; the source's own replicas do not wait for it. */
async function takeUpLink(tools: LinkTools, link: Link, { pass, here, names }: TakingUp): Promise<TakenUp> {
  const { observation, request, signal, random, store } = pass;
  try {
    const { plan, target } = await surveyLink(tools, link, { observation, request, signal });
    report(tools, plan.lines, link);
    await markCopies(store, plan);
    const client = getClient(tools, link.to);
    const came = await findLooseClones({ client, store, observation: target, names, signal });
    const there = came.filter(({ marker }) => marker.kind === 'arrival' && marker.passage.from === link.from);
    const turn = request === undefined ? await findTurn(tools, link) : undefined;
    const begins = plan.held === undefined && (request !== undefined || turn !== undefined);
    // What has arrived is finished at any time.
    if (!begins)
      return { orders: draftLinkOrders({ link, plan: { lines: [], steps: [] }, here: [], there, random }) };
    const orders = draftLinkOrders({ link, plan, here, there, random });
    const now = tools.clock.now();
    if (turn === undefined || !endsTurn(turn, plan, now)) return { orders };
    return { orders, also: (database) => noteTurn(database, link, now) };
  } catch (error) {
    if (!isProxmoxError(error)) throw error;
    const { from, to } = link;
    tools.logger.warn(
      { from, to, code: error.code },
      `nothing is sent over the link now: ${describeError(error)}`,
    );
    return { orders: [] };
  }
}

function report(
  { logger }: LinkTools,
  lines: readonly { reason?: { code: string } }[],
  { from, to }: Link,
): void {
  const reasons: Record<string, number> = {};
  for (const { reason } of lines) if (reason) reasons[reason.code] = (reasons[reason.code] ?? 0) + 1;
  logger.info({ from, to, reasons }, 'Link planned');
}
