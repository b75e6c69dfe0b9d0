/** Stores the choices of `plan/previous-images.ts`, and checks the kept copy before each of its siblings is deleted. */
import {
  getReserveBytes,
  getStorageKey,
  hasForeignTask,
  inspectVmid,
  isPlannedTemplate,
  readTaskHistory,
} from '../../guests/index.ts';
import { getImageKey, isUnchangedCopy } from '../../inventory/images.ts';
import { readLostProfile } from '../../inventory/lineage/adoption.ts';
import { isCopiedDisk } from '../../inventory/lineage/generation.ts';
import { formatProfile, readProfile, type TemplateProfile } from '../../inventory/lineage/profile.ts';
import type { FamilyLookup } from '../../inventory/lineage/successors.ts';
import type { ClusterObservation } from '../../inventory/observation.ts';
import { computeKeptUntil, hasExpired } from '../../inventory/previous-images.ts';
import { hasLostDisk } from '../../inventory/scan/volumes.ts';
import { readSizes } from '../../inventory/storage-sizes.ts';
import type { TemplateRow } from '../../inventory/template-rows.ts';
import { StepFailure, type StepContext } from '../../jobs/index.ts';
import { ignoreProxmoxError } from '../../proxmox/errors.ts';
import type { GuestAddress } from '../../proxmox/guests/address.ts';
import { readEvaluation, type ClusterEvaluation } from '../placements/index.ts';
import { partitionPlannedRemovals, type PreviousImageInput } from '../replication/index.ts';
import type { RemovalContext } from './candidates.ts';
import type { GateInputs } from './inputs.ts';
import {
  choosePreviousImage,
  dateImage,
  findKeptCopy,
  findReplacementVmid,
  hasLostOriginal,
  isShortLived,
  listBuildsRevokedByAdmin,
  listCountedImages,
  listCurrentTemplates,
  readFormerProfile,
  sharesLimit,
  sum,
  type ImageCopy,
  type ImageHistory,
} from './plan/previous-images.ts';

interface ChoiceInput extends PreviousImageInput {
  readonly findFamily: FamilyLookup;
  readonly cluster: ClusterEvaluation;
}

/** An image whose replicas are about to be removed. */
interface OutgoingImage {
  /** The original that has taken its place, if any. */
  readonly replacement: TemplateRow | undefined;
  readonly profile: TemplateProfile;
  /** All of its replicas, including those whose nodes still need them or are off. */
  readonly siblings: readonly TemplateRow[];
  readonly times: { readonly currentSince: Date; readonly replacedAt: Date; readonly keptUntil: Date };
  /** The existing previous images that may be evicted to keep this one. */
  readonly previous: readonly TemplateRow[];
}

/** Brings a cluster's previous images up to date before a run removes anything. Returns whether anything was stored. */
export async function keepPreviousImages(
  { inputs, store, clock }: RemovalContext,
  input: PreviousImageInput,
): Promise<boolean> {
  const hasExpiredAny = await expireRevokedImages(inputs, input);
  if (input.vmids.length === 0) return hasExpiredAny;
  const { clusters } = await readEvaluation({ store, clock });
  const cluster = clusters.find(({ id }) => id === input.observation.clusterId);
  if (!cluster) return hasExpiredAny;
  const findFamily = await inputs.loadFamilyLookup(store.prisma, cluster.id);
  return (await chooseImages({ ...input, findFamily, cluster })) || hasExpiredAny;
}

/** Expires the previous images whose build an administrator has revoked. */
async function expireRevokedImages(
  inputs: GateInputs,
  { store, observation: { clusterId, at } }: PreviousImageInput,
): Promise<boolean> {
  const now = new Date(at);
  const images = await store.prisma.template.findMany({
    where: { clusterId, state: 'PREVIOUS', keptUntil: { gt: now } },
    select: { id: true, buildId: true },
  });
  if (images.length === 0) return false;
  const versions = (await inputs.readGateFamilies(store.prisma)).flatMap((family) => family.versions);
  const revoked = listBuildsRevokedByAdmin(versions, at);
  const ids = images.filter(({ buildId }) => revoked.includes(buildId ?? '')).map(({ id }) => id);
  if (ids.length === 0) return false;
  await store.transaction(({ template }) =>
    template.updateMany({ where: { id: { in: ids } }, data: { keptUntil: now } }),
  );
  return true;
}

