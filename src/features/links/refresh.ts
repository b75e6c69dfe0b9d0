import type { ClusterObservation } from '../../inventory/observation.ts';
import { unlessScanSuperseded } from '../../inventory/record/recorder.ts';
import { describeError } from '../../lib/hub-error.ts';
import { isProxmoxError } from '../../proxmox/errors.ts';
import { savePlanBlockers } from '../placements/index.ts';
import { observeLinkedCluster, type LinkContext } from './context.ts';
import type { Link } from './link.ts';
import { loadLinkPlan } from './plan-loader.ts';
import { isOutage, listLinkFindings } from './plan/findings.ts';
import { readLinks } from './repository.ts';

export interface Scan {
  observation: ClusterObservation;
  signal?: AbortSignal;
}

/**
 * Plans the links from and to a scanned cluster again if they have a stored blocker, without starting any work. If
 * either cluster cannot be read, the blockers stay as they are.
 */
export async function refreshLinkBlockers(context: LinkContext, scan: Scan): Promise<void> {
  const { clusterId } = scan.observation;
  if (!context.links.some(({ from, to }) => from === clusterId || to === clusterId)) return;
  for (const link of await readLinks(context)) {
    const { from, to } = link;
    if (from !== clusterId && to !== clusterId) continue;
    try {
      await context.refreshes.get(`${from} ${to}`)?.run(() => refreshLink(context, link, scan), scan.signal);
    } catch (error) {
      if (!isProxmoxError(error)) throw error;
      const message = `Failed to plan the link after a scan: ${describeError(error)}`;
      context.logger.warn({ from, to, code: error.code }, message);
    }
  }
}

async function refreshLink(context: LinkContext, link: Link, { observation, signal }: Scan): Promise<void> {
  const { store } = context;
  const { from, to } = link;
  if ((await store.prisma.planBlocker.count({ where: { clusterId: from, linkTo: to } })) === 0) return;
  const isSource = observation.clusterId === from;
  const source = isSource ? observation : await observeLinkedCluster(context, from, signal);
  const target = isSource ? undefined : observation;
  const { plan } = await loadLinkPlan(context, link, { observation: source, target, signal });
  if (plan.blocker && isOutage(plan.blocker)) return;
  await unlessScanSuperseded(store, source, ({ transaction }) =>
    transaction((database) =>
      savePlanBlockers(database, from, listLinkFindings(plan, link, false), ({ linkTo }) => linkTo === to),
    ),
  );
}
