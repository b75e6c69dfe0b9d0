/**
 * Adds the storage details that planners need but scans do not read: whether a ZFS storage is sparse, how much data
 * each disk holds, and how many guests use each storage.
 */
import type { ProxmoxClient } from '../proxmox/client.ts';
import {
  getVolumeUsage,
  listStorageContent,
  listStorageDefinitions,
  type StorageVolume,
} from '../proxmox/endpoints/storages.ts';
import { ignoreProxmoxError } from '../proxmox/errors.ts';
import type { Disk } from '../proxmox/guests/disks.ts';
import { diskContent, holdsDisks } from '../proxmox/storage-types.ts';
import { isIncompleteName } from './lineage/incomplete-name.ts';
import type { ClusterObservation, ObservedStorage } from './observation.ts';

interface Listings {
  reuse(key: string, now: number, list: () => Promise<StorageVolume[]>): Promise<StorageVolume[]>;
}

const noListings: Listings = { reuse: (_key, _now, list) => list() };

interface ReadOptions {
  /** Earlier listings of the cluster that may be reused. */
  listings?: Listings;
  signal?: AbortSignal;
}

interface SizeSubject {
  storages: ObservedStorage[];
  templates: readonly {
    vmid: number;
    node: string;
    details?: { digest?: string; disks: readonly Pick<Disk, 'drive' | 'storage' | 'volume'>[] };
  }[];
}

/** The storage types that report written data. LVM-thin reports 0 for a base volume (observed on Proxmox VE 9.2). */
const reportingTypes: ReadonlySet<string> = new Set(['dir', 'nfs', 'cifs', 'zfspool']);

/** Sets `sparse` on all storages, and `written` for the templates in `vmids`. Omits what cannot be read. */
export async function readSizes<Subject extends SizeSubject>(
  client: ProxmoxClient,
  subject: Subject,
  { vmids, listings = noListings, signal }: ReadOptions & { vmids: readonly number[] },
): Promise<Subject> {
  const definitions = subject.storages.some(({ type }) => type === 'zfspool')
    ? await ignoreProxmoxError(listStorageDefinitions(client, { signal }))
    : [];
  const templates = subject.templates.filter(({ vmid }) => vmids.includes(vmid));
  const measure = async (storage: ObservedStorage): Promise<ObservedStorage> => {
    const address = { node: storage.node, storage: storage.name };
    const read = async ({ vmid, volume, digest }: { vmid: number; volume: string; digest?: string }) => {
      const list = () => listStorageContent(client, address, { vmid, signal });
      const request =
        storage.type === 'zfspool'
          ? getVolumeUsage(client, { ...address, volume }, { signal })
          : listings
              .reuse(`${storage.node}/${volume}/${digest}`, client.clock.now(), list)
              .then((listed) => listed.find((entry) => entry.volume === volume)?.used);
      const used = await ignoreProxmoxError(request);
      return used ? [[volume, used] as const] : [];
    };
    const entries = await Promise.all(listMeasurable(storage, templates).map(read));
    const sparse = definitions?.find((entry) => entry.storage === storage.name)?.sparse;
    return { ...storage, sparse, written: new Map(entries.flat()) };
  };
  const storages = await Promise.all(subject.storages.map(measure));
  signal?.throwIfAborted();
  return { ...subject, storages };
}

/**
 * Fills in optimistic values in place of `readSizes` and `countGuests`, without sending requests. Disks are assumed to
 * be almost empty, and the storage with the most free space is assumed to hold the most guests, so that it is
 * preferred. A draft plan based on these values includes every copy that may turn out to fit.
 */
export function assumeSmallestSizes(observation: ClusterObservation): ClusterObservation {
  const byNode = Map.groupBy(observation.templates, ({ node }) => node);
  const storages = observation.storages.map((storage) => {
    const volumes = listMeasurable(storage, byNode.get(storage.node) ?? []);
    const written = new Map(volumes.map(({ volume }) => [volume, 1]));
    return { ...storage, sparse: true, written, guests: storage.available };
  });
  return { ...observation, storages };
}

/** Matches a base volume, unless it is a linked clone, whose usage excludes the data of its parent. */
const independentBase = /^[^:]+:(?:\d+\/)?base(?:vol)?-[^/]*$/;

function listMeasurable({ node, name, type, active }: ObservedStorage, templates: SizeSubject['templates']) {
  if (!active || !reportingTypes.has(type)) return [];
  return templates
    .filter((template) => template.node === node)
    .flatMap(({ vmid, details }) =>
      (details?.disks ?? [])
        .filter((disk) => disk.storage === name && !/^(?:efi|tpm|unused)/.test(disk.drive))
        .flatMap(({ volume = '' }) =>
          independentBase.test(volume) ? { vmid, volume, digest: details?.digest } : [],
        ),
    );
}

/**
 * Counts the guests on each storage (`guests`), for nodes that have more than one storage for guest disks. The counts
 * guide the choice of a storage for copies. Templates and incomplete copies are not counted, because Template Hub's
 * earlier choices would otherwise reinforce themselves. A listing that fails counts as empty.
 */
export async function countGuests(
  client: ProxmoxClient,
  observation: ClusterObservation,
  { listings = noListings, signal }: ReadOptions = {},
): Promise<ClusterObservation> {
  const regularGuests = observation.guests.filter(
    ({ template, name }) => !template && !isIncompleteName(name),
  );
  const candidates = observation.storages.filter(({ active, content }) => active && holdsDisks(content));
  const count = async (storage: ObservedStorage): Promise<ObservedStorage> => {
    const { node, name } = storage;
    const guests = regularGuests.filter((guest) => guest.node === node);
    const choices = candidates.filter((other) => other.node === node);
    if (choices.length < 2 || !choices.includes(storage)) return storage;
    const contents = new Set(guests.map(({ kind }) => diskContent[kind]));
    const lists = await Promise.all(
      [...contents]
        .filter((content) => storage.content.includes(content))
        .map((content) => {
          const list = () => listStorageContent(client, { node, storage: name }, { content, signal });
          return ignoreProxmoxError(listings.reuse(`${node}/${name}/${content}`, client.clock.now(), list));
        }),
    );
    const owners = new Set(lists.flatMap((volumes = []) => volumes.map(({ vmid }) => vmid)));
    return { ...storage, guests: guests.filter(({ vmid }) => owners.has(vmid)).length };
  };
  const storages = await Promise.all(observation.storages.map(count));
  signal?.throwIfAborted();
  return { ...observation, storages };
}
