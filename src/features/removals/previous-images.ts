/** Stores the choices of `plan/previous-images.ts`, and checks the kept copy before each of its siblings is deleted. */
import {
  getReserveBytes,
  getStorageKey,
  hasForeignTask,
  inspectVmid,
  isPlannedGuest,
} from '../../guests/index.ts';
import { readLostProfile } from '../../inventory/lineage/adoption.ts';
import { isCopiedDisk } from '../../inventory/lineage/generation.ts';
import { formatProfile, readProfile, type TemplateProfile } from '../../inventory/lineage/profile.ts';
import type { ClusterObservation } from '../../inventory/observation.ts';
import { computeKeptUntil, getImageKey, hasExpired, isIntactCopy } from '../../inventory/previous-images.ts';
import { hasLostDisk } from '../../inventory/scan/volumes.ts';
import { readSizes } from '../../inventory/storage-sizes.ts';
import type { TemplateRow } from '../../inventory/template-rows.ts';
import { StepFailure, type StepContext } from '../../jobs/index.ts';
import { ignoreProxmoxError } from '../../proxmox/errors.ts';
import { partitionPlannedRemovals, type PreviousImageInput } from '../replication/index.ts';
import {
  choosePreviousImage,
  dateImage,
  findKeptCopy,
  readFormerProfile,
  sharesLimit,
  sum,
  type ImageCopy,
  type ImageHistory,
} from './plan/previous-images.ts';

/** An image whose replicas have been replaced. */
interface ReplacedImage {
  /** The original that has taken its place. */
  readonly replacement: TemplateRow;
  readonly profile: TemplateProfile;
  /** All of its replicas, including those whose nodes still need them or are off. */
  readonly siblings: readonly TemplateRow[];
  readonly times: { readonly currentSince: Date; readonly replacedAt: Date; readonly keptUntil: Date };
  /** The previous images that it may displace. */
  readonly previous: readonly TemplateRow[];
}

/**
 * Chooses one replica of each image among `input.vmids`, and stores it as a previous image. If none has room, stores that
 * instead. Either releases the others. Returns whether anything was stored.
 */
export async function keepPreviousImages(input: PreviousImageInput): Promise<boolean> {
  const { store, observation, vmids } = input;
  const decided = new Set<number>();
  for (const vmid of vmids) {
    if (decided.has(vmid)) continue;
    // The rows are read for each image, because the choice for one can change those of another with its name.
    const rows = await store.prisma.template.findMany({
      where: {
        clusterId: observation.clusterId,
        OR: [{ state: { in: ['OUTDATED', 'PREVIOUS'] } }, { isReplica: false, state: 'PRESENT' }],
      },
    });
    const image = await describeImage(vmid, rows, input);
    if (!image) continue;
    await storeChoice(input, image, await choose(input, image));
    for (const sibling of image.siblings) decided.add(sibling.vmid);
  }
  return decided.size > 0;
}

