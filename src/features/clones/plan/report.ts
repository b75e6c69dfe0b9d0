/** Assigns a cluster's guests to the images of one name, and says what the result may lack. */
import { getTemplateRole } from '../../../domain/template-role.ts';
import { matchClone } from '../../../guests/index.ts';
import { fingerprintGeneration, fingerprintIdentity } from '../../../inventory/lineage/generation.ts';
import { findMarkers, parseMarker } from '../../../inventory/lineage/marker.ts';
import { matchesRow } from '../../../inventory/moves/evidence.ts';
import type { TemplateRow } from '../../../inventory/template-rows.ts';
import type { GuestResource, StorageResource } from '../../../proxmox/endpoints/cluster-resources.ts';
import type { GuestConfig } from '../../../proxmox/endpoints/guest-config.ts';
import { requiredTo } from '../../../proxmox/privileges.ts';
import { indexByCreationTime, wasReopened, type Image } from './images.ts';
import { judgeOldVolume, type HistoryTask } from './old-volumes.ts';

/** `config` is undefined if the guest could not be read. */
type Guest = Pick<GuestResource, 'kind' | 'vmid' | 'node' | 'status'> & { readonly config?: GuestConfig };

export interface ClusterReading {
  readonly readAt: Date;
  readonly guests: readonly Guest[];
  readonly storages: readonly Pick<StorageResource, 'storage' | 'shared'>[];
  readonly offlineNodes: readonly string[];
  readonly seesAllGuests: boolean;
  /** The tasks of each template that may have an old volume, by VMID. */
  readonly histories: ReadonlyMap<number, readonly HistoryTask[]>;
}

export interface Clone extends Pick<Guest, 'vmid' | 'node' | 'status'> {
  readonly name: string;
  readonly isTemplate: boolean;
  readonly evidence: 'LINKED' | 'DESCENDANT' | 'POSSIBLE';
  /** The template whose base volume a linked clone uses. */
  readonly baseVmid?: number;
}

export interface ClonedImage extends Image {
  readonly clones: readonly Clone[];
}

export interface CloneReport extends Pick<ClusterReading, 'readAt' | 'offlineNodes' | 'seesAllGuests'> {
  readonly clusterId: string;
  readonly images: readonly ClonedImage[];
  readonly possiblyRelated: readonly Clone[];
  readonly unreadableGuests: number;
  readonly isComplete: boolean;
  readonly caveats: readonly string[];
}

const traceless =
  "Some clones leave no trace, such as a full or LVM-thin clone of a container's original, or a clone of an image that is no longer kept. Disks that only a snapshot uses are not checked.";

/** @param rows - All template rows of the cluster. */
export function reportClones(
  images: readonly Image[],
  rows: readonly TemplateRow[],
  reading: ClusterReading,
): Omit<CloneReport, 'clusterId'> {
  const { readAt, guests, offlineNodes, seesAllGuests } = reading;
  const sources = images.flatMap((image) => image.rows.map((row) => toSource(image, row, rows, reading)));
  const own = [
    ...rows.filter((row) => getTemplateRole(row) === 'replica'),
    ...images.flatMap((image) => image.rows).filter(({ isClassTemplate }) => !isClassTemplate),
  ];
  const byCreationTime = indexByCreationTime(images, rows);
  // Whatever blocks a deletion is listed, even a new original that is a linked clone of the old one.
  const found = guests.flatMap((guest) =>
    assignGuest(guest, sources, byCreationTime).filter(
      ({ evidence }) => evidence === 'LINKED' || !isOwn(guest, own),
    ),
  );
  const unreadableGuests = guests.filter(({ config }) => !config).length;
  const changed = sources.filter(({ hasChanged }) => hasChanged).map(({ vmid }) => vmid);
  // An image is labeled with its template's VMID, so no guest is listed under it while another guest has that VMID.
  const byImage = Map.groupBy(found, ({ image }) =>
    image && changed.includes(image.template.vmid) ? undefined : image,
  );
  const gaps = [
    offlineNodes.length > 0 && `The guests on offline nodes were not checked: ${offlineNodes.join(', ')}.`,
    unreadableGuests > 0 && `${unreadableGuests} of ${guests.length} guests could not be read.`,
    !seesAllGuests &&
      `The Proxmox account cannot see all guests. It needs ${requiredTo.readGuests} on /vms and below.`,
    changed.length > 0 && `These templates have just changed: ${changed.join(', ')}. Ask again in a minute.`,
  ].filter((gap) => gap !== false);
  return {
    readAt,
    images: images
      .map((image) => ({ ...image, clones: byImage.get(image) ?? [] }))
      .filter(
        ({ template, clones }, index) => index === 0 || template.state !== 'MISSING' || clones.length > 0,
      ),
    possiblyRelated: byImage.get(undefined) ?? [],
    offlineNodes,
    unreadableGuests,
    seesAllGuests,
    isComplete: gaps.length === 0,
    caveats: [...gaps, traceless],
  };
}

