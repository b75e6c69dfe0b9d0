import type { ProblemCode } from '../../../domain/problem-codes.ts';
import { formatCause } from '../../../domain/reason.ts';
import {
  abortTask,
  awaitTask,
  beginDeletion,
  classifyOwnership,
  clonePhase,
  cloneStepTraits,
  configurePhase,
  convertPhase,
  createRegisterPhase,
  describeFailedRemoval,
  getOwnGuestLookup,
  finishRollback,
  formatCloneState,
  fullCloneGroup,
  inspectVmid,
  PoolWatch,
  readCloneState,
  recordTransferredTemplate,
  rollbackPhase,
  type RemoteCopyAccess,
} from '../../../guests/index.ts';
import {
  StepFailure,
  type ConcurrencyGroup,
  type StepContext,
  type StepHandler,
  type StepPhase,
  type StepRow,
} from '../../../jobs/index.ts';
import type { NodeEndpoint } from '../../../lib/endpoint.ts';
import { getVersion } from '../../../proxmox/endpoints/nodes.ts';
import { isProxmoxError } from '../../../proxmox/errors.ts';
import type { TaskResult } from '../../../proxmox/tasks/polling.ts';
import { parseUpid } from '../../../proxmox/tasks/upid.ts';
import { createAliasAvoider } from '../../placements/index.ts';
import { getClient, type LinkContext } from '../context.ts';
import type { Link } from '../link.ts';
import { probeEndpoints } from '../plan-loader.ts';
import { readLinks } from '../repository.ts';
import { migrateToTarget, recordStaleVolumes } from './remote-migration.ts';
import {
  inspectTransferTarget,
  joinTargetPool,
  openTransferTarget,
  startTransfer,
  type TransferTarget,
} from './transfer-target.ts';

type TransferPhase = (context: StepContext, step: StepRow, target: TransferTarget) => Promise<StepRow>;

/** Phases in which a transfer no longer counts toward the concurrency limits of its source cluster. */
const remotePhases: readonly StepPhase[] = ['MIGRATING', 'CONVERTING', 'REGISTERING'];
const remoteGroup: ConcurrencyGroup = ({ ready }) => ready;

/**
 * Creates the handler for TRANSFER steps. A step clones the original, configures the clone, migrates it to
 * the target cluster and converts it to a template.
 */
export function createTransferStepHandler(linkContext: LinkContext): StepHandler {
  const withTarget = (work: TransferPhase) => async (context: StepContext, step: StepRow) =>
    work(context, step, openTransferTarget(linkContext.clients, context, step));
  return {
    ...cloneStepTraits,
    phases: {
      PLANNED: withTarget(async (context, step, target) => {
        const link = await findLink(linkContext, step);
        if (readCloneState(step).recipe.crossing === undefined) {
          const message = `The copy that an interrupted transfer left on ${target.node} could not be used; the link's next transfer will replace it.`;
          throw new StepFailure('give-up', { code: 'INTERRUPTED', message });
        }
        return startTransfer(context, step, { target, link });
      }),
      CLONING: withTarget(cloneForTransfer),
      PREPARING: configurePhase,
      MIGRATING: withTarget(async (context, step, target) => {
        const link = await findLink(linkContext, step);
        const findEndpoint = (node: string) => findNodeEndpoint(linkContext, link, node, context.signal);
        return migrateToTarget(context, step, { target, route: { link, findEndpoint } });
      }),
      CONVERTING: withTarget((_context, step, target) => convertAtTarget(linkContext, step, target)),
      REGISTERING: createRegisterPhase(recordTransferredTemplate),
      ROLLING_BACK: withTarget(rollBackTransfer),
    },
    // Always finish a copy that has arrived, because the target cluster does not look for incomplete copies.
    uninterruptible: ['CONVERTING', 'REGISTERING'],
    concurrencyGroup: (step) => (remotePhases.includes(step.phase) ? remoteGroup : fullCloneGroup),
    canStart: (step, active) =>
      active.filter(({ remoteClusterId }) => remoteClusterId === step.remoteClusterId).length <
      (readCloneState(step).recipe.crossing?.concurrency ?? 1),
    isDetached: ({ phase, upid }) => phase === 'MIGRATING' && upid !== null,
  };
}

/**
 * Runs the CONVERTING phase, which converts the copy to a template using the target cluster's own account.
 * Returns `step` itself if nothing changed.
 */
