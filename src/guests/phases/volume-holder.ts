/**
 * Deletes the partial volumes that a stopped migration leaves on the target node. The guest itself stays on the source
 * node, so deleting the guest does not delete them, and deleting a volume directly needs the far-reaching privilege
 * `Datastore.Allocate`.
 *
 * Once the rollback has deleted the guest, it therefore creates a "holder" on the target node: a VM with the same VMID
 * that has nothing but those volumes. Deleting the holder then deletes the volumes. Proxmox lets a VM refer to the
 * volumes of its own VMID without further privileges, and a failed creation deletes only the volumes that it allocated.
 *
 * Only "proven" volumes are deleted: those that the step's own task is known to have created (see `wasCreatedBy`).
 *
 * @see `check_volume_access` in pve-storage, and `create_vm` and `destroy_vm` in qemu-server
 */
import { toIncompleteName } from '../../inventory/lineage/incomplete-name.ts';
import { markDescription, unknownGeneration } from '../../inventory/lineage/marker.ts';
import { signMarker } from '../../inventory/proof/signature.ts';
import { describeException, isInterruption, type StepContext, type StepRow } from '../../jobs/index.ts';
import { listClusterResources } from '../../proxmox/endpoints/cluster-resources.ts';
import { createVm } from '../../proxmox/endpoints/guest-tasks.ts';
import { listStorageDefinitions } from '../../proxmox/endpoints/storages.ts';
import { listNodeTasks } from '../../proxmox/endpoints/tasks.ts';
import { ignoreProxmoxError, isProxmoxError } from '../../proxmox/errors.ts';
import { describeLineage } from '../clone-source.ts';
import type { GuestInspection } from '../inspection.ts';
import { readClassKey } from '../marked-class.ts';
import { formatCloneState, readCloneState, requireVmid, type CloneState } from '../step-state.ts';
import { cloneSourceNodes } from '../tasks.ts';
import {
  addLeftoverVolumes,
  findPartialVolumes,
  findUnreferencedVolumes,
  hasVmidBeenReused,
  markProven,
  toUnusedDisks,
  type ListedVolume,
} from '../volumes.ts';

/**
 * Adds the partial volumes that the step's task provably created to those of its earlier tasks. Call this before a retry
 * or a deletion overwrites the task's UPID in the step, because the proof needs the task's log. If the volumes or the log
 * cannot be read, as while the target node is off, records the error, and the task for the next call. A rollback that
 * ends without the proof keeps the volumes, and reports them with that error.
 */
export async function recordPartialVolumes(context: StepContext, step: StepRow): Promise<StepRow> {
  const state = readCloneState(step);
  const { partial = { volumes: [], isRequested: false }, uncheckedTasks = [] } = state;
  const isNew = step.upid !== null && uncheckedTasks.every(({ upid }) => upid !== step.upid);
  const tasks = [...uncheckedTasks, ...(isNew ? [{ upid: step.upid ?? '', endedBy: Infinity }] : [])];
  const record = (change: Partial<CloneState>) =>
    context.journal.writeStep(step, { parameters: formatCloneState({ ...state, ...change }) });
  try {
    const found: ListedVolume[] = [];
    for (const { upid, endedBy } of tasks) {
      const created = await findPartialVolumes(context, { ...step, upid });
      found.push(...created.filter(({ ctime = 0 }) => ctime <= endedBy));
    }
    if (found.length + uncheckedTasks.length === 0) return step;
    const volumes = [
      ...partial.volumes,
      ...found.map(({ node, volume, ctime }) => ({ node, volume, ctime })),
    ];
    return await record({
      partial: { volumes, isRequested: false },
      uncheckedTasks: undefined,
      proofError: undefined,
    });
  } catch (error) {
    if (!isProxmoxError(error)) throw error;
    const now = Math.ceil(context.clock.now() / 1000);
    const unchecked = tasks.map(({ upid, endedBy }) => ({ upid, endedBy: Math.min(endedBy, now) }));
    return record({ partial, uncheckedTasks: unchecked, proofError: error.message });
  }
}

