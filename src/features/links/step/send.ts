import { markDescription, unknownGeneration } from '../../../inventory/lineage/marker.ts';
import { findTunnelTask, migrateToCluster } from '../../../proxmox/endpoints/remote-migrate.ts';
import { updateGuestConfig } from '../../../proxmox/endpoints/guest-config.ts';
import { getTaskLog } from '../../../proxmox/endpoints/tasks.ts';
import { isProxmoxError } from '../../../proxmox/failures/proxmox-error.ts';
import type { TaskResult } from '../../../proxmox/tasks/wait-for-task.ts';
import { countCloned } from '../../replication/progress/copies.ts';
import type { StepRow } from '../../replication/rows.ts';
import { awaitTask, isSuccess } from '../../replication/step/await-task.ts';
import { awaitUnlock } from '../../replication/step/await-unlock.ts';
import type { StepContext } from '../../replication/step/context.ts';
import { beginDeletion } from '../../replication/step/delete-guest.ts';
import { StepFailure } from '../../replication/step/failure.ts';
import { findRunningTasks } from '../../replication/step/find-task.ts';
import { judge } from '../../replication/step/judge.ts';
import { describeHidden, lookAt, type PresentGuest } from '../../replication/step/look.ts';
import { findOwnGuest } from '../../replication/step/own-guest.ts';
import { describeLineage } from '../../replication/step/source.ts';
import { readMakeState } from '../../replication/step-state.ts';
import { describeTaskFailure, failWithoutEffect, mayHeal } from '../../replication/step/task-failure.ts';
import { vmidOf } from '../../replication/step/vmid-of.ts';
import type { Entry, Link } from '../link.ts';
import { pickAnother } from './begin.ts';
import { noteStale } from './note-stale.ts';
import { lookThere, type There } from './there.ts';

const types = ['qmigrate', 'vzmigrate'];
const tunnels = ['qmtunnel', 'vzmtunnel', 'vztunnel'];

/** Broken transfers of one step: each may leave something at the target that only an administrator can remove. */
const mostBroken = 2;

/** What a transfer goes over. */
export interface Crossing {
  link: Link;
  /** Where the node that it goes to is entered. */
  findEntry(node: string): Promise<Entry>;
}

/**
 * MIGRATING: sends the clone to the other cluster, unless it is there. What is there decides, not how the task ended: what
 * has arrived is never sent again.
 */
export async function send(
  context: StepContext,
  step: StepRow,
  { there, crossing }: { there: There; crossing: Crossing },
): Promise<StepRow> {
  const result = step.upid === null ? undefined : await awaitTask(context, step, step.upid);
  if (result === undefined) {
    const running = await adoptTask(context, step);
    if (running !== undefined) return running;
  }
  const { sight, judgement } = await lookThere(there);
  if (judgement === 'OURS') return arrive(context, await noteStale(context, step, { there, sight }));
  if (judgement === 'HIDDEN') throw new StepFailure('retry', describeHidden(there.vmid));
  if (judgement === 'LOCKED') {
    await awaitUnlock(there.context, there.step, { types: tunnels, nodes: [there.node], vmid: there.vmid });
    return step;
  }
  const guest = await findOwnGuest(context, step, types);
  if (guest === undefined) return step;
  if (sight.state === 'present') return readdress(context, step, { there, guest, result });
  if (result !== undefined)
    failWithoutEffect(result, { missing: `guest ${there.vmid} is not in cluster ${crossing.link.to}` });
  return call(context, step, { guest, there, crossing });
}

/** A transfer that an earlier process began, whose task nobody wrote down. */
async function adoptTask(context: StepContext, step: StepRow): Promise<StepRow | undefined> {
  const { client, signal, journal } = context;
  const vmid = vmidOf(step);
  const searches = types.map((type) =>
    findRunningTasks(client, { node: step.targetNode, type, vmid, signal }),
  );
  const [running] = (await Promise.all(searches)).flat();
  return running && noteTunnel(context, await journal.writeStep(step, { upid: running.upid }), running.upid);
}

/** The copy is there. Its clone is gone, unless the transfer was broken off between the two. */
async function arrive(context: StepContext, step: StepRow): Promise<StepRow> {
  const sight = await lookAt(context.client, vmidOf(step), context.signal);
  const isLeft = judge(sight, step) === 'OURS' || judge(sight, step) === 'LOCKED';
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
async function readdress(
  context: StepContext,
  step: StepRow,
  { there, guest, result }: { there: There; guest: PresentGuest; result: TaskResult | undefined },
): Promise<StepRow> {
  const broken = result !== undefined && !isSuccess(result) ? describeTaskFailure(result) : undefined;
  if (broken && broken.code !== 'VMID_TAKEN') {
    const isLast = step.attempts + 1 >= mostBroken || (result && !mayHeal(result));
    if (isLast) throw new StepFailure('give-up', broken);
  }
  const remoteVmid = await pickAnother(context, there);
  const moved = await context.journal.writeStep(step, { remoteVmid, upid: null, remoteUpid: null });
  await writeAddress(context, moved, guest);
  if (broken === undefined) return moved;
  throw new StepFailure('retry', broken);
}

/** Writes into the clone's notes which guest it will be at the target. */
async function writeAddress(
  { client, lease, signal }: StepContext,
  step: StepRow,
  { address, config }: PresentGuest,
): Promise<void> {
  const marker = describeLineage(step, step.sourceGeneration ?? unknownGeneration);
  const description = markDescription(config.description, marker);
  lease.assertHeld();
  await updateGuestConfig(client, address, { set: { description }, digest: config.digest, signal });
}

interface Sending {
  guest: PresentGuest;
  there: There;
  crossing: Crossing;
}

async function call(context: StepContext, step: StepRow, sending: Sending): Promise<StepRow> {
  const { guest, there, crossing } = sending;
  const { client, journal, lease, signal } = context;
  const { crossing: names } = readMakeState(step).recipe;
  if (names === undefined) {
    const message = `Step ${step.id} does not say what its storages are called in cluster ${crossing.link.to}.`;
    throw new StepFailure('give-up', { code: 'INTERNAL', message });
  }
  // The process may have died between the row and the notes.
  if (guest.marker?.vmid !== there.vmid) await writeAddress(context, step, guest);
  const { host, port } = await crossing.findEntry(there.node);
  const { token, fingerprint, bandwidthLimit: bwlimit } = crossing.link;
  const endpoint = { host, port, token: token.reveal(), fingerprint };
  lease.assertHeld();
  const { storage, bridge } = names;
  const migration = { endpoint, vmid: there.vmid, storage, bridge, bwlimit, signal };
  const upid = await migrateToCluster(client, guest.address, migration);
  const begun = await journal.writeStep(step, { upid, remoteUpid: null, bytesDone: countCloned(step) });
  return noteTunnel(context, begun, upid);
}

/** Looks at a log that has just begun. */
const mostLooks = 5;

/** Writes down the task at the other end, which the first line of this one's log names. It is a help, no need. */
async function noteTunnel(context: StepContext, step: StepRow, upid: string): Promise<StepRow> {
  const { client, clock, signal, settings, journal } = context;
  for (let looks = 0; looks < mostLooks; looks += 1) {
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
