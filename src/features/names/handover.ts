/**
 * A template gives up a name, by a rename or an automatic removal, only after its successors have that name in Proxmox.
 * The database does not show that, because a scan records a converted copy under its regular name while Proxmox may
 * still show its temporary one.
 */
import { renameFinishedCopy, readRemoveOptions, requireVmid } from '../../guests/index.ts';
import { getProxmoxName } from '../../inventory/assigned-name.ts';
import { toIncompleteName } from '../../inventory/lineage/incomplete-name.ts';
import { fromRowKind, type TemplateRow } from '../../inventory/template-rows.ts';
import { StepFailure, type StepRow } from '../../jobs/index.ts';
import type { Clock } from '../../lib/clock.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import type { GuestAddress } from '../../proxmox/guests/address.ts';
import type { Store } from '../../store/store.ts';
import { createAliasAvoider, toProxmoxName } from '../placements/index.ts';
import type { SyncPlan } from './drift.ts';

interface HandoverContext {
  readonly client: ProxmoxClient;
  readonly store: Store;
  readonly clock: Clock;
  readonly signal: AbortSignal;
}

type NameHolder = Pick<TemplateRow, 'id' | 'node' | 'name' | 'assignedName'>;

/** A successor that still has its temporary name. */
interface AwaitedSuccessor {
  readonly vmid: number;
  /** Whether the account may not rename it. Otherwise, its step is going to do that. */
  readonly isRefused: boolean;
}

/**
 * Hands over the name that a rename gives up. An urgent rename waits for nothing.
 *
 * @returns The successor that the template must wait for, if any.
 * @throws {ProxmoxError} If a successor cannot be read or is locked, for example.
 */
export async function handOverBeforeRename(
  context: HandoverContext,
  { guest: { row }, name }: SyncPlan,
): Promise<AwaitedSuccessor | undefined> {
  if (name.isUrgent || toProxmoxName(name) === getProxmoxName(row)) return undefined;
  return handOverName(context, row);
}

/**
 * Hands over the name of a template that a step is about to delete. A removal that a user requested waits for nothing.
 *
 * @throws {StepFailure} `SUCCESSOR_NOT_READY` if a successor still has its temporary name.
 * @throws {ProxmoxError} If a successor cannot be read or is locked, for example.
 */
export async function handOverBeforeRemoval(context: HandoverContext, step: StepRow): Promise<void> {
  const { cause } = readRemoveOptions(step);
  if (cause === undefined || cause === 'REQUESTED') return;
  const row = await context.store.prisma.template.findFirst({
    where: { clusterId: step.clusterId, vmid: requireVmid(step), state: { not: 'MISSING' } },
  });
  const awaited = row && (await handOverName(context, row));
  if (!awaited) return;
  const message = `Template ${row.vmid} is kept until template ${awaited.vmid} has the name ${getProxmoxName(row)} in Proxmox.`;
  throw new StepFailure('retry', { code: 'SUCCESSOR_NOT_READY', message });
}

/** Checks that the successors of a template have its name, and renames those that no step is going to rename. */
async function handOverName(
  context: HandoverContext,
  row: NameHolder,
): Promise<AwaitedSuccessor | undefined> {
  const assignName = createAliasAvoider(context, context.client.clusterId);
  for (const address of await listSuccessors(context, row)) {
    const blocker = await renameFinishedCopy({ ...context, assignName }, address);
    if (blocker) return { vmid: address.vmid, isRefused: blocker === 'refused' };
  }
  return undefined;
}

/**
 * Lists the current copies that are recorded with a template's name, on its node or on shared storage. Those with an
 * assigned name, such as an alias, need no check, because that is recorded only once Proxmox has it.
 */
async function listSuccessors(
  { store: { prisma }, client: { clusterId } }: HandoverContext,
  row: NameHolder,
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
