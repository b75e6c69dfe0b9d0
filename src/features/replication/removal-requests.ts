import { z } from 'zod';
import type { Template } from '../../../prisma/types.ts';
import { assertUnchanged } from '../../domain/confirmation.ts';
import { actsAsOriginal, getTemplateRole, whereRole } from '../../domain/template-role.ts';
import {
  findConfirmationError,
  inspectVmid,
  toNewStep,
  toRemoveStepSpec,
  type RemovalTarget,
} from '../../guests/index.ts';
import { formatTemplate } from '../../inventory/assigned-name.ts';
import { readAvailability } from '../../inventory/cloneable.ts';
import {
  describeImageLosses,
  findLastCopies,
  listDispensableReplicas,
  listImageLosses,
  type ImageFacts,
} from '../../inventory/images.ts';
import { findLostSourceName, readLostName, readLostProfile } from '../../inventory/lineage/adoption.ts';
import { getHomePool } from '../../inventory/lineage/profile.ts';
import { readUnrelatedReplicas, type ScanSubject } from '../../inventory/scan/subject.ts';
import { fromRowKind, toRowKind } from '../../inventory/template-rows.ts';
import {
  getCluster,
  JobError,
  submitRun,
  type Engine,
  type EngineCluster,
  type RunHandler,
} from '../../jobs/index.ts';
import { digest } from '../../lib/digest.ts';
import { didYouMean } from '../../lib/suggestions.ts';
import { createToken } from '../../lib/token.ts';
import { getGuestConfig } from '../../proxmox/endpoints/guest-config.ts';
import { ignoreProxmoxError, isProxmoxError } from '../../proxmox/errors.ts';
import { listLostNames } from '../placements/index.ts';
import { omitDeletedHolders } from './deleted-holders.ts';
import { readPolicy } from './effective-policy.ts';
import { readPlanInput } from './plan-input.ts';
import { listBaseCopyWarnings } from './plan/base-removals.ts';
import { describeHosts, type PlanContext } from './plan/context.ts';
import { listExcludedReplicas } from './plan/excluded-replicas.ts';
import { planExclusion, type Exclusion } from './plan/exclusion.ts';
import { describeLastCopy, listRemaining, type RemainingFacts } from './plan/remaining.ts';
import {
  isOnStorage,
  listStayingOnStorage,
  listStorageWarnings,
  type StorageRetirement,
  type StoredGuest,
} from './plan/storage-retirement.ts';
import { excludeTemplates } from './policy-changes.ts';
import { describeRemovals, partitionRemovals, type PartitionedRemovals } from './removals.ts';
import type { ReplicationRuntime } from './runtime.ts';
import { scanOnce } from './scan.ts';
import type { RemovalRequest, RemovalResult, ReplicaRemoval, ReplicaSelection } from './types.ts';

type RequestedRemoval = RemovalTarget & ReplicaRemoval;

const noExclusion: Exclusion = { names: [], warnings: [] };

const exclusionRequest = z.union([
  z.object({ excluded: z.literal(true) }),
  z.object({ excludeSources: z.literal(true) }),
]);

/**
 * Handles removal runs. Recomputes the plan after excluded replicas are removed, so that their placements are
 * not reported as missing.
 */
export const removalRunHandler: RunHandler = {
  async followUp(context, { request }) {
    if (exclusionRequest.safeParse(JSON.parse(request)).success)
      await context.engine.scheduler.onPolicyChanged(context);
    return 0;
  },
};

/**
 * Queues the removal of replicas and reports which removals are currently blocked. The run skips those. Only
 * `vmids` can select the last copy of an image, or a copy of a class base.
 *
 * @throws {JobError} `INVALID_RUN_REQUEST`, `TEMPLATE_NOT_FOUND`, `NOT_A_REPLICA`, `CLUSTER_NOT_FOUND`,
 * `CONFIRMATION_NEEDED` or `CLUSTER_UNREACHABLE`.
 */
