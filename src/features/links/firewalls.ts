/** Reads the firewalls that `plan/firewall.ts` compares. */
import { digestFirewall } from '../../inventory/inheritance/values.ts';
import type { ClusterObservation } from '../../inventory/observation.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { readPrivileges } from '../../proxmox/endpoints/access.ts';
import { listFirewallRefs, listSecurityGroups } from '../../proxmox/endpoints/datacenter-firewall.ts';
import { getGuestFirewall } from '../../proxmox/endpoints/guest-firewall.ts';
import { ignoreProxmoxError } from '../../proxmox/errors.ts';
import type { GuestAddress } from '../../proxmox/guests/address.ts';
import { getClient, type LinkContext } from './context.ts';
import {
  checkFirewall,
  listOutsideObjects,
  type DatacenterFirewall,
  type FirewallObject,
  type FirewallReason,
} from './plan/firewall.ts';
import type { LinkPlan, LinkPlanInput } from './plan/types.ts';

const emptyDigest = digestFirewall({ options: {}, rules: [], aliases: [], ipsets: [] });

/**
 * Returns a function that checks a guest's firewall against the cluster of `target`, whose own firewall is read at most
 * once. The function throws a `ProxmoxError` only if the guest's firewall cannot be read.
 */
export function createFirewallCheck(target: ProxmoxClient, signal: AbortSignal | undefined) {
  let datacenter: Promise<DatacenterFirewall> | undefined;
  return async (client: ProxmoxClient, guest: GuestAddress): Promise<FirewallReason | undefined> => {
    const needed = listOutsideObjects(await getGuestFirewall(client, guest, { signal }));
    if (needed.length === 0) return undefined;
    datacenter ??= readDatacenterFirewall(target, signal);
    return checkFirewall(needed, await datacenter, target.clusterId);
  };
}

/** Checks the originals that a draft plan transfers, and the existing copies. Skips those without a firewall. */
export async function checkPlanFirewalls(
  context: LinkContext,
  { input, draft, signal }: { input: LinkPlanInput; draft: LinkPlan; signal: AbortSignal | undefined },
): Promise<NonNullable<LinkPlanInput['firewalls']>> {
  const check = createFirewallCheck(getClient(context, input.link.to), signal);
  const checkAll = async ({ clusterId, templates }: ClusterObservation, vmids: Set<number | undefined>) => {
    const reasons = new Map<number, FirewallReason>();
    const unread = new Set<number>();
    for (const { kind, node, vmid, details } of templates) {
      if (!vmids.has(vmid) || details?.inheritance?.values['firewall'] === emptyDigest) continue;
      const checking = check(getClient(context, clusterId), { kind, node, vmid });
      const result = await ignoreProxmoxError(checking.then((reason) => ({ reason })));
      if (!result) unread.add(vmid);
      else if (result.reason) reasons.set(vmid, result.reason);
    }
    return { reasons, unread };
  };
  const originalVmids = new Set(draft.steps.map(({ sourceVmid }) => sourceVmid));
  const copyVmids = new Set(draft.lines.map(({ vmid, replacesVmid }) => replacesVmid ?? vmid));
  const originals = await checkAll(input.source.observation, originalVmids);
  const copies = await checkAll(input.target.observation, copyVmids);
  return { originals: originals.reasons, copies: copies.reasons, unreadCopies: copies.unread };
}

async function readDatacenterFirewall(
  client: ProxmoxClient,
  signal?: AbortSignal,
): Promise<DatacenterFirewall> {
  const [groups, refs, privileges] = await Promise.all([
    ignoreProxmoxError(listSecurityGroups(client, { signal })),
    ignoreProxmoxError(listFirewallRefs(client, { signal })),
    ignoreProxmoxError(readPrivileges(client, ['/sdn/zones'], signal)),
  ]);
  signal?.throwIfAborted();
  return {
    objects: [
      ...(groups ?? []).map((name): FirewallObject => ({ type: 'group', name })),
      ...(refs ?? []).flatMap(({ type, scope = 'dc', name }): FirewallObject[] =>
        type === 'ipset' || type === 'alias' ? [{ type, scope, name }] : [],
      ),
    ],
    unreadTypes: [...(groups ? [] : (['group'] as const)), ...(refs ? [] : (['ipset', 'alias'] as const))],
    showsSdn: privileges?.has('SDN.Audit') ?? false,
  };
}
