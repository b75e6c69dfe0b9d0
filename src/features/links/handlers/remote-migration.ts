import type { Reason } from '../../../domain/reason.ts';
import {
  addLeftoverVolumes,
  awaitTask,
  awaitUnlock,
  beginDeletion,
  classifyOwnership,
  computeBytesAfterClone,
  describeHidden,
  describeLineage,
  describeTaskFailure,
  getOwnGuestLookup,
  failWithoutEffect,
  findUnattachedVolumes,
  findOwnGuest,
  findRunningTasks,
  formatCloneState,
  inspectAfterBackup,
  isRetryableTask,
  isSuccess,
  listTargetStorages,
  PoolWatch,
  readCloneState,
  requireVmid,
  tunnelTaskTypes,
  type PresentGuest,
} from '../../../guests/index.ts';
import { markDescription, unknownGeneration } from '../../../inventory/lineage/marker.ts';
import { signMarker } from '../../../inventory/proof/signature.ts';
import { StepFailure, type StepContext, type StepRow } from '../../../jobs/index.ts';
import type { NodeEndpoint } from '../../../lib/endpoint.ts';
import { updateGuestConfig } from '../../../proxmox/endpoints/guest-config.ts';
import { findTunnelTask, migrateToCluster } from '../../../proxmox/endpoints/guest-tasks.ts';
import { getTaskLog } from '../../../proxmox/endpoints/tasks.ts';
import { isVmidRefusal, probeVmid } from '../../../proxmox/endpoints/vmids.ts';
import { isProxyTimeout, isRemoteUnreachable } from '../../../proxmox/error-classification.ts';
import { isProxmoxError } from '../../../proxmox/errors.ts';
import { parseProperties } from '../../../proxmox/guests/host-requirements.ts';
import type { TaskResult } from '../../../proxmox/tasks/polling.ts';
import type { Link } from '../link.ts';
import { allocateTargetVmid, inspectTransferTarget, type TransferTarget } from './transfer-target.ts';

const migrationTaskTypes = ['qmigrate', 'vzmigrate'];

/**
 * Maximum number of failed migrations per step. The limit is low because each failure can leave behind a
 * locked guest that only root can remove.
 */
const maxFailedMigrations = 2;

/**
 * Maximum number of requests per step that time out without starting a migration. That happens if a firewall drops the
 * packets, and each such request stalls the source node's API for up to 30 s (observed on Proxmox VE 9.2).
 */
const maxTimeouts = 2;

export interface TransferRoute {
  link: Link;
  /** Returns the endpoint of a target node and, if it is pinned, the fingerprint of its certificate. */
  findEndpoint(node: string): Promise<NodeEndpoint & { fingerprint?: string }>;
}

/**
 * Runs the MIGRATING phase, which migrates the clone to the target cluster. A guest that has arrived there is
 * never transferred again, even if the migration task reported a failure.
 */
export async function migrateToTarget(
  context: StepContext,
  step: StepRow,
  { target, route }: { target: TransferTarget; route: TransferRoute },
): Promise<StepRow> {
  const watch = new PoolWatch(context, step, target.context.client);
  const result = step.upid === null ? undefined : await awaitTask(context, step, step.upid, watch.poll);
  if (result === undefined) {
    const running = await adoptTask(context, step);
    if (running !== undefined) return running;
  }
  const { inspection, ownership } = await inspectTransferTarget(target);
  if (ownership === 'OURS' && inspection.state === 'present') {
    const checked = await watch.confirm(step, inspection);
    return completeMigration(context, await recordStaleVolumes(context, checked, { target, inspection }));
  }
  if (ownership === 'HIDDEN') throw new StepFailure('retry', describeHidden(target.vmid));
  if (ownership === 'LOCKED') {
    await watch.poll();
    await awaitUnlock(target.context, target.step, {
      types: tunnelTaskTypes,
      nodes: [target.node],
      vmid: target.vmid,
    });
    return step;
  }
  const guest = await findOwnGuest(context, step, migrationTaskTypes);
  if (guest === undefined) return step;
  if (inspection.state === 'present' || result?.failure?.code === 'VMID_FORBIDDEN')
    return reassignTargetVmid(context, step, { target, guest, result });
  if (result !== undefined) failMigration(result, target.vmid, route.link);
  // If the target enforces unique VMIDs, an earlier attempt has used this one up.
  if ((await probeVmid(target.context.client, target.vmid, context.signal)) === 'forbidden')
    return reassignTargetVmid(context, step, { target, guest, result });
  return startMigration(context, step, { guest, target, route });
}

