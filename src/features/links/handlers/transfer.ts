import {
  awaitTask,
  classifyOwnership,
  clonePhase,
  cloneStepTraits,
  configurePhase,
  convertPhase,
  createRegisterPhase,
  fullCloneGroup,
  inspectVmid,
  readCloneState,
  requireVmid,
  rollbackPhase,
} from '../../../guests/index.ts';
import { readClusterAddress } from '../../../inventory/template-rows.ts';
import {
  StepFailure,
  type ConcurrencyGroup,
  type StepContext,
  type StepHandler,
  type StepPhase,
  type StepRow,
} from '../../../jobs/index.ts';
import { parseUpid } from '../../../proxmox/tasks/upid.ts';
import type { Database } from '../../../store/database.ts';
import type { LinkContext } from '../context.ts';
import type { Link } from '../link.ts';
import { probeEndpoints } from '../plan-loader.ts';
import { readLinks } from '../repository.ts';
import { migrateToTarget, recordStaleVolumes, type TransferRoute } from './remote-migration.ts';
import {
  inspectTransferTarget,
  openTransferTarget,
  startTransfer,
  type TransferTarget,
} from './transfer-target.ts';

type TransferPhase = (context: StepContext, step: StepRow, there: TransferTarget) => Promise<StepRow>;

/** Phases in which a transfer no longer counts against the limits of its source cluster. */
const remotePhases: readonly StepPhase[] = ['MIGRATING', 'CONVERTING', 'REGISTERING'];
const remoteGroup: ConcurrencyGroup = ({ ready }) => ready;

/** How a TRANSFER is done: cloned and prepared like any copy, sent to the other cluster, and made a template there. */
export function createTransferStepHandler(tools: LinkContext): StepHandler {
  const withThere = (work: TransferPhase) => async (context: StepContext, step: StepRow) =>
    work(context, step, openTransferTarget(tools.clients, context, step));
  return {
    ...cloneStepTraits,
    phases: {
      PLANNED: withThere(async (context, step, there) => {
        const link = await findLink(tools, step);
        return startTransfer(context, step, { there, link });
      }),
      CLONING: withThere(cloneForTransfer),
      PREPARING: configurePhase,
      MIGRATING: withThere(async (context, step, there) => {
        const link = await findLink(tools, step);
        return migrateToTarget(context, step, {
          there,
          crossing: createTransferRoute(tools, link, context.signal),
        });
      }),
      CONVERTING: withThere(convertAtTarget),
      REGISTERING: createRegisterPhase(recordTransferredTemplate),
      TAKING_BACK: withThere(rollBackTransfer),
    },
    // A copy that has arrived is always finished, because the target cluster does not look for incomplete ones.
    uninterruptible: ['CONVERTING', 'REGISTERING'],
    concurrencyGroup: (step) => (remotePhases.includes(step.phase) ? remoteGroup : fullCloneGroup),
    canStart: (step, active) =>
      active.filter(({ remoteClusterId }) => remoteClusterId === step.remoteClusterId).length <
      (readCloneState(step).recipe.crossing?.atOnce ?? 1),
    isDetached: ({ phase, upid }) => phase === 'MIGRATING' && upid !== null,
  };
}

/** CONVERTING: with the target's own account. What is returned unchanged is the step as it is here. */
async function convertAtTarget(
  _context: StepContext,
  step: StepRow,
  there: TransferTarget,
): Promise<StepRow> {
  const converted = await convertPhase(there.context, there.step);
  return converted === there.step ? step : converted;
}

async function findLink(
  tools: LinkContext,
  { clusterId: from, remoteClusterId: to }: StepRow,
): Promise<Link> {
  const link = (await readLinks(tools)).find((one) => one.from === from && one.to === to);
  if (link) return link;
  const message = `No link leads from ${from} to ${to ?? ''} any more: nothing is sent there`;
  throw new StepFailure('give-up', { code: 'SOURCE_GONE', message });
}