export async function removeReplicas(
  engine: Engine & ReplicationRuntime,
  request: RemovalRequest,
): Promise<RemovalResult> {
  const { clusterId, trigger, idempotencyKey, confirm, excludeSources, dryRun = false } = request;
  const cluster = getCluster(engine, clusterId);
  const selection = parseSelection(request);
  const { remove: selected, keep: unverified, context } = await selectReplicas(engine, cluster, selection);
  const facts = await readRemainingFacts(engine, clusterId);
  const templates = facts.templates.filter(({ state }) => state !== 'MISSING');
  const confirmed = selected.filter(({ vmid }) => request.previewedVmids?.includes(vmid) ?? true);
  const targets = await resolveMarkerSources(cluster, confirmed, templates);
  const { remove: removable, keep } = await checkRemovals(cluster, targets, dryRun);
  const keepsLastCopy = selection.vmids === undefined;
  const availability = await readAvailability(engine.store.prisma, clusterId);
  const lastCopies = keepsLastCopy
    ? findLastCopies({ templates, availability, selected: toVmids(removable) })
    : new Set<number>();
  const remove = removable.filter(({ vmid }) => !lastCopies.has(vmid));
  const removed = toVmids(remove);
  const { storage } = selection;
  const retirement = context && storage ? { context, storage, facts, removed, lastCopies } : undefined;
  const exclusion = excludeSources ? planSourceExclusion(selection, selected, templates) : noExclusion;
  const recorded = { templates, availability, selected: removed };
  // A removal by VMID does not begin with a scan, so the inventory may still list a guest that was deleted since.
  const images = keepsLastCopy ? recorded : await omitDeletedHolders(cluster.client, recorded);
  const caution = describeImageLosses(listImageLosses(images))?.concat('.');
  const warnings = [
    ...(caution ? [caution] : []),
    ...exclusion.warnings,
    ...(retirement && !excludeSources ? listStorageWarnings(retirement) : []),
    ...listLossWarnings(images),
  ];
  const remaining = retirement
    ? listStayingOnStorage(retirement, await readStudentGuests(cluster, retirement))
    : [
        ...listRemaining(facts, selection, toVmids([...selected, ...unverified])),
        ...removable.flatMap((copy) => (lastCopies.has(copy.vmid) ? describeLastCopy(copy, clusterId) : [])),
      ];
  // A replica that is already gone still gets a step, which deletes its record.
  const kept = new Set([...toVmids(keep), ...lastCopies]);
  const queued = targets.filter(({ vmid }) => !kept.has(vmid));
  // A previewed replica whose removal is blocked by now is skipped, as it would be in the run, unless that leaves none.
  const named = request.previewedVmids && queued.length > 0 ? toVmids(confirmed) : removed;
  const lost = keepsLastCopy ? [] : listImageLosses({ ...images, selected: named });
  const effects = digest([
    templates
      .filter(({ vmid }) => named.has(vmid))
      .map(({ id, generation, state }) => [id, generation, keepsLastCopy || state]),
    lost.map(({ vmid }) => vmid),
    exclusion.names,
  ]);
  const removals = describeRemovals({ remove, keep: [...keep, ...unverified] });
  const preview = {
    ...removals,
    remaining,
    warnings,
    caution,
    excludedNames: exclusion.names,
    digest: effects,
  };
  if (dryRun) return preview;
  // A replica that was confirmed without the caution stays if it becomes the last copy before its step runs.
  const guarded = request.expectedDigest ? listDispensableReplicas(images) : [];
  const unconfirmed = findConfirmationError({ count: queued.length, name: clusterId, confirm });
  if (unconfirmed !== undefined) throw new JobError('CONFIRMATION_NEEDED', unconfirmed);
  const run = await submitRun(engine, {
    kind: 'REMOVAL',
    clusterId,
    trigger,
    idempotencyKey,
    request: { ...selection, ...(excludeSources && { excludeSources }) },
    steps: queued.map((replica) =>
      toNewStep(
        toRemoveStepSpec(replica, createToken(engine.random), {
          keepsLastCopy: keepsLastCopy || guarded.includes(replica.vmid),
        }),
      ),
    ),
    // A repeated request returns its run without this check, although that run has changed the replicas.
    onCreated: async () => assertUnchanged(request, effects, 'The selection of replicas'),
  });
  if (excludeSources) await excludeTemplates(engine, clusterId, exclusion.names);
  return { ...preview, run };
}

/** Warns of the names, previous images and copies of class bases that go with the selected replicas. */
function listLossWarnings(facts: ImageFacts): string[] {
  const { templates, selected } = facts;
  return [
    ...listLostNames(templates, selected).map(
      ({ name, nodes }) =>
        `This deletes the name ${name} on ${nodes.join(', ')}. Tools that clone this name there will fail.`,
    ),
    ...templates
      .filter(({ vmid, state }) => state === 'PREVIOUS' && selected.has(vmid))
      .map((row) => `${formatTemplate(row)} is a previous image, and cannot be made again.`),
    ...listBaseCopyWarnings(facts),
  ];
}