/** Fails the phase. A permission error in the migration task comes from the target, not from the source node. */
function failMigration(result: TaskResult, vmid: number, { to }: Link): never {
  if (result.failure?.code !== 'FORBIDDEN')
    failWithoutEffect(result, { missing: `guest ${vmid} was not found in target cluster ${to}` });
  const failure = describeTaskFailure(result);
  const message = `Cluster ${to} denied a request made with the link's token. ${failure.message}`;
  // The link's token is not the account of either cluster.
  throw new StepFailure('give-up', { ...failure, message, cause: undefined });
}

/** Resumes tracking a migration whose task ID (UPID) was not saved, because of a crash or a lost response. */
async function adoptTask(context: StepContext, step: StepRow): Promise<StepRow | undefined> {
  const { client, signal, journal } = context;
  const vmid = requireVmid(step);
  const searches = migrationTaskTypes.map((type) =>
    findRunningTasks(client, { node: step.targetNode, type, vmid, signal }),
  );
  const [running] = (await Promise.all(searches)).flat();
  if (running === undefined) return undefined;
  const { upid } = running;
  const parameters = formatCloneState({ ...readCloneState(step), timeouts: undefined });
  return recordTunnelTask(context, await journal.writeStep(step, { upid, parameters }), upid);
}

/**
 * Completes the phase once the copy has arrived, removing the source clone if an interrupted migration left
 * it behind.
 */
async function completeMigration(context: StepContext, step: StepRow): Promise<StepRow> {
  const inspection = await inspectAfterBackup(context, getOwnGuestLookup(step));
  const hasSourceClone = ['OURS', 'LOCKED'].includes(classifyOwnership(inspection, step));
  // A locked clone cannot be removed. The next run reports it with instructions.
  if (hasSourceClone && inspection.state === 'present' && inspection.config.lock === undefined)
    return beginDeletion(context, step, { guest: inspection, stop: false, halfMade: true });
  const done = { vmid: null, upid: null, attempts: 0, bytesDone: step.bytesTotal };
  return context.journal.writeStep(step, { ...done, phase: 'CONVERTING' });
}

/**
 * Assigns a new target VMID and updates the clone's lineage marker. This is needed if another guest has taken
 * the planned VMID, if the target forbids it, or if a failed transfer left a locked guest there.
 */
async function reassignTargetVmid(
  context: StepContext,
  step: StepRow,
  { target, guest, result }: { target: TransferTarget; guest: PresentGuest; result: TaskResult | undefined },
): Promise<StepRow> {
  const failure = result !== undefined && !isSuccess(result) ? describeTaskFailure(result) : undefined;
  if (failure && !isVmidRefusal(failure.code)) {
    const isLast = step.attempts + 1 >= maxFailedMigrations || (result && !isRetryableTask(result));
    if (isLast) throw new StepFailure('give-up', failure);
  }
  const remoteVmid = await allocateTargetVmid(context, target);
  const moved = await context.journal.writeStep(step, { remoteVmid, upid: null, remoteUpid: null });
  await writeTargetMarker(context, moved, guest);
  if (failure === undefined) return moved;
  throw new StepFailure('retry', failure);
}

/** Writes a lineage marker with the target VMID to the clone's description. */
async function writeTargetMarker(
  { client, store, lease, signal }: StepContext,
  step: StepRow,
  { address, config }: PresentGuest,
): Promise<void> {
  const marker = describeLineage(step, step.sourceGeneration ?? unknownGeneration);
  const description = markDescription(config.description, signMarker(store.vault, step.clusterId, marker));
  lease.assertHeld();
  await updateGuestConfig(client, address, { set: { description }, digest: config.digest, signal });
}