/** The last scan and the reading differ in age, so the guest with a row's VMID may be another template. */
function toSource(
  image: Image,
  row: TemplateRow,
  rows: readonly TemplateRow[],
  { guests, storages, histories }: ClusterReading,
) {
  const guest = guests.find(({ vmid }) => vmid === row.vmid);
  const isLocal = (name?: string) => storages.some(({ storage, shared }) => storage === name && !shared);
  const volumes = guest?.config?.disks
    .filter(({ base }) => base)
    .map(({ storage, volume }) => ({ storage, volume, node: isLocal(storage) ? guest.node : undefined }));
  const exists = row.state !== 'MISSING';
  const hasChanged =
    guest?.config !== undefined && (exists || guest.config.template) && !isRecorded(guest, rows);
  // A new class base has no recorded generation until the next scan, but its students' markers already name it.
  const generation =
    row.generation ?? (exists && guest?.config ? fingerprintGeneration(guest.kind, guest.config) : undefined);
  return {
    image,
    vmid: row.vmid,
    volumes: exists || hasChanged ? volumes : [],
    config: exists || hasChanged ? guest?.config : undefined,
    history: histories.get(row.vmid) ?? [],
    builds: generation ? [...image.builds, generation] : image.builds,
    baseGeneration: row.isClassTemplate ? generation : undefined,
    markers: exists ? findMarkers(guest?.config?.description) : [],
    createdAt: row.builtAt ? row.builtAt.getTime() / 1000 : undefined,
    hasChanged,
  };
}

type Source = ReturnType<typeof toSource>;

/** Returns one entry for each template that a guest is linked to, or else at most one. */
function assignGuest(
  { vmid, node, status, config }: Guest,
  candidates: readonly Source[],
  byCreationTime: ReadonlyMap<number | undefined, Image>,
): (Clone & { image?: Image })[] {
  if (!config) return [];
  const match = matchClone({ node, config }, candidates);
  const clone = { vmid, node, status, name: config.name ?? `VM ${vmid}`, isTemplate: config.template };
  const links = candidates.flatMap((source) => {
    const { vmid: baseVmid, config: base, history, image, hasChanged } = source;
    const link =
      match?.evidence === 'BASE_VOLUME' && match.sources.includes(source)
        ? 'PROVEN'
        : base && judgeOldVolume(config, { vmid: baseVmid, config: base }, history);
    return link ? { baseVmid, image: link === 'PROVEN' && !hasChanged ? image : undefined } : [];
  });
  if (links.length > 0) return links.map((link) => ({ ...clone, ...link, evidence: 'LINKED' }));
  if (!match || match.evidence === 'MARKED_VMID') return [];
  const image = match.evidence === 'MARKED_BUILD' && findMarkedImage(config, match.sources, candidates);
  if (image) return [{ ...clone, evidence: 'DESCENDANT', image }];
  return [{ ...clone, evidence: 'POSSIBLE', image: byCreationTime.get(config.createdAt) }];
}

/**
 * Returns the image that a guest's marker names, unless another image could have passed on the same marker. That may be
 * an image with the same build, an original that has inherited the marker, or the earlier content of a reopened
 * original, even if no copy of it is left.
 */
function findMarkedImage(
  { description }: GuestConfig,
  withBuild: readonly Source[],
  candidates: readonly Source[],
): Image | undefined {
  const parents = findMarkers(description).flatMap(({ vmid, token, generation }) =>
    candidates.filter(
      ({ markers, baseGeneration }) =>
        baseGeneration === generation ||
        markers.some((marker) => marker.vmid === vmid && marker.token === token),
    ),
  );
  const [image, ...others] = new Set([...withBuild, ...parents].map((source) => source.image));
  if (!image || others.length > 0) return undefined;
  return parents.length > 0 || !wasReopened(image.template) ? image : undefined;
}

/** Returns whether a guest is one of `rows`, or a replica that has no row yet. An inherited marker does not count. */
function isOwn(guest: Guest, rows: readonly TemplateRow[]): boolean {
  if (isRecorded(guest, rows)) return true;
  const marker = parseMarker(guest.config?.description, guest.vmid);
  if (marker?.kind !== 'replica') return false;
  return marker.guest === undefined || marker.guest === fingerprintIdentity(guest.config?.options ?? {});
}

function isRecorded({ vmid, kind, node, config }: Guest, rows: readonly TemplateRow[]): boolean {
  if (!config?.template) return false;
  return rows
    .filter((row) => row.vmid === vmid && row.state !== 'MISSING')
    .some((row) => row.generation === null || matchesRow({ address: { vmid, kind, node }, config }, row));
}