/**
 * Chooses one replica of each image among `input.vmids`, and stores it as a previous image. If there is no space for
 * any, records that the image is not kept. In both cases, the other replicas can then be removed. Returns whether
 * anything was stored.
 */
async function chooseImages(input: ChoiceInput): Promise<boolean> {
  const { store, client, signal, observation, vmids } = input;
  let sized: ClusterObservation | undefined;
  const decided = new Set<number>();
  for (const vmid of vmids) {
    if (decided.has(vmid)) continue;
    // Reload the rows for each image, because keeping one image can evict another with the same name.
    const rows = await store.prisma.template.findMany({
      where: { clusterId: observation.clusterId, state: { not: 'MISSING' } },
    });
    const image = await describeImage(vmid, rows, input);
    if (!image) continue;
    sized ??= await readSizes(client, observation, { vmids: rows.map((row) => row.vmid), signal });
    await storeChoice(input, image, await choose({ ...input, observation: sized }, image, rows));
    for (const sibling of image.siblings) decided.add(sibling.vmid);
  }
  return decided.size > 0;
}

/**
 * Describes the image of a replica that is about to be removed. Returns undefined if a copy of that image is already
 * kept. If the kept copy was lost, the original retention period still applies.
 */
async function describeImage(
  vmid: number,
  rows: readonly TemplateRow[],
  input: ChoiceInput,
): Promise<OutgoingImage | undefined> {
  const { at } = input.observation;
  const replica = rows.find((row) => row.vmid === vmid);
  if (!replica || !hasLostOriginal(replica) || findKeptCopy(replica, rows)) return undefined;
  const replacementVmid = findReplacementVmid(replica, input.cluster, input.findFamily);
  const replacement = rows.find((row) => row.vmid === replacementVmid);
  // An orphan's replacement may be several versions later, so its discovery does not show when the image was replaced.
  const directReplacement = replica.state === 'OUTDATED' ? replacement : undefined;
  const profile = readFormerProfile(replica, directReplacement);
  const siblings = rows.filter((row) => hasLostOriginal(row) && getImageKey(row) === getImageKey(replica));
  const previous = listCountedImages(profile, rows, { now: at, findFamily: input.findFamily });
  const { currentSince, replacedAt } = dateImage({
    original: profile,
    replacement: directReplacement && readProfile(directReplacement),
    replica,
    earlier: previous.map(readLostProfile),
    namesakes: await readNamesakes(input, profile),
    copiedAt: Math.min(...siblings.map((row) => Number(row.discoveredAt ?? row.createdAt))),
    now: at,
  });
  const times = {
    currentSince: replica.currentSince ?? new Date(currentSince),
    replacedAt: replica.replacedAt ?? new Date(replacedAt),
    keptUntil: replica.keptUntil ?? computeKeptUntil(at, input.policy.keepPreviousDays),
  };
  return { replacement, profile, siblings, times, previous };
}

/**
 * Returns when each original with the profile's name existed, in epoch milliseconds. Originals without replicas, such as
 * copies made by hand, are omitted, because they never replaced an image on other nodes.
 */
async function readNamesakes(
  { store: { prisma }, observation: { clusterId, at }, findFamily }: ChoiceInput,
  profile: TemplateProfile,
): Promise<ImageHistory['namesakes']> {
  const originals = await prisma.template.findMany({
    where: { clusterId, isReplica: false, name: profile.name },
  });
  const replicas = await prisma.template.findMany({
    where: { clusterId, isReplica: true, buildId: { in: originals.flatMap(({ buildId }) => buildId ?? []) } },
    select: { buildId: true },
  });
  return originals
    .filter((row) => sharesLimit(readProfile(row), profile, findFamily))
    .filter((row) => replicas.some(({ buildId }) => buildId === row.buildId))
    .map((row) => ({ from: readProfile(row).discoveredAt, until: row.missingSince?.getTime() ?? at }));
}

