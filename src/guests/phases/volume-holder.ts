/**
 * A stopped migration leaves partial volumes on the target node, while its guest stays on the source node. Once the
 * rollback has deleted that guest, it creates a holder on the target: a VM with the same VMID and nothing but those
 * volumes, which it then deletes too. Proxmox lets a VM refer to the volumes of its own VMID without further
 * privileges, and a failed creation deletes only the volumes that it allocated.
 *
 * @see `check_volume_access` in pve-storage, and `create_vm` and `destroy_vm` in qemu-server
 */
import { toIncompleteName } from '../../inventory/lineage/incomplete-name.ts';
import { markDescription, unknownGeneration } from '../../inventory/lineage/marker.ts';
import { signMarker } from '../../inventory/proof/signature.ts';
import { describeException, isInterruption, type StepContext, type StepRow } from '../../jobs/index.ts';
import { createVm } from '../../proxmox/endpoints/guest-tasks.ts';
import { listStorageDefinitions } from '../../proxmox/endpoints/storages.ts';
import { ignoreProxmoxError, isProxmoxError } from '../../proxmox/errors.ts';
import { describeLineage } from '../clone-source.ts';
import type { GuestInspection } from '../inspection.ts';
import { readClassKey } from '../marked-class.ts';
import { formatCloneState, readCloneState, requireVmid, type CloneState } from '../step-state.ts';
import {
  addLeftVolumes,
  findPartialVolumes,
  findUnreferencedVolumes,
  markProven,
  toUnusedDisks,
} from '../volumes.ts';

/**
 * Records the proven volumes before the step's guest is deleted, because the deletion replaces the step's UPID. If the
 * proof cannot be read, records that error instead: the rollback then keeps the volumes, and reports them with it.
 */
export async function recordPartialVolumes(context: StepContext, step: StepRow): Promise<StepRow> {
  const record = (change: Partial<CloneState>) =>
    context.journal.writeStep(step, { parameters: formatCloneState({ ...readCloneState(step), ...change }) });
  try {
    const found = await findPartialVolumes(context, step);
    const volumes = found.map(({ node, volume, ctime }) => ({ node, volume, ctime }));
    return volumes.length === 0 ? step : await record({ partial: { volumes, isRequested: false } });
  } catch (error) {
    if (!isProxmoxError(error)) throw error;
    return record({ proofError: error.message });
  }
}

/**
 * Reports a container's unused volumes on storages without the content type `images`. Once the container is deleted,
 * Proxmox no longer lists them, and no VM can hold them.
 */
export async function reportContainerVolumes(context: StepContext, step: StepRow): Promise<StepRow> {
  const found =
    step.guestKind === 'LXC' ? await ignoreProxmoxError(findUnreferencedVolumes(context, step)) : [];
  if (!found?.length) return step;
  const storages = await listStorageDefinitions(context.client, { signal: context.signal });
  const listing = storages.filter(({ content }) => content.includes('images')).map(({ storage }) => storage);
  const state = readCloneState(step);
  const left = markProven(found, state.partial?.volumes).filter(({ storage }) => !listing.includes(storage));
  return context.journal.writeStep(step, { parameters: formatCloneState(addLeftVolumes(state, left)) });
}

/**
 * Requests the holder of the recorded volumes that are unchanged. The step's VMID must be free. The request is not
 * repeated once it has ended, however it ends. The rollback then reports the volumes that remain.
 *
 * @returns Undefined if there is nothing to request.
 */
export async function requestHolder(context: StepContext, step: StepRow): Promise<StepRow | undefined> {
  const { client, journal, store, signal } = context;
  const state = readCloneState(step);
  const { partial } = state;
  if (partial === undefined || partial.isRequested) return undefined;
  const found = await findUnreferencedVolumes(context, step);
  const volumes = markProven(found, partial.volumes).filter(({ isProven }) => isProven);
  const [place] = volumes;
  if (place === undefined) return undefined;
  // With an unknown generation, the holder cannot pass for a copy even if the database is lost.
  const lineage = describeLineage(step, unknownGeneration, await readClassKey(store.prisma, step));
  const marker = signMarker(store.vault, step.clusterId, lineage);
  const set = {
    name: toIncompleteName(step.name, requireVmid(step)),
    description: markDescription('Template Hub is deleting the volumes of an interrupted copy.', marker),
    pool: state.recipe.pool,
    ...toUnusedDisks(volumes),
  };
  // After a crash, the holder must not look like a guest that survived the last task.
  const idle = await journal.writeStep(step, { upid: null });
  const { upid, error } = await createVm(client, place, { set, signal }).then(
    (started) => ({ upid: started, error: undefined }),
    (cause: unknown) => ({ upid: null, error: describeRefusal(context, cause) }),
  );
  const parameters = formatCloneState({ ...state, partial: { ...partial, isRequested: true, error } });
  return journal.writeStep(idle, { upid, parameters });
}

function describeRefusal({ logger, signal }: StepContext, error: unknown): string {
  if (isInterruption(error, signal)) throw error;
  logger.warn({ err: error }, 'Failed to create the guest that deletes the volumes of an interrupted copy');
  return describeException(error).message;
}

/** Returns whether a guest is the step's unlocked holder. Anyone can copy a marker, so it must have no other disk. */
export function isHolder(inspection: GuestInspection, step: Pick<StepRow, 'token' | 'parameters'>): boolean {
  if (inspection.state !== 'present' || inspection.marker?.token !== step.token) return false;
  const { address, config } = inspection;
  const proven = readCloneState(step).partial?.volumes.filter(({ node }) => node === address.node) ?? [];
  return (
    config.lock === undefined &&
    config.disks.length > 0 &&
    config.disks.every((disk) => disk.unused && proven.some(({ volume }) => volume === disk.volume))
  );
}
