import {
  addVolumeAdvice,
  awaitTask,
  awaitUnlock,
  beginDeletion,
  classifyOwnership,
  countCloned,
  describeHidden,
  describeLineage,
  describeTaskFailure,
  failWithoutEffect,
  findLeftoverVolumes,
  findOwnGuest,
  findRunningTasks,
  formatCloneState,
  inspectVmid,
  isRetryableTask,
  isSuccess,
  readCloneState,
  requireVmid,
  type GuestInspection,
  type PresentGuest,
} from '../../../guests/index.ts';
import { markDescription, unknownGeneration } from '../../../inventory/lineage/marker.ts';
import { StepFailure, type StepContext, type StepRow } from '../../../jobs/index.ts';
import { updateGuestConfig } from '../../../proxmox/endpoints/guest-config.ts';
import { findTunnelTask, migrateToCluster } from '../../../proxmox/endpoints/guest-tasks.ts';
import { getTaskLog } from '../../../proxmox/endpoints/tasks.ts';
import { isProxmoxError } from '../../../proxmox/errors.ts';
import type { TaskResult } from '../../../proxmox/tasks/polling.ts';
import type { LinkEndpoint, Link } from '../link.ts';
import { allocateTargetVmid, inspectTransferTarget, type TransferTarget } from './transfer-target.ts';

const migrationTaskTypes = ['qmigrate', 'vzmigrate'];
const tunnelTaskTypes = ['qmtunnel', 'vzmtunnel', 'vztunnel'];

/** Broken transfers of one step: each may leave something at the target that only an administrator can remove. */
const maxFailedMigrations = 2;

/** What a transfer goes over. */
export interface TransferRoute {
  link: Link;
  /** Where the node that it goes to is entered. */
  findEntry(node: string): Promise<LinkEndpoint>;
}

/**
 * MIGRATING: sends the clone to the other cluster, unless it is there. What is there decides, not how the task ended: what
 * has arrived is never sent again.
 */
export async function migrateToTarget(
  context: StepContext,
  step: StepRow,
  { there, crossing }: { there: TransferTarget; crossing: TransferRoute },
): Promise<StepRow> {
  const result = step.upid === null ? undefined : await awaitTask(context, step, step.upid);
  if (result === undefined) {
    const running = await adoptTask(context, step);
    if (running !== undefined) return running;
  }
  const { sight, judgement } = await inspectTransferTarget(there);
  if (judgement === 'OURS')
    return completeMigration(context, await recordStaleVolumes(context, step, { there, sight }));
  if (judgement === 'HIDDEN') throw new StepFailure('retry', describeHidden(there.vmid));
  if (judgement === 'LOCKED') {
    await awaitUnlock(there.context, there.step, {
      types: tunnelTaskTypes,
      nodes: [there.node],
      vmid: there.vmid,
    });
    return step;
  }
  const guest = await findOwnGuest(context, step, migrationTaskTypes);
  if (guest === undefined) return step;
  if (sight.state === 'present') return reassignTargetVmid(context, step, { there, guest, result });
  if (result !== undefined)
    failWithoutEffect(result, { missing: `guest ${there.vmid} is not in cluster ${crossing.link.to}` });
  return startMigration(context, step, { guest, there, crossing });
}

/** A transfer that an earlier process began, whose task nobody wrote down. */
async function adoptTask(context: StepContext, step: StepRow): Promise<StepRow | undefined> {
  const { client, signal, journal } = context;
  const vmid = requireVmid(step);
  const searches = migrationTaskTypes.map((type) =>
    findRunningTasks(client, { node: step.targetNode, type, vmid, signal }),
  );
  const [running] = (await Promise.all(searches)).flat();
  return (
    running && recordTunnelTask(context, await journal.writeStep(step, { upid: running.upid }), running.upid)
  );
}

/** The copy is there. Its clone is gone, unless the transfer was broken off between the two. */
async function completeMigration(context: StepContext, step: StepRow): Promise<StepRow> {
  const sight = await inspectVmid(context.client, requireVmid(step), context.signal);
  const isLeft = classifyOwnership(sight, step) === 'OURS' || classifyOwnership(sight, step) === 'LOCKED';
  // One that is locked stays locked: the next pass finds it, and says what to do.
  if (isLeft && sight.state === 'present' && sight.config.lock === undefined)
    return beginDeletion(context, step, { guest: sight, stop: false, halfMade: true });
  const done = { vmid: null, upid: null, attempts: 0, bytesDone: step.bytesTotal };
  return context.journal.writeStep(step, { ...done, phase: 'CONVERTING' });
}