async function choose(
  input: ChoiceInput,
  { replacement, siblings, previous, times }: OutgoingImage,
  rows: readonly TemplateRow[],
) {
  const { client, signal, policy, observation } = input;
  const replicas = siblings.filter(({ vmid }) => input.vmids.includes(vmid));
  const vmids = [...replicas, ...previous].map(({ vmid }) => vmid);
  const current = listCurrentTemplates(rows, input.cluster.retiredOrphans).map(({ vmid }) => vmid);
  const targets = observation.templates.flatMap(({ vmid, node, details }) =>
    vmids.includes(vmid) && details?.marker ? { vmid, node, sourceVmid: details.marker.source } : [],
  );
  const { keep } = await partitionPlannedRemovals({ client, signal }, targets);
  const undeletable = keep.filter(
    ({ reason }) => reason.code === 'HAS_LINKED_CLONES' || reason.code === 'PROTECTED',
  );
  const describe = ({ vmid, currentSince, replacedAt }: TemplateRow): ImageCopy => ({
    vmid,
    currentSince: Number(currentSince),
    replacedAt: Number(replacedAt),
    mustStay: undeletable.some((target) => target.vmid === vmid),
    bytes: measureDisks(observation, [vmid]),
  });
  const free = observation.storages.flatMap(({ available, total = 0, ...storage }) =>
    available === undefined
      ? []
      : [[getStorageKey(storage), available - getReserveBytes(total, policy.reservePercent)] as const],
  );
  const sizes = observation.storages.flatMap(({ total, ...storage }) =>
    total ? [[getStorageKey(storage), total] as const] : [],
  );
  const possiblyModified = await listPossiblyModified(input, replicas);
  return choosePreviousImage(
    replicas.map((row) => ({
      ...describe({ ...row, ...times }),
      mayBeModified: possiblyModified.has(row.vmid),
    })),
    {
      previous: previous.map(describe),
      free: new Map(free),
      total: new Map(sizes),
      current: measureDisks(observation, current),
      hasReplacement: replacement !== undefined,
      rebuildBytes: replacement ? sum(measureDisks(observation, [replacement.vmid]).values()) : 0,
    },
  );
}

/** Returns the VMIDs of the replicas that fail a recovery's checks for changes, or whose tasks cannot be read. */
async function listPossiblyModified(
  input: PreviousImageInput,
  replicas: readonly TemplateRow[],
): Promise<Set<number>> {
  const possiblyModified = new Set(replicas.flatMap((row) => (isUnchangedCopy(row) ? [] : row.vmid)));
  for (const { vmid, node } of replicas) {
    const check = hasForeignTask(input, input.observation, { vmid, node: node ?? '' });
    if ((await ignoreProxmoxError(check)) ?? true) possiblyModified.add(vmid);
  }
  return possiblyModified;
}

/**
 * Returns the space that some templates' disks use, in bytes by storage key. LVM-thin does not report a template's
 * usage, so the nominal disk size is used instead, capped at the storage's total usage.
 */
function measureDisks(
  { templates, storages }: ClusterObservation,
  vmids: readonly number[],
): Map<string, number> {
  const byNode = Map.groupBy(
    templates.filter(({ vmid }) => vmids.includes(vmid)),
    ({ node }) => node,
  );
  const bytes = new Map<string, number>();
  for (const storage of storages) {
    const { name, node, written, total = Infinity, available = 0 } = storage;
    const disks = (byNode.get(node) ?? [])
      .flatMap(({ details }) => details?.disks ?? [])
      .filter((disk) => isCopiedDisk(disk) && disk.storage === name);
    const data = sum(disks.map(({ volume = '', size = 0 }) => written?.get(volume) ?? size));
    // A shared storage has one key for all nodes.
    const key = getStorageKey(storage);
    if (disks.length > 0) bytes.set(key, Math.min((bytes.get(key) ?? 0) + data, total - available));
  }
  return bytes;
}