async function startMigration(
  context: StepContext,
  step: StepRow,
  { guest, target, route }: { guest: PresentGuest; target: TransferTarget; route: TransferRoute },
): Promise<StepRow> {
  const { client, journal, lease, signal } = context;
  const { recipe, timeouts = 0 } = readCloneState(step);
  const { crossing: mapping } = recipe;
  if (mapping === undefined) {
    const message = `Step ${step.id} has no storage mapping for cluster ${route.link.to}.`;
    throw new StepFailure('give-up', { code: 'INTERNAL', message });
  }
  // A crash may have occurred between updating the step and updating the marker.
  if (guest.marker?.vmid !== target.vmid) await writeTargetMarker(context, step, guest);
  const { host, port, fingerprint } = await route.findEndpoint(target.node);
  const unreachable = (evidence: string) => describeUnreachable(guest, `${host}:${port}`, evidence);
  if (timeouts >= maxTimeouts)
    throw new StepFailure(
      'give-up',
      unreachable(`${timeouts} requests timed out without starting a migration`),
    );
  const { token, bandwidthLimit: bwlimit } = route.link;
  const endpoint = { host, port, token: token.reveal(), fingerprint };
  const { storage, bridge } = mapping;
  const storages = listTargetStorages(guest.config, storage);
  const watched = await new PoolWatch(context, step, target.context.client).begin(step, {
    node: target.node,
    storages,
    bandwidthLimit: bwlimit,
  });
  lease.assertHeld();
  // An interrupted attempt leaves a locked guest with the clone's `uid` in the target, which must not block this one.
  const allowNewUid = parseProperties(guest.config.options['meta'] ?? '', '').has('uid');
  const migration = { endpoint, vmid: target.vmid, storage, bridge, bwlimit, allowNewUid, signal };
  const upid = await migrateToCluster(client, guest.address, migration).catch(async (error: unknown) => {
    if (!isProxmoxError(error)) throw error;
    if (isRemoteUnreachable(error)) throw new StepFailure('retry', unreachable(error.message), error);
    // The request may have started a task all the same, which the next attempt looks for first.
    if (isProxyTimeout(error)) {
      const parameters = formatCloneState({ ...readCloneState(watched), timeouts: timeouts + 1 });
      await journal.writeStep(step, { parameters });
    }
    throw error;
  });
  const started = await journal.writeStep(step, {
    upid,
    remoteUpid: null,
    bytesDone: computeBytesAfterClone(step),
  });
  return recordTunnelTask(context, started, upid);
}

function describeUnreachable({ address: { node } }: PresentGuest, address: string, evidence: string): Reason {
  const message = `Source node ${node} cannot reach ${address}; check the firewall and the link's "endpoints". ${evidence}`;
  return { code: 'ENDPOINT_UNREACHABLE', message, cause: { type: 'endpoint', node, address } };
}

const maxLogPolls = 5;

/** Tries to read the UPID of the target cluster's tunnel task from the migration log and save it. */
async function recordTunnelTask(context: StepContext, step: StepRow, upid: string): Promise<StepRow> {
  const { client, clock, signal, settings, journal } = context;
  for (let polls = 0; polls < maxLogPolls; polls += 1) {
    try {
      const lines = await getTaskLog(client, upid, { start: 0, limit: 5, signal });
      const remoteUpid = findTunnelTask(lines);
      if (remoteUpid !== undefined) return await journal.writeStep(step, { remoteUpid });
      if (lines.some((line) => line.startsWith('TASK '))) return step;
    } catch (error) {
      if (!isProxmoxError(error)) throw error;
    }
    await clock.sleep(settings.guestPollMs / 4, signal);
  }
  return step;
}

/**
 * Records volumes that an earlier failed transfer left under the target VMID. A failed container transfer
 * leaves its volumes behind (`found stale volume copy`), and the next attempt allocates new ones.
 */
export async function recordStaleVolumes(
  { journal }: StepContext,
  step: StepRow,
  { target, inspection }: { target: TransferTarget; inspection: PresentGuest },
): Promise<StepRow> {
  const stale = await findUnattachedVolumes(target.context, inspection);
  if (stale.length === 0) return step;
  return journal.writeStep(step, {
    parameters: formatCloneState(addLeftoverVolumes(readCloneState(step), stale)),
  });
}