function toVmids(guests: readonly { vmid: number }[]): Set<number> {
  return new Set(guests.map(({ vmid }) => vmid));
}

/** Reads the drives of the VMs that Template Hub created for classes. Scans read only those of templates. */
async function readStudentGuests(
  { client }: EngineCluster,
  { facts, context }: StorageRetirement,
): Promise<StoredGuest[]> {
  const vmids = new Set(facts.classes.flatMap(({ machines }) => machines.map(({ vmid }) => vmid)));
  const guests: StoredGuest[] = [];
  for (const { vmid, name = '', node, kind, template } of context.observation.guests) {
    if (template || !vmids.has(vmid)) continue;
    const config = await ignoreProxmoxError(getGuestConfig(client, { vmid, node, kind }));
    const hasSnapshots = config?.parent !== undefined;
    guests.push({ vmid, name, node, kind: toRowKind(kind), disks: config?.disks, hasSnapshots });
  }
  return guests;
}

async function readRemainingFacts(engine: ReplicationRuntime, clusterId: string): Promise<RemainingFacts> {
  const { prisma } = engine.store;
  const where = { clusterId };
  const orderBy = { vmid: 'asc' } as const;
  return {
    clusterId,
    policy: await readPolicy(engine, clusterId),
    nodes: await prisma.node.findMany({ where, orderBy: { name: 'asc' } }),
    templates: await prisma.template.findMany({ where, orderBy }),
    sent: await prisma.template.findMany({
      where: { ...whereRole['link-copy'], sourceClusterId: clusterId, state: { not: 'MISSING' } },
    }),
    builds: await prisma.imageBuild.findMany({ where, select: { buildId: true, family: true } }),
    classes: await prisma.class.findMany({
      where: { clusterId, state: { not: 'DELETED' } },
      include: { machines: { where: { managed: true, state: 'PRESENT' }, orderBy } },
    }),
    leftovers: await prisma.leftoverGuest.findMany({ where, orderBy }),
  };
}

/**
 * Plans the exclusion of the originals whose replicas are being removed. An orphan gives the name that its original
 * had, because another template may have that VMID by now.
 */
function planSourceExclusion(
  { sourceVmids }: ReplicaSelection,
  selected: readonly RequestedRemoval[],
  templates: readonly Template[],
): Exclusion {
  const vmids = toVmids(selected);
  const replicas = templates.filter((row) => vmids.has(row.vmid) && getTemplateRole(row) === 'replica');
  const orphans = replicas.filter(({ state }) => state === 'ORPHANED');
  const sources =
    sourceVmids ??
    replicas.flatMap(({ state, sourceVmid }) => (state === 'ORPHANED' ? [] : (sourceVmid ?? [])));
  return planExclusion(sources, templates.filter(actsAsOriginal), orphans.map(readLostName));
}

/**
 * Replaces the `sourceVmid` of each outdated replica with the source that its lineage marker names.
 *
 * A removal step deletes a replica only if the marker names the step's source. If the original was rebuilt under
 * another VMID, the database may list the replica under the new VMID while the marker still names the old one, and
 * the step would refuse the removal.
 */
async function resolveMarkerSources(
  { client }: EngineCluster,
  selected: readonly RequestedRemoval[],
  templates: readonly Template[],
): Promise<RequestedRemoval[]> {
  const targets: RequestedRemoval[] = [];
  for (const removal of selected) {
    const row = templates.find(
      ({ vmid, state }) => vmid === removal.vmid && (state === 'OUTDATED' || state === 'PREVIOUS'),
    );
    const guest = row && (await ignoreProxmoxError(inspectVmid(client, row.vmid)));
    const marker = guest?.state === 'present' ? guest.marker : undefined;
    const isSameCopy = marker !== undefined && marker.generation === row?.sourceGeneration;
    targets.push(isSameCopy ? { ...removal, sourceVmid: marker.source } : removal);
  }
  return targets;
}

function parseSelection({
  vmids,
  sourceVmids,
  deletedSources,
  excluded,
  storage,
  all,
}: ReplicaSelection): ReplicaSelection {
  const selection = {
    ...(vmids && { vmids: [...new Set(vmids)] }),
    ...((sourceVmids ?? deletedSources) && { sourceVmids: sourceVmids ?? [] }),
    ...(excluded && { excluded }),
    ...(storage !== undefined && { storage }),
    ...(all && { all }),
  };
  if (Object.keys(selection).length === 1) return { ...selection, ...(deletedSources && { deletedSources }) };
  throw new JobError(
    'INVALID_RUN_REQUEST',
    'Select the replicas with exactly one of "vmids", "sourceVmids", "excluded", "storage" and "all".',
  );
}