function storeChoice(
  { store, observation: { clusterId, at }, vmids, policy }: PreviousImageInput,
  { replacement, profile, siblings, previous, times }: OutgoingImage,
  choice: ReturnType<typeof choosePreviousImage>,
): Promise<void> {
  const now = new Date(at);
  const whereSibling = { id: { in: siblings.map(({ id }) => id) } };
  const whereDeleted = { clusterId, vmid: profile.vmid, state: 'MISSING' } as const;
  return store.transaction(async ({ template }) => {
    if (replacement || !isShortLived(times))
      await template.updateMany({
        where: replacement ? { id: replacement.id } : whereDeleted,
        data: { previousLostAt: choice ? null : now },
      });
    await template.updateMany({ where: whereSibling, data: times });
    if (!choice) {
      // Expire only the replicas that are being removed now. One that is replaced later may be on a storage with more
      // space.
      await template.updateMany({
        where: { ...whereSibling, vmid: { in: [...vmids] } },
        data: { keptUntil: now },
      });
      return;
    }
    await template.updateMany({
      where: { ...whereSibling, vmid: choice.kept.vmid },
      data: {
        state: 'PREVIOUS',
        sourceVmid: null,
        orphanedAt: null,
        versionId: null,
        mayBeNewer: false,
        previousLostAt: null,
        sourceProfile: formatProfile(profile),
        integrity: 'VERIFIED',
        integrityDetail: null,
      },
    });
    const dropped = previous.filter((row) => choice.dropped.some(({ vmid }) => vmid === row.vmid));
    // Expire all replicas of an evicted image. Otherwise, one that survived because of linked clones or an outage would
    // be chosen as the previous image again.
    for (const { buildId, replacedAt } of dropped)
      await template.updateMany({ where: { clusterId, buildId, replacedAt }, data: { keptUntil: now } });
    const deadlines = dropped.flatMap((row) => (isShortLived(row) ? [] : Number(row.keptUntil)));
    if (deadlines.length === 0) return;
    // An evicted image's row is not kept, so its retention start is recorded on the other images with the same name.
    await template.updateMany({
      where: { clusterId, vmid: { in: [choice.kept, ...previous].map(({ vmid }) => vmid) } },
      data: { previousLostAt: computeKeptUntil(Math.max(...deadlines), -policy.keepPreviousDays) },
    });
  });
}

/**
 * Asks Proxmox whether the previous image that stays in place of a replica is still intact.
 *
 * @throws {StepFailure} `PREVIOUS_IMAGE_PENDING` if it is not. The next plan then keeps another replica.
 */
export async function checkKeptCopy(
  context: StepContext,
  key: { clusterId: string; vmid: number },
): Promise<void> {
  const { store, clock } = context;
  const { template } = store.prisma;
  const replica = await template.findFirst({ where: { ...key, state: { in: ['OUTDATED', 'ORPHANED'] } } });
  if (!replica || hasExpired(replica, clock.now())) return;
  const kept = findKeptCopy(
    replica,
    await template.findMany({ where: { clusterId: key.clusterId, state: 'PREVIOUS' } }),
  );
  if (!kept || (await isStillIntact(context, kept))) return;
  const message = `Template ${key.vmid} is kept because the previous image ${kept.vmid} was deleted or changed.`;
  throw new StepFailure('replan', { code: 'PREVIOUS_IMAGE_PENDING', message });
}

/** Asks Proxmox whether a template still has the disks that the last scan recorded. */
export async function isStillIntact(
  { store, client, signal }: StepContext,
  kept: TemplateRow,
): Promise<boolean> {
  // A guest without a `vmgenid` keeps its generation if a backup is restored over it.
  const wasRestored = async (address: GuestAddress) => {
    const since = Math.floor(Number(kept.lastVerifiedAt) / 1000);
    return (await readTaskHistory(client, address, { since, signal })).restores.length > 0;
  };
  const guest = await inspectVmid(client, kept.vmid, signal);
  return (
    guest.state === 'present' &&
    (await isPlannedTemplate({ store, client, signal }, guest, kept.generation)) &&
    !(await hasLostDisk({ node: guest.address.node, disks: guest.config.disks }, { client, signal })) &&
    !(await wasRestored(guest.address))
  );
}