async function convertAtTarget(
  linkContext: LinkContext,
  step: StepRow,
  target: TransferTarget,
): Promise<StepRow> {
  // A step that adopted the copy has not checked it.
  if (readCloneState(step).write === undefined) {
    const { inspection, ownership } = await inspectTransferTarget(target);
    if (ownership === 'OURS' && inspection.state === 'present')
      await new PoolWatch(target.context, step).confirm(step, inspection);
  }
  const { pool } = await linkContext.readPolicy(target.context.client.clusterId);
  if (pool !== undefined && step.upid === null) await joinTargetPool(target, pool);
  const assignName = createAliasAvoider(linkContext, target.context.client.clusterId);
  const converted = await convertPhase({ ...target.context, assignName }, target.step);
  return converted === target.step ? step : converted;
}

/** Lets UPDATE steps change link copies with the link's token, which already needs the `VM.Config.*` privileges. */
export function createRemoteCopyAccess(linkContext: LinkContext): RemoteCopyAccess {
  return {
    getClient: (clusterId) => getClient(linkContext, clusterId),
    withLinkClient: async (step, signal, work) => {
      const link = await findLink(linkContext, step);
      const endpoints = await probeEndpoints(linkContext, { link, paths: [], signal });
      const reachable = endpoints.find(({ node }) => node !== undefined);
      if (!reachable) {
        const message = `Cannot connect to cluster ${link.to} with the link's token: ${endpoints[0]?.error}`;
        throw new StepFailure('retry', { code: 'NODE_UNREACHABLE', message });
      }
      const client = linkContext.connect(link, reachable.entry);
      await work(client).finally(() => client.close());
    },
  };
}

async function findLink(
  linkContext: LinkContext,
  { clusterId: from, remoteClusterId: to }: StepRow,
): Promise<Link> {
  const link = (await readLinks(linkContext)).find(
    (candidate) => candidate.from === from && candidate.to === to,
  );
  if (link) return link;
  const message = `Cannot transfer the template: the link from ${from} to ${to ?? ''} no longer exists`;
  throw new StepFailure('give-up', { code: 'SOURCE_GONE', message });
}

async function findNodeEndpoint(linkContext: LinkContext, link: Link, node: string, signal: AbortSignal) {
  const endpoints = await probeEndpoints(linkContext, { link, paths: [], signal });
  const found = endpoints.find((candidate) => candidate.node === node);
  if (found)
    return { ...found.entry, fingerprint: await findFingerprint(linkContext, link, found.entry, signal) };
  const error =
    endpoints.find((candidate) => candidate.error !== undefined)?.error ??
    'the link has no endpoint for this node';
  const message = `Cannot connect to node ${node} of cluster ${link.to}: ${error}`;
  throw new StepFailure('retry', { code: 'NODE_UNREACHABLE', message });
}

/**
 * Finds the pinned fingerprint that matches an endpoint, because `remote_migrate` accepts only one. The last
 * candidate needs no request: the source node verifies the certificate before it sends the token.
 */
async function findFingerprint(
  linkContext: LinkContext,
  link: Link,
  endpoint: NodeEndpoint,
  signal: AbortSignal,
): Promise<string | undefined> {
  const candidates = [link.fingerprint ?? []].flat();
  for (const fingerprint of candidates.slice(0, -1)) {
    const client = linkContext.connect({ ...link, fingerprint }, endpoint);
    try {
      await getVersion(client, { signal });
      return fingerprint;
    } catch (error) {
      if (!isProxmoxError(error, 'TLS_UNTRUSTED')) throw error;
    } finally {
      client.close();
    }
  }
  return candidates.at(-1);
}

/**
 * Runs the CLONING phase, which clones the original. Skips to MIGRATING if the migration has already started,
 * which happens when a step is recovered after a database loss.
 */
async function cloneForTransfer(
  context: StepContext,
  step: StepRow,
  target: TransferTarget,
): Promise<StepRow> {
  const hasMigrated = step.upid === null && (await isMigrationStarted(context, step, target));
  return hasMigrated
    ? context.journal.writeStep(step, { phase: 'MIGRATING' })
    : clonePhase(context, step, target.context.client);
}

