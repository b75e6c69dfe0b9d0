import {
  finalPhases,
  findPredecessorError,
  startedColumns,
  StepFailure,
  type StepContext,
  type StepRow,
} from '../../jobs/index.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { listClusterResources } from '../../proxmox/endpoints/cluster-resources.ts';
import { getNextId } from '../../proxmox/endpoints/cluster.ts';
import type { Database } from '../../store/database.ts';
import { isVmidFree } from '../inspection.ts';
import { formatCloneState, readCloneState } from '../step-state.ts';
import { findConflictingVolumes, addVolumeAdvice, type UnreferencedVolume } from '../volumes.ts';

/**
 * PLANNED: fills in a source that another step had to make first, picks an id and writes the intent to clone to it. The
 * claim and the intent are one write; a step that was begun before keeps its id.
 */
export async function allocatePhase(context: StepContext, step: StepRow): Promise<StepRow> {
  const error = await findPredecessorError(context, step);
  if (error !== undefined) {
    const message = `What had to be made before was not: ${error}`;
    throw new StepFailure('leave', { code: 'SOURCE_STEP_FAILED', message });
  }
  const source = await resolveSource(context, step);
  const claimed = step.vmid === null ? await claimVmid(context, { ...step, ...source }) : {};
  return context.journal.writeStep(step, {
    ...source,
    ...claimed,
    phase: 'CLONING',
    upid: null,
    ...startedColumns(context, step),
  });
}

/**
 * One pick at a time in the whole process would be too strict: a claim that was faster makes this one pick again. An id
 * under which somebody else's volumes were left is passed over.
 */
async function claimVmid(context: StepContext, step: StepRow): Promise<{ vmid: number; parameters: string }> {
  const { client, journal, store, signal } = context;
  let state = readCloneState(step);
  for (;;) {
    const claimed = await readReservedVmids(store.prisma, step.clusterId);
    for (const vmid of state.avoid) claimed.add(vmid);
    const vmid = await pickVmid(client, { range: state.recipe.vmids, claimed, signal });
    const inTheWay = await findConflictingVolumes(context, step, vmid);
    if (inTheWay.length > 0) {
      state = addVolumeAdvice(
        { ...state, avoid: [...state.avoid, vmid] },
        await filterUnreported(context, inTheWay),
      );
      continue;
    }
    const ours = await journal.transaction(async (database) => {
      const now = await readClaimedVmids(database, step.clusterId);
      if (now.has(vmid)) return false;
      await database.replicationStep.update({ where: { id: step.id }, data: { vmid } });
      return true;
    });
    if (ours) return { vmid, parameters: formatCloneState(state) };
  }
}

/** Volumes that no other step has told of: one word to the administrator is enough. */
async function filterUnreported(
  { store, client }: StepContext,
  volumes: readonly UnreferencedVolume[],
): Promise<UnreferencedVolume[]> {
  const { clusterId } = client;
  const told = await Promise.all(
    volumes.map(({ volume }) =>
      store.prisma.replicationStep.count({
        where: {
          clusterId,
          OR: [{ errorMessage: { contains: volume } }, { parameters: { contains: volume } }],
        },
      }),
    ),
  );
  return volumes.filter((_volume, index) => told[index] === 0);
}

async function resolveSource(context: StepContext, step: StepRow): Promise<Partial<StepRow>> {
  const token = readCloneState(step).recipe.sourceStep;
  if (token === undefined) return {};
  const made = await context.store.prisma.replicationStep.findUnique({ where: { token } });
  if (made?.phase === 'DONE' && made.vmid !== null) {
    return { sourceVmid: made.vmid, sourceNode: made.targetNode, copyVmid: null, copyNode: null };
  }
  const message = `The guest to be cloned was not made: ${made?.errorMessage ?? 'its step is missing'}`;
  throw new StepFailure('leave', { code: 'SOURCE_STEP_FAILED', message });
}

const maxVmid = 999_999_999;

export interface VmidChoice {
  /** The ids to take from; without it Proxmox's own lowest free one and those above it. */
  range?: { first: number; last: number };
  /** Ids that other steps have claimed. */
  claimed: ReadonlySet<number>;
  signal?: AbortSignal;
}

/** The lowest id that nothing has and no step claims. Nothing reserves it in Proxmox: the clone call claims it. */
export async function pickVmid(client: ProxmoxClient, choice: VmidChoice): Promise<number> {
  const { range, claimed, signal } = choice;
  const { guests } = await listClusterResources(client, { type: 'vm', signal });
  const taken = new Set([...guests.map(({ vmid }) => vmid), ...claimed]);
  const first = range?.first ?? (await getNextId(client, { signal }));
  const last = range?.last ?? maxVmid;
  for (let vmid = first; vmid <= last; vmid += 1) {
    if (!taken.has(vmid) && (await isVmidFree(client, vmid, signal))) return vmid;
  }
  const message = `No id is free between ${first} and ${last}. Widen the policy's vmidRange.`;
  throw new StepFailure('give-up', { code: 'NO_FREE_VMID', message });
}

/**
 * Ids that unfinished steps of the cluster have claimed, failed ones have left something under, and copies from other
 * clusters will have.
 */
export async function readClaimedVmids(database: Database, clusterId: string): Promise<Set<number>> {
  const rows = await database.replicationStep.findMany({
    where: {
      clusterId,
      vmid: { not: null },
      OR: [{ phase: { notIn: [...finalPhases] } }, { phase: { in: ['FAILED', 'CANCELLED'] } }],
    },
    select: { vmid: true },
  });
  const coming = await database.replicationStep.findMany({
    where: { remoteClusterId: clusterId, remoteVmid: { not: null }, phase: { notIn: [...finalPhases] } },
    select: { remoteVmid: true },
  });
  const vmids = [...rows.map(({ vmid }) => vmid), ...coming.map(({ remoteVmid }) => remoteVmid)];
  return new Set(vmids.flatMap((vmid) => vmid ?? []));
}

/**
 * Returns the VMIDs that a new guest must not take: the claimed ones, and those that an existing copy names as its source.
 * A rebuild or restore of that source needs its VMID.
 */
export async function readReservedVmids(database: Database, clusterId: string): Promise<Set<number>> {
  const sources = await database.template.groupBy({
    by: ['sourceVmid'],
    where: {
      state: { not: 'MISSING' },
      OR: [{ clusterId, sourceClusterId: null }, { sourceClusterId: clusterId }],
    },
  });
  const claimed = await readClaimedVmids(database, clusterId);
  return new Set([...claimed, ...sources.flatMap(({ sourceVmid }) => sourceVmid ?? [])]);
}