/**
 * Another guest has the id, or what a broken transfer left has it and only an administrator can take it away: the copy
 * gets another one, and its marker says so before it goes.
 */
async function reassignTargetVmid(
  context: StepContext,
  step: StepRow,
  { there, guest, result }: { there: TransferTarget; guest: PresentGuest; result: TaskResult | undefined },
): Promise<StepRow> {
  const broken = result !== undefined && !isSuccess(result) ? describeTaskFailure(result) : undefined;
  if (broken && broken.code !== 'VMID_TAKEN') {
    const isLast = step.attempts + 1 >= maxFailedMigrations || (result && !isRetryableTask(result));
    if (isLast) throw new StepFailure('give-up', broken);
  }
  const remoteVmid = await allocateTargetVmid(context, there);
  const moved = await context.journal.writeStep(step, { remoteVmid, upid: null, remoteUpid: null });
  await writeTargetMarker(context, moved, guest);
  if (broken === undefined) return moved;
  throw new StepFailure('retry', broken);
}

/** Writes into the clone's notes which guest it will be at the target. */
async function writeTargetMarker(
  { client, lease, signal }: StepContext,
  step: StepRow,
  { address, config }: PresentGuest,
): Promise<void> {
  const marker = describeLineage(step, step.sourceGeneration ?? unknownGeneration);
  const description = markDescription(config.description, marker);
  lease.assertHeld();
  await updateGuestConfig(client, address, { set: { description }, digest: config.digest, signal });
}

interface MigrationInput {
  guest: PresentGuest;
  there: TransferTarget;
  crossing: TransferRoute;
}

async function startMigration(
  context: StepContext,
  step: StepRow,
  sending: MigrationInput,
): Promise<StepRow> {
  const { guest, there, crossing } = sending;
  const { client, journal, lease, signal } = context;
  const { crossing: names } = readCloneState(step).recipe;
  if (names === undefined) {
    const message = `Step ${step.id} does not say what its storages are called in cluster ${crossing.link.to}.`;
    throw new StepFailure('give-up', { code: 'INTERNAL', message });
  }
  // The process may have died between the row and the notes.
  if (guest.marker?.vmid !== there.vmid) await writeTargetMarker(context, step, guest);
  const { host, port } = await crossing.findEntry(there.node);
  const { token, fingerprint, bandwidthLimit: bwlimit } = crossing.link;
  const endpoint = { host, port, token: token.reveal(), fingerprint };
  lease.assertHeld();
  const { storage, bridge } = names;
  const migration = { endpoint, vmid: there.vmid, storage, bridge, bwlimit, signal };
  const upid = await migrateToCluster(client, guest.address, migration);
  const begun = await journal.writeStep(step, { upid, remoteUpid: null, bytesDone: countCloned(step) });
  return recordTunnelTask(context, begun, upid);
}

/** Looks at a log that has just begun. */
const maxLogPolls = 5;

/** Writes down the task at the other end, which the first line of this one's log names. It is a help, no need. */
async function recordTunnelTask(context: StepContext, step: StepRow, upid: string): Promise<StepRow> {
  const { client, clock, signal, settings, journal } = context;
  for (let looks = 0; looks < maxLogPolls; looks += 1) {
    try {
      const { lines } = await getTaskLog(client, upid, { start: 0, limit: 5, signal });
      const remoteUpid = findTunnelTask(lines);
      if (remoteUpid !== undefined) return await journal.writeStep(step, { remoteUpid });
      if (lines.some((line) => line.startsWith('TASK '))) return step;
    } catch (error) {
      if (!isProxmoxError(error)) throw error;
    }
    await clock.sleep(settings.lookMs / 4, signal);
  }
  return step;
}

/**
 * Says in the step which volumes an earlier, broken transfer left under the copy's id at the target. A container's stay
 * there when its transfer breaks off (`found stale volume copy`), and the next one makes new ones beside them.
 */
export async function recordStaleVolumes(
  { journal }: StepContext,
  step: StepRow,
  { there, sight }: { there: TransferTarget; sight: GuestInspection },
): Promise<StepRow> {
  if (sight.state !== 'present') return step;
  const stale = await findLeftoverVolumes(there.context, sight);
  if (stale.length === 0) return step;
  return journal.writeStep(step, {
    parameters: formatCloneState(addVolumeAdvice(readCloneState(step), stale)),
  });
}