function createTransferRoute(tools: LinkContext, link: Link, signal: AbortSignal): TransferRoute {
  return {
    link,
    findEntry: async (node) => {
      const entries = await probeEndpoints(tools, { link, paths: [], signal });
      const found = entries.find((one) => one.node === node);
      if (found) return found.entry;
      const fault =
        entries.find((one) => one.fault !== undefined)?.fault ?? 'none of its entries is that node';
      const message = `Node ${node} of cluster ${link.to} cannot be entered now: ${fault}`;
      throw new StepFailure('retry', { code: 'NODE_UNREACHABLE', message });
    },
  };
}

/** CLONING: as everywhere, unless the clone is on its way already, or there: then a database was lost meanwhile. */
async function cloneForTransfer(
  context: StepContext,
  step: StepRow,
  there: TransferTarget,
): Promise<StepRow> {
  const isGone = step.upid === null && (await isMigrationStarted(context, step, there));
  return isGone ? context.journal.writeStep(step, { phase: 'MIGRATING' }) : clonePhase(context, step);
}

async function isMigrationStarted(
  context: StepContext,
  step: StepRow,
  there: TransferTarget,
): Promise<boolean> {
  const { judgement } = await inspectTransferTarget(there);
  if (judgement === 'OURS' || judgement === 'LOCKED') return true;
  const sight = await inspectVmid(context.client, requireVmid(step), context.signal);
  return (
    classifyOwnership(sight, step) === 'LOCKED' &&
    sight.state === 'present' &&
    sight.config.lock === 'migrate'
  );
}

/**
 * TAKING_BACK: a transfer under way is let to its end, for one that is stopped leaves something at the target that only an
 * administrator can remove. What has arrived is finished, not sent again some day; else the clone is removed.
 */
async function rollBackTransfer(
  context: StepContext,
  step: StepRow,
  there: TransferTarget,
): Promise<StepRow> {
  const isSending = step.upid !== null && parseUpid(step.upid).type.endsWith('migrate');
  if (isSending && step.upid !== null) await awaitTask(context, step, step.upid);
  const { sight, judgement } = await inspectTransferTarget(there);
  if (judgement === 'OURS') {
    const arrived = await recordStaleVolumes(context, step, { there, sight });
    return context.journal.writeStep(arrived, { phase: 'CONVERTING', vmid: null, upid: null, attempts: 0 });
  }
  return rollbackPhase(context, isSending ? await context.journal.writeStep(step, { upid: null }) : step);
}

/** Writes the row of a copy that has arrived, as the next scan of its cluster would find it. */
async function recordTransferredTemplate(database: Database, step: StepRow, now: Date): Promise<void> {
  const { remoteClusterId: clusterId, remoteVmid: vmid, remoteNode: node, name, runId } = step;
  if (clusterId === null || vmid === null) return;
  const data = {
    name,
    node,
    kind: step.guestKind,
    state: 'PRESENT',
    isReplica: false,
    isClassTemplate: false,
    classId: null,
    sourceClusterId: step.clusterId,
    sourceVmid: step.sourceVmid,
    sourceNode: step.sourceNode,
    sourceGeneration: step.sourceGeneration,
    // An id that was used before says nothing about this guest; the next scan fills it in.
    generation: null,
    versionId: null,
    configDigest: null,
    lastVerifiedAt: now,
    missingSince: null,
    reopenedAt: null,
    copiedAt: step.startedAt ?? now,
  } as const;
  const known = await database.template.findFirst({ where: { clusterId, vmid }, orderBy: { id: 'asc' } });
  const clusterIp = await readClusterAddress(database, clusterId);
  const template = known
    ? await database.template.update({ where: { id: known.id }, data })
    : await database.template.create({ data: { ...data, vmid, clusterId, clusterIp } });
  // Callers without access to the source cluster can read this change.
  const detail = 'transferred from another cluster';
  const change = { at: now, templateId: template.id, clusterId, vmid, name, node, runId, detail } as const;
  await database.templateChange.create({ data: { ...change, kind: 'REPLICATED' } });
}