/** Every selection other than `vmids` scans the cluster, and also returns the result as `context`. */
async function selectReplicas(
  engine: ReplicationRuntime,
  cluster: EngineCluster,
  { vmids, ...selection }: ReplicaSelection,
): Promise<PartitionedRemovals<RequestedRemoval> & { context?: PlanContext }> {
  const clusterId = cluster.id;
  if (vmids) {
    const rows = await engine.store.prisma.template.findMany({
      where: { clusterId, vmid: { in: [...vmids] }, state: { not: 'MISSING' } },
    });
    const byVmid = new Map(rows.map((row) => [row.vmid, row]));
    return {
      remove: vmids.map((vmid) => toRequestedRemoval(byVmid.get(vmid), { clusterId, vmid })),
      keep: [],
    };
  }
  const selected: PartitionedRemovals<RequestedRemoval> = { remove: [], keep: [] };
  const context = await scanCluster(
    engine,
    cluster,
    selection.sourceVmids && { vmids: selection.sourceVmids },
  );
  for (const row of await findMatchingReplicas(engine, context, selection)) {
    const removal = toRequestedRemoval(row, { clusterId, vmid: row.vmid });
    // A user's own template inherits the lineage marker of the replica that it was cloned from.
    if (row.integrity === 'UNVERIFIED') {
      const message = `Cannot verify that Template Hub created template ${row.vmid}. Check the template and remove it in Proxmox.`;
      selected.keep.push({ ...removal, reason: { code: 'NOT_MANAGED', message } });
    } else selected.remove.push(removal);
  }
  return { ...selected, context };
}

async function scanCluster(
  engine: ReplicationRuntime,
  cluster: EngineCluster,
  subject?: ScanSubject,
): Promise<PlanContext> {
  const clusterId = cluster.id;
  const except = await readUnrelatedReplicas(engine.store.prisma, clusterId, subject);
  cluster.reader.note('request-made', { except });
  const observation = await scanOnce({ engine, cluster });
  if (!observation.reachable || observation.guestsHidden) {
    const cause = (observation.failure ?? observation.guestsHidden)?.message ?? 'the cluster is unreachable';
    throw new JobError('CLUSTER_UNREACHABLE', `Cannot list the replicas of cluster "${clusterId}": ${cause}`);
  }
  const policy = await readPolicy(engine, clusterId);
  const input = await readPlanInput({ engine, cluster }, { observation, policy });
  return { ...input, ...describeHosts(observation) };
}

/** Returns the matching replicas, sorted by VMID. Class templates and previous images never match. */
async function findMatchingReplicas(
  engine: ReplicationRuntime,
  context: PlanContext,
  { sourceVmids, deletedSources = [], excluded, storage }: ReplicaSelection,
): Promise<Template[]> {
  const { observation } = context;
  const { clusterId } = observation;
  const rows = await engine.store.prisma.template.findMany({
    where: { clusterId, isClassTemplate: false, node: { not: null }, state: { not: 'MISSING' } },
    orderBy: { vmid: 'asc' },
  });
  const replicas = rows.filter((row) => getTemplateRole(row) === 'replica' && row.sourceVmid !== null);
  if (sourceVmids) {
    const known = new Set(rows.map((row) => (actsAsOriginal(row) ? row.vmid : row.sourceVmid)));
    const unknown = sourceVmids.find((vmid) => !known.has(vmid));
    // An orphan is unrelated to an original that has reused its source's VMID, and cannot be made again.
    const existing = new Set(rows.filter(actsAsOriginal).map(({ vmid }) => vmid));
    const isReplicaOf = (vmid: number, { sourceVmid, state }: Template) =>
      sourceVmid === vmid && !(state === 'ORPHANED' && existing.has(vmid));
    const orphans = deletedSources.flatMap((name) => listOrphans(name, replicas));
    if (unknown === undefined)
      return replicas.filter(
        (row) => orphans.includes(row) || sourceVmids.some((vmid) => isReplicaOf(vmid, row)),
      );
    const message = `Cluster ${clusterId} has no original template with VMID ${unknown}.`;
    throw new JobError('TEMPLATE_NOT_FOUND', message, { field: ['sourceVmids'] }).suggest(
      'template-hub template list --role original',
    );
  }
  if (storage !== undefined) {
    const stored = rows.filter((row) => isOnStorage(row, storage, observation));
    if (stored.length === 0) await assertStorageKnown(engine, clusterId, storage);
    return replicas.filter((row) => stored.includes(row));
  }
  if (!excluded) return replicas;
  const matching = new Set(listExcludedReplicas(context).map(({ vmid }) => vmid));
  return replicas.filter(({ vmid }) => matching.has(vmid));
}