async function isMigrationStarted(
  context: StepContext,
  step: StepRow,
  target: TransferTarget,
): Promise<boolean> {
  const { ownership } = await inspectTransferTarget(target);
  if (ownership === 'OURS' || ownership === 'LOCKED') return true;
  const inspection = await inspectVmid(context.client, getOwnGuestLookup(step), context.signal);
  return (
    classifyOwnership(inspection, step) === 'LOCKED' &&
    inspection.state === 'present' &&
    inspection.config.lock === 'migrate'
  );
}

/** The codes with which `PoolWatch` rejects a copy. */
const damageCodes: readonly string[] = ['STORAGE_FULL', 'INCOMPLETE_COPY'] satisfies ProblemCode[];

/**
 * Runs the ROLLING_BACK phase. Waits for any running migration, because stopping it would leave a locked
 * guest that only root can remove. Then completes the transfer if the copy has arrived, or removes the clone
 * if it has not. If a thin pool check fails, the migration is stopped anyway and the copy is removed.
 */
async function rollBackTransfer(
  context: StepContext,
  step: StepRow,
  target: TransferTarget,
): Promise<StepRow> {
  const state = readCloneState(step);
  const isDamaged = damageCodes.includes(state.because?.errorCode ?? '');
  try {
    return await (isDamaged
      ? discardTransfer(context, step, target)
      : salvageTransfer(context, step, target));
  } catch (error) {
    if (isDamaged || !(error instanceof StepFailure) || !damageCodes.includes(error.code)) throw error;
    const because = {
      errorCode: error.code,
      errorMessage: error.message,
      errorCause: formatCause(error.reason.cause),
    };
    return context.journal.writeStep(step, { parameters: formatCloneState({ ...state, because }) });
  }
}

function findMigrationTask({ upid }: StepRow): string | undefined {
  return upid !== null && parseUpid(upid).type.endsWith('migrate') ? upid : undefined;
}

async function salvageTransfer(
  context: StepContext,
  step: StepRow,
  target: TransferTarget,
): Promise<StepRow> {
  const upid = findMigrationTask(step);
  const watch = new PoolWatch(context, { ...step, phase: 'MIGRATING' }, target.context.client);
  if (upid !== undefined) await awaitTask(context, step, upid, watch.poll);
  const { inspection, ownership } = await inspectTransferTarget(target);
  if (ownership !== 'OURS' || inspection.state !== 'present') return removeSourceClone(context, step);
  const checked = await watch.confirm(step, inspection);
  const arrived = await recordStaleVolumes(context, checked, { target, inspection });
  return context.journal.writeStep(arrived, { phase: 'CONVERTING', vmid: null, upid: null, attempts: 0 });
}

async function discardTransfer(
  context: StepContext,
  step: StepRow,
  target: TransferTarget,
): Promise<StepRow> {
  const upid = findMigrationTask(step);
  if (upid !== undefined) {
    // A copy that has its marker has received all of its disks.
    const { ownership } = await inspectTransferTarget(target);
    if (ownership !== 'OURS' && ownership !== 'LOCKED') await abortTask(context, upid);
    await awaitTask(context, step, upid);
  }
  const { inspection, ownership } = await inspectTransferTarget(target);
  if (ownership !== 'OURS' || inspection.state !== 'present') return removeSourceClone(context, step);
  const deletion = { guest: inspection, stop: false, halfMade: true };
  const deleting = await beginDeletion(target.context, { ...target.step, upid: null }, deletion);
  let result: TaskResult | undefined;
  let next: StepRow;
  try {
    if (deleting.upid !== null) result = await awaitTask(target.context, deleting, deleting.upid);
  } finally {
    // The UPID shows what the run waits for, but the next call of this phase would look for it in the source cluster.
    next = await context.journal.writeStep(step, { upid: null });
  }
  if ((await inspectTransferTarget(target)).ownership !== 'OURS') return next;
  throw new StepFailure('retry', { code: 'NO_EFFECT', message: describeFailedRemoval(target.vmid, result) });
}

async function removeSourceClone(context: StepContext, step: StepRow): Promise<StepRow> {
  if (step.vmid === null) return finishRollback(context, step, readCloneState(step));
  // A crash can leave the UPID of a deletion in the target cluster.
  const isTaskOver =
    findMigrationTask(step) !== undefined ||
    (step.upid !== null && parseUpid(step.upid).node !== step.targetNode);
  return rollbackPhase(context, isTaskOver ? await context.journal.writeStep(step, { upid: null }) : step);
}
