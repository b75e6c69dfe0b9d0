/**
 * A template gives up a name only after its successors have that name in Proxmox. The database does not show that,
 * because a scan records a converted copy under its regular name while Proxmox may still show its temporary one.
 */
import { publishLeftoverName } from '../../guests/index.ts';
import { getProxmoxName } from '../../inventory/assigned-name.ts';
import { toIncompleteName } from '../../inventory/lineage/incomplete-name.ts';
import { fromRowKind } from '../../inventory/template-rows.ts';
import type { Clock } from '../../lib/clock.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import type { GuestAddress } from '../../proxmox/guests/address.ts';
import type { Store } from '../../store/store.ts';
import { createAliasAvoider, toProxmoxName } from '../placements/index.ts';
import type { SyncPlan, SyncState } from './drift.ts';

interface HandoverContext {
  readonly client: ProxmoxClient;
  readonly store: Store;
  readonly clock: Clock;
  readonly signal: AbortSignal;
}

/**
 * Checks that the successors of a template have the name that it is about to give up, and renames those that no step
 * is going to rename. An urgent rename waits for nothing.
 *
 * @returns The successor that the template must wait for, if any. `isRefused` if the account may not rename it.
 * @throws {ProxmoxError} If a successor cannot be read or is locked, for example.
 */
export async function handOverName(
  context: HandoverContext,
  { guest: { row }, name }: SyncPlan,
): Promise<{ vmid: number; isRefused: boolean } | undefined> {
  if (name.isUrgent || toProxmoxName(name) === getProxmoxName(row)) return undefined;
  const assignName = createAliasAvoider(context, context.client.clusterId);
  for (const address of await listSuccessors(context, row)) {
    const obstacle = await publishLeftoverName({ ...context, assignName }, address);
    if (obstacle) return { vmid: address.vmid, isRefused: obstacle === 'refused' };
  }
  return undefined;
}

/**
 * Lists the current copies that are recorded with a template's name, on its node or on shared storage. Those with an
 * assigned name, such as an alias, need no check, because that is recorded only once Proxmox has it.
 */
async function listSuccessors(
  { store: { prisma }, client: { clusterId } }: HandoverContext,
  row: SyncState['row'],
): Promise<GuestAddress[]> {
  const online = await prisma.node.findMany({
    where: { clusterId, state: 'ONLINE' },
    select: { name: true },
  });
  const copies = await prisma.template.findMany({
    where: {
      clusterId,
      id: { not: row.id },
      state: 'PRESENT',
      sourceVmid: { not: null },
      assignedName: null,
      OR: [{ node: row.node }, { onSharedStorage: true, node: { in: online.map(({ name }) => name) } }],
    },
    select: { vmid: true, node: true, kind: true, name: true },
  });
  // A temporary name may be truncated, and so is the regular name that a scan derives from it.
  return copies
    .filter(({ name, vmid }) => toIncompleteName(name, vmid) === toIncompleteName(getProxmoxName(row), vmid))
    .flatMap(({ vmid, node, kind }) => (node === null ? [] : { vmid, node, kind: fromRowKind(kind) }));
}