/** Returns undefined if the image has its kept copy. If that was lost, the next one inherits its deadline. */
async function describeImage(
  vmid: number,
  rows: readonly TemplateRow[],
  input: PreviousImageInput,
): Promise<ReplacedImage | undefined> {
  const { at } = input.observation;
  const replica = rows.find((row) => row.vmid === vmid);
  const replacement = rows.find((row) => row.vmid === replica?.sourceVmid);
  if (!replica || !replacement || findKeptCopy(replica, rows)) return undefined;
  const profile = readFormerProfile(replica, replacement);
  const siblings = rows.filter(
    (row) => row.state === 'OUTDATED' && getImageKey(row) === getImageKey(replica),
  );
  const previous = rows
    .filter((row) => row.state === 'PREVIOUS' && isIntactCopy(row) && !hasExpired(row, at))
    // Images whose dates were lost with the database are never displaced, because any of them may be the good one.
    .filter((row) => row.replacedAt !== null && sharesLimit(profile, readLostProfile(row)));
  const { currentSince, replacedAt } = dateImage({
    original: profile,
    replacement: readProfile(replacement),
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
  { store: { prisma }, observation: { clusterId, at } }: PreviousImageInput,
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
    .filter((row) => sharesLimit(readProfile(row), profile))
    .filter((row) => replicas.some(({ buildId }) => buildId === row.buildId))
    .map((row) => ({ from: readProfile(row).discoveredAt, until: row.missingSince?.getTime() ?? at }));
}

async function choose(input: PreviousImageInput, { replacement, siblings, previous, times }: ReplacedImage) {
  const { client, signal, policy } = input;
  const replicas = siblings.filter(({ vmid }) => input.vmids.includes(vmid));
  const vmids = [...replicas, ...previous].map(({ vmid }) => vmid);
  const observation = await readSizes(client, input.observation, {
    vmids: [...vmids, replacement.vmid],
    signal,
  });
  const targets = observation.templates.flatMap(({ vmid, node, details }) =>
    vmids.includes(vmid) && details?.marker ? { vmid, node, sourceVmid: details.marker.source } : [],
  );
  const { keep } = await partitionPlannedRemovals({ client, signal }, targets);
  const lasting = keep.filter(
    ({ reason }) => reason.code === 'HAS_LINKED_CLONES' || reason.code === 'PROTECTED',
  );
  const describe = ({ vmid, currentSince, replacedAt }: TemplateRow): ImageCopy => ({
    vmid,
    currentSince: Number(currentSince),
    replacedAt: Number(replacedAt),
    mustStay: lasting.some((target) => target.vmid === vmid),
    bytes: measureDisks(observation, vmid),
  });
  const free = observation.storages.flatMap(({ available, total = 0, ...storage }) =>
    available === undefined
      ? []
      : [[getStorageKey(storage), available - getReserveBytes(total, policy.reservePercent)] as const],
  );
  const doubtful = await listDoubtfulCopies(input, replicas);
  return choosePreviousImage(
    replicas.map((row) => ({ ...describe({ ...row, ...times }), isDoubtful: doubtful.has(row.vmid) })),
    {
      previous: previous.map(describe),
      free: new Map(free),
      rebuildBytes: sum(measureDisks(observation, replacement.vmid).values()),
    },
  );
}

/** Returns the VMIDs of the replicas that fail a recovery's check for foreign tasks, or whose tasks cannot be read. */
async function listDoubtfulCopies(
  input: PreviousImageInput,
  replicas: readonly TemplateRow[],
): Promise<Set<number>> {
  const doubtful = new Set<number>();
  for (const { vmid, node } of replicas) {
    const check = hasForeignTask(input, input.observation, { vmid, node: node ?? '' });
    if ((await ignoreProxmoxError(check)) ?? true) doubtful.add(vmid);
  }
  return doubtful;
}

/**
 * Returns the bytes of a template's disks by storage key. LVM-thin does not report the data of a template, which is then
 * at most its size, and at most what the storage holds.
 */
function measureDisks({ templates, storages }: ClusterObservation, vmid: number): Map<string, number> {
  const template = templates.find((item) => item.vmid === vmid);
  const bytes = new Map<string, number>();
  for (const storage of storages.filter(({ node }) => node === template?.node)) {
    const { name, written, total = Infinity, available = 0 } = storage;
    const disks =
      template?.details?.disks.filter((disk) => isCopiedDisk(disk) && disk.storage === name) ?? [];
    const data = sum(disks.map(({ volume = '', size = 0 }) => written?.get(volume) ?? size));
    if (disks.length > 0) bytes.set(getStorageKey(storage), Math.min(data, total - available));
  }
  return bytes;
}

function storeChoice(
  { store, observation: { clusterId, at }, vmids }: PreviousImageInput,
  { replacement, profile, siblings, previous, times }: ReplacedImage,
  choice: ReturnType<typeof choosePreviousImage>,
): Promise<void> {
  const now = new Date(at);
  const whereSibling = { id: { in: siblings.map(({ id }) => id) } };
  return store.transaction(async ({ template }) => {
    await template.updateMany({
      where: { id: replacement.id },
      data: { previousLostAt: choice ? null : now },
    });
    await template.updateMany({ where: whereSibling, data: times });
    if (!choice) {
      // A replica that is replaced later may have more room, so only these are released.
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
        sourceProfile: formatProfile(profile),
        integrity: 'VERIFIED',
        integrityDetail: null,
      },
    });
    for (const { vmid, buildId, replacedAt } of previous) {
      if (!choice.dropped.some((image) => image.vmid === vmid)) continue;
      // Siblings that linked clones or an outage have kept must not bring the image back.
      await template.updateMany({ where: { clusterId, buildId, replacedAt }, data: { keptUntil: now } });
    }
  });
}

/**
 * Asks Proxmox whether the previous image that stays in place of a replica is still intact.
 *
 * @throws {StepFailure} `PREVIOUS_IMAGE_PENDING` if it is not. The next plan then keeps another replica.
 */
export async function checkKeptCopy(
  { store, client, clock, signal }: StepContext,
  key: { clusterId: string; vmid: number },
): Promise<void> {
  const { template } = store.prisma;
  const replica = await template.findFirst({ where: { ...key, state: 'OUTDATED' } });
  if (!replica || hasExpired(replica, clock.now())) return;
  const kept = findKeptCopy(
    replica,
    await template.findMany({ where: { clusterId: key.clusterId, state: 'PREVIOUS' } }),
  );
  if (!kept) return;
  const guest = await inspectVmid(client, kept.vmid, signal);
  const isIntact =
    guest.state === 'present' &&
    isPlannedGuest(guest, { generation: kept.generation, isTemplate: true }) &&
    !(await hasLostDisk({ node: guest.address.node, disks: guest.config.disks }, { client, signal }));
  if (isIntact) return;
  const message = `Template ${key.vmid} is kept because the previous image ${kept.vmid} was deleted or changed.`;
  throw new StepFailure('replan', { code: 'PREVIOUS_IMAGE_PENDING', message });
}
