import type { ClusterObservation } from '../../../inventory/observe/observation.ts';
import type { World } from '../../replication/plan/world.ts';
import type { LinkPlanInput, LinkReason } from './link-plan.ts';

/** One broken transfer is chance; with so many the next one would most likely leave one more. */
const mostLeftovers = 2;

/** Why nothing at all is sent over a link. What is not known of the target is never taken for missing there. Pure. */
export function findHold(input: LinkPlanInput, there: World): LinkReason | undefined {
  const { source, target, link, leftovers = [] } = input;
  const closed = findClosed(source.observation) ?? findClosed(target.observation);
  if (closed) return closed;
  if (link.paused) return { code: 'PAUSED', message: `The link to cluster ${link.to} is paused` };
  if (target.paused) {
    const message = `Replication of cluster ${link.to} is paused: nothing is sent there; let it go on with: hub replicate resume ${link.to}`;
    return { code: 'PAUSED', message };
  }
  const known = new Set(target.rows.map(({ vmid }) => vmid));
  const unread = target.observation.templates.find(
    ({ vmid, details }) => details === undefined && !known.has(vmid),
  );
  const dark = there.nodes.find(({ state, listed }) => state === 'ONLINE' && !listed);
  if (unread ?? dark) {
    const what = unread ? `template ${unread.vmid} on ${unread.node}` : `node ${dark?.name}`;
    const message = `What is in cluster ${link.to} is not known for certain (${what} cannot be read), so nothing is sent there`;
    return { code: 'TARGET_NOT_LISTED', message };
  }
  if (leftovers.length >= mostLeftovers) {
    const message = `Transfers to cluster ${link.to} break off, and each leaves something that only root can remove: nothing is sent there until that is done. ${leftovers.join(' ')}`;
    return { code: 'LEFTOVERS', message };
  }
  const open = target.entries.filter(({ node }) => node !== undefined);
  if (open.length > 0) return undefined;
  const [first] = target.entries;
  const why = first?.fault ?? 'there is none';
  return { code: 'NO_ENTRY', message: `The link's token finds no way into cluster ${link.to}: ${why}` };
}

function findClosed({
  clusterId,
  reachable,
  fault,
  blind,
  quorate,
}: ClusterObservation): LinkReason | undefined {
  if (!reachable) {
    const message = fault?.message ?? 'it does not answer';
    return { code: 'CLUSTER_UNREACHABLE', message: `Cluster ${clusterId} cannot be reached: ${message}` };
  }
  if (blind) return { code: 'NO_GUESTS_VISIBLE', message: `Cluster ${clusterId}: ${blind.message}` };
  if (quorate !== false) return undefined;
  return { code: 'NO_QUORUM', message: `Cluster ${clusterId} has no quorum and refuses every change` };
}