/**
 * Completes the proof for a step whose guest is gone, which may be days later. The volumes stop counting as proven if
 * another guest has had the VMID meanwhile, because that guest may have used them.
 */
export async function confirmPartialVolumes(context: StepContext, step: StepRow): Promise<StepRow> {
  if (readCloneState(step).partial?.isRequested !== false) return step;
  const recorded = await recordPartialVolumes(context, { ...step, upid: null });
  const state = readCloneState(recorded);
  const volumes = state.partial?.volumes ?? [];
  if (volumes.length === 0) return recorded;
  const { client, signal } = context;
  const filter = { source: 'all', vmid: requireVmid(step), signal } as const;
  const since = Math.min(...volumes.map(({ ctime = 0 }) => ctime));
  // A guest on a third node cannot have used these local volumes, so such a node need not answer.
  const involved = [step.targetNode, ...cloneSourceNodes(step)];
  const { nodes } = await listClusterResources(client, { signal });
  const lists = nodes.map(({ node }) => {
    const tasks = listNodeTasks(client, node, { ...filter, since });
    return involved.includes(node) ? tasks : ignoreProxmoxError(tasks);
  });
  if (!hasVmidBeenReused((await Promise.all(lists)).flatMap((tasks) => tasks ?? []))) return recorded;
  const proofError = `another guest may have had VMID ${step.vmid} since`;
  const parameters = formatCloneState({ ...state, partial: undefined, proofError });
  return context.journal.writeStep(recorded, { parameters });
}

/**
 * Reports a container's unreferenced volumes on storages without the content type `images`. This must happen before the
 * container is deleted, because Proxmox no longer lists them afterwards (`list_volumes` in pve-storage). A holder
 * cannot delete them, because a VM cannot use such a storage.
 */
export async function reportContainerVolumes(context: StepContext, step: StepRow): Promise<StepRow> {
  const found =
    step.guestKind === 'LXC' ? await ignoreProxmoxError(findUnreferencedVolumes(context, step)) : [];
  if (!found?.length) return step;
  const storages = await listStorageDefinitions(context.client, { signal: context.signal });
  const imageStorages = storages
    .filter(({ content }) => content.includes('images'))
    .map(({ storage }) => storage);
  const state = readCloneState(step);
  const left = markProven(found, state.partial?.volumes).filter(
    ({ storage }) => !imageStorages.includes(storage),
  );
  return context.journal.writeStep(step, { parameters: formatCloneState(addLeftoverVolumes(state, left)) });
}

/**
 * Asks Proxmox to create the holder VM for those of the recorded volumes that have not been replaced since. The step's
 * VMID must be free. Once the request has succeeded or failed, it is not repeated, and the rollback reports any volumes
 * that remain.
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
  const [firstVolume] = volumes;
  if (firstVolume === undefined) return undefined;
  // With an unknown generation, the holder cannot pass for a copy even if the database is lost.
  const lineage = describeLineage(step, unknownGeneration, await readClassKey(store.prisma, step));
  const marker = signMarker(store.vault, step.clusterId, lineage);
  const set = {
    name: toIncompleteName(step.name, requireVmid(step)),
    description: markDescription('Template Hub is deleting the volumes of an interrupted copy.', marker),
    pool: state.recipe.pool,
    ...toUnusedDisks(volumes),
  };
  // Clear the UPID of the guest's destroy task first. Otherwise, a step that resumes after a crash would find that UPID
  // and the holder, and conclude that the guest had survived its deletion.
  const idle = await journal.writeStep(step, { upid: null });
  const { upid, error } = await createVm(client, firstVolume, { set, signal }).then(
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

/**
 * Returns whether a guest is the step's holder VM and is unlocked. The marker is not enough, because anyone can copy
 * it. Every disk of the guest must also be one of the recorded volumes, attached as an unused disk.
 */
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
