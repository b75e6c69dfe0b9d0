/** Loads the rows and tasks for the rules about moved disks, and applies them to a scan or to a single guest. */
import type { ProxmoxClient } from '../../proxmox/client.ts';
import type { GuestConfig } from '../../proxmox/endpoints/guest-config.ts';
import { ignoreProxmoxError } from '../../proxmox/errors.ts';
import type { GuestAddress } from '../../proxmox/guests/address.ts';
import { withoutUnusedDiskRemovals } from '../../proxmox/tasks/unused-disks.ts';
import type { Store } from '../../store/store.ts';
import { fingerprintGeneration } from '../lineage/generation.ts';
import type { ClusterObservation, ObservedTemplate } from '../observation.ts';
import { toTemplateDetails } from '../scan/guests.ts';
import { readTasks } from '../scan/tasks.ts';
import {
  findDiskChange,
  hasRecordedVolumes,
  isSinceLastRead,
  judgeDiskChange,
  moveColumns,
  type FoundTemplate,
  type MoveRow,
  type MoveVerdict,
} from './rules.ts';

export interface MoveContext {
  readonly store: Pick<Store, 'prisma'>;
  readonly client: ProxmoxClient;
  readonly signal?: AbortSignal;
}

/** A preview has no client, and leaves each change pending. */
export type ScanMoveContext = Pick<MoveContext, 'store'> & Partial<MoveContext>;

/**
 * Gives each moved copy its recorded generation, and sets `details.moves` if its row still has the old volumes. A copy
 * that cannot be judged yet counts as not read, so that its row stays as it is.
 */
export async function followMoves(
  context: ScanMoveContext,
  observation: ClusterObservation,
): Promise<ClusterObservation> {
  const rows = await context.store.prisma.template.findMany({
    where: { clusterId: observation.clusterId, state: { not: 'MISSING' } },
    select: moveColumns,
  });
  const byVmid = new Map(rows.map((row) => [row.vmid, row]));
  const templates = await Promise.all(
    observation.templates.map((template) => followTemplate(context, template, byVmid.get(template.vmid))),
  );
  return { ...observation, templates };
}

async function followTemplate(
  context: ScanMoveContext,
  template: ObservedTemplate,
  row: MoveRow | undefined,
): Promise<ObservedTemplate> {
  const { node, details, isRead } = template;
  if (!details || !row?.generation) return template;
  const verdict = await readVerdict(isRead ? context : {}, { node, details }, row);
  const kept = { ...details, generation: row.generation };
  if (verdict?.state === 'MOVED') return { ...template, details: { ...kept, moves: verdict.moves } };
  if (verdict?.state === 'PENDING') return { ...template, details: kept, isRead: false };
  const wasRenumbered = details.generation !== row.generation && hasRecordedVolumes(details, row);
  return wasRenumbered ? { ...template, details: kept } : template;
}

/** Returns undefined, without a request, unless the disks have changed in a way that moves could explain. */
async function readVerdict(
  { client, signal }: Partial<MoveContext>,
  found: FoundTemplate,
  row: MoveRow,
): Promise<MoveVerdict | undefined> {
  const change = findDiskChange(found, row);
  if (!change) return undefined;
  if (!client) return { state: 'PENDING' };
  const listTasks = (node: string) => readTasks({ client, signal }, node, { vmid: row.vmid });
  const tasks = await listTasks(found.node);
  // Tasks stay behind when a guest migrates. Its former node may be gone permanently, so nothing waits for that node.
  const earlier = row.node === null || row.node === found.node ? [] : await listTasks(row.node);
  const recent = tasks?.concat(earlier ?? []).filter((task) => isSinceLastRead(task, change));
  const evidence =
    recent && (await ignoreProxmoxError(withoutUnusedDiskRemovals(client, recent, { signal })));
  signal?.throwIfAborted();
  return judgeDiskChange(change, evidence);
}

/** A guest that was read outside a scan. */
export interface LiveGuest {
  readonly address: GuestAddress;
  readonly config: GuestConfig;
}

/**
 * Compares a guest with a stored generation. A moved copy matches, whether or not a scan has seen the move. Returns
 * undefined if that cannot be judged yet.
 */
export async function hasGeneration(
  context: MoveContext,
  guest: LiveGuest,
  generation: string,
): Promise<boolean | undefined> {
  const { address, config } = guest;
  if (fingerprintGeneration(address.kind, config, generation) === generation) return true;
  const row = await context.store.prisma.template.findFirst({
    where: { clusterId: context.client.clusterId, vmid: address.vmid, generation, state: { not: 'MISSING' } },
    select: moveColumns,
  });
  if (!row || !config.template) return false;
  return matchesRow(guest, row) || wasMovedSinceScan(context, guest, row);
}

/** Returns whether a copy was moved after its row was written, or undefined if that cannot be judged yet. */
export async function wasMovedSinceScan(
  context: Omit<MoveContext, 'store'>,
  guest: LiveGuest,
  row: MoveRow,
): Promise<boolean | undefined> {
  const verdict = await readVerdict(context, toFoundTemplate(guest), row);
  return verdict?.state === 'PENDING' ? undefined : verdict?.state === 'MOVED';
}

/** Works like `fingerprintGeneration`, but a copy that was or is being moved keeps the generation of its row. */
export async function readGeneration(
  client: ProxmoxClient,
  guest: LiveGuest,
  row: MoveRow | null,
): Promise<string> {
  if (
    row?.generation &&
    (matchesRow(guest, row) || (await wasMovedSinceScan({ client }, guest, row)) !== false)
  )
    return row.generation;
  return fingerprintGeneration(guest.address.kind, guest.config);
}

/** Returns whether a guest has the generation of its row, allowing for the moves that a scan has accepted. */
export function matchesRow(guest: LiveGuest, row: MoveRow): boolean {
  if (fingerprintGeneration(guest.address.kind, guest.config, row.generation) === row.generation) return true;
  return hasRecordedVolumes(toFoundTemplate(guest).details, row);
}

function toFoundTemplate({ address, config }: LiveGuest): FoundTemplate {
  return { node: address.node, details: toTemplateDetails(config, { ...address, readAt: 0 }) };
}