/** A misspelled storage must not look empty. A removed one is still known. */
async function assertStorageKnown({ store }: ReplicationRuntime, clusterId: string, storage: string) {
  const names = (await store.prisma.storage.findMany({ where: { clusterId } })).map(({ name }) => name);
  if (names.includes(storage)) return;
  const message = `Cluster ${clusterId} has no storage "${storage}"${didYouMean(storage, names)}`;
  throw new JobError('INVALID_RUN_REQUEST', message, { field: ['storage'] });
}

/** Lists the replicas of the deleted originals that had a name. Refuses if their pools or guest types differ. */
function listOrphans(name: string, replicas: readonly Template[]): Template[] {
  const orphans = replicas.filter((row) => row.state === 'ORPHANED' && readLostProfile(row).name === name);
  const groups = Map.groupBy(
    orphans,
    (row) => `${row.kind}, pool ${getHomePool(readLostProfile(row)) ?? '(none)'}`,
  );
  if (groups.size <= 1) return orphans;
  const choices = [...groups].map(([label, rows]) => `${rows.map(({ vmid }) => vmid).join(' ')} (${label})`);
  const message = `Unrelated originals were named "${name}". Give the VMIDs of their replicas instead: ${choices.join(' or ')}.`;
  throw new JobError('IMAGE_AMBIGUOUS', message, { field: ['deletedSources'] });
}

/**
 * Checks whether the removals are blocked. If the cluster is unreachable, a dry run fails, but a real run
 * continues because its steps repeat the check.
 */
async function checkRemovals(
  { id, client }: EngineCluster,
  targets: readonly RequestedRemoval[],
  dryRun: boolean,
): Promise<PartitionedRemovals<RequestedRemoval>> {
  try {
    return await partitionRemovals({ client }, targets);
  } catch (error) {
    if (!isProxmoxError(error)) throw error;
    if (!dryRun) return { remove: [...targets], keep: [] };
    const message = `Cannot query cluster "${id}": ${error.message}`;
    throw new JobError('CLUSTER_UNREACHABLE', message, { cause: error });
  }
}

function toRequestedRemoval(
  row: Template | undefined,
  { clusterId, vmid }: { clusterId: string; vmid: number },
): RequestedRemoval {
  if (row === undefined || row.node === null) {
    throw new JobError(
      'TEMPLATE_NOT_FOUND',
      `Template ${vmid} was not found in cluster ${clusterId}. Check the VMID or scan the cluster.`,
    );
  }
  if (getTemplateRole(row) === 'link-copy') {
    const message = `${formatTemplate(row)} is a link copy. To delete it, first remove the link or add the name to its templates.exclude, and reload the server. Then pause cluster ${clusterId}, remove the copy's replicas, and run the destroy command that their removal prints.`;
    throw new JobError('NOT_A_REPLICA', message).suggest(
      `template-hub replicate remove --cluster ${clusterId} --source ${vmid}`,
    );
  }
  // A previous image follows no original. `resolveMarkerSources` finds the one that its marker names.
  const sourceVmid = row.state === 'PREVIOUS' ? 0 : row.sourceVmid;
  if (!row.isReplica || sourceVmid === null) {
    throw new JobError(
      'NOT_A_REPLICA',
      `${formatTemplate(row)} is an original; only replicas can be removed.`,
    );
  }
  if (row.replicate) {
    const message = `${formatTemplate(row)} is a registered base, which Template Hub never deletes. Delete it in Proxmox, and then remove its copies by their VMIDs.`;
    throw new JobError('NOT_A_REPLICA', message);
  }
  if (getTemplateRole(row) === 'class-base' && !row.isBaseCopy) {
    const owner = row.classId === null ? 'a class' : `class ${row.classId}`;
    throw new JobError(
      'NOT_A_REPLICA',
      `${formatTemplate(row)} is a base template of ${owner}, whose VMs depend on it. To remove the template, delete the class.`,
    ).suggest('template-hub class delete');
  }
  const { node, proxmoxName: name, kind } = row;
  return {
    vmid,
    node,
    name,
    sourceVmid,
    lostSourceName: findLostSourceName(row),
    guestKind: fromRowKind(kind),
    cause: 'REQUESTED',
  };
}
