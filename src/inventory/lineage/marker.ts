import { hash } from 'node:crypto';
import { isKeylessMarkerFor, spellMarkerKind } from '../earlier-forms.ts';

const markerKinds = [
  'replica',
  'class-base',
  'teacher',
  'student',
  'link-copy',
  'original',
  'recovery',
] as const;

/**
 * The role of a guest that has a lineage marker. `link-copy` is a copy transferred from another cluster.
 * `original` is a former replica that replaces a lost original.
 * `recovery` is an unfinished original, whose source is a kept copy. It loses the marker once it is finished.
 * `transit` is the temporary clone used for such a transfer; this kind is inferred and never stored.
 */
export type MarkerKind = (typeof markerKinds)[number] | 'transit';

/** The cross-cluster transfer that created a guest. */
export interface MarkerTransfer {
  /** Source cluster ID. */
  from: string;
  /** Target cluster ID. */
  to: string;
  /** VMID of the temporary clone in the source cluster. */
  via: number;
  /** When the transfer started, in epoch seconds. Used to determine which copy of a template is newest. */
  at: number;
}

/** The source of a copy transferred from another cluster. */
export interface RemoteOrigin {
  clusterId: string;
  vmid: number;
  generation?: string;
  /** Start of the transfer, in epoch seconds. */
  at: number;
}

/** A lineage record, written to a guest's description by the clone request that creates the guest. */
export interface Marker {
  kind: MarkerKind;
  /**
   * The marked guest's VMID. Clones inherit descriptions (`clone_vm` in qemu-server), so a marker with a different
   * VMID does not apply.
   */
  vmid: number;
  /** VMID of the source, which is an original or a class base, never a replica. */
  source: number;
  /** The source's generation when copying started, `unknownGeneration`, or a `formatPublishedGeneration`. */
  generation: string;
  /** The build ID, in the format of a generation. Not every marker has one. */
  build?: string;
  /** The class's ID in the database that wrote the marker. Another database can give it to another class. */
  classId?: number;
  /** The class's `markerKey`. Not every marker of a class has one (see `isKeylessMarkerFor`). */
  classKey?: string;
  /** The transfer that brought the guest from another cluster; undefined for local copies. */
  transfer?: MarkerTransfer;
  /** Token of the step that created the guest: up to 64 letters, digits, `-` and `_`. */
  token: string;
  /** The marked guest's identity (see `fingerprintIdentity`). Added when the guest becomes a template. */
  guest?: string;
  /** The marker's signature (see `signMarker`). Parsing a marker does not verify the signature. */
  signature?: string;
}

/** The value stored in a marker if the source's generation is unknown. */
export const unknownGeneration = '0'.repeat(16);

/** The token used in the lineage marker of an existing template that was registered as a class base. */
export const registeredToken = 'registered';

/**
 * The token used in the lineage marker of a replica that the legacy application created. Such a marker identifies
 * the replica's original, but does not authorize Template Hub to delete the replica.
 */
export const legacyToken = 'legacy';

/** Proxmox's limit for guest descriptions, in characters (`description` in qemu-server's configuration schema). */
export const maxDescriptionLength = 8192;

const markerLine =
  /^(template-hub: v1 kind=([a-z-]+) vmid=([1-9]\d{2,8}) source=([1-9]\d{2,8}) generation=([0-9a-f]{16}|published-[\w-]{1,24})(?: build=([0-9a-f]{16}|published-[\w-]{1,24}))?(?: class=([1-9]\d{0,8})(?: key=([a-z0-9]{1,32}))?)?(?: from=([A-Za-z0-9][\w.-]{0,49}) to=([A-Za-z0-9][\w.-]{0,49}) via=([1-9]\d{2,8}) at=(\d{1,11}))? token=([A-Za-z0-9_-]{1,64})(?: guest=([0-9a-f]{16}))?(?: sig=([0-9a-f]{32}))?) check=([0-9a-f]{8})$/;

const anyMarkerLine = /^\s*template-hub: v\d/;

/** The columns that identify a class in lineage markers. */
export interface MarkedClass {
  readonly id: number;
  readonly markerKey: string | null;
}

/**
 * Returns whether a marker was written for the class. A marker without a key can only be compared by ID, so the
 * caller must have found the guest through one of the class's rows.
 */
export function isMarkedFor(
  marker: Pick<Marker, 'classId' | 'classKey'> | undefined,
  owner: MarkedClass,
): boolean {
  return marker?.classKey === owner.markerKey || isKeylessMarkerFor(marker, owner.id);
}

/** Formats a marker as one line, with a checksum to detect corruption. */
export function formatMarker(marker: Marker): string {
  const { kind, vmid, source, generation, build, classId, classKey, transfer, token } = marker;
  const buildPart = build === undefined ? '' : ` build=${build}`;
  const keyPart = classKey === undefined ? '' : ` key=${classKey}`;
  const classPart = classId === undefined ? '' : ` class=${classId}${keyPart}`;
  const transferPart = transfer === undefined ? '' : ` ${formatTransfer(transfer)}`;
  const text = `template-hub: v1 kind=${spellMarkerKind(kind)} vmid=${vmid} source=${source} generation=${generation}${buildPart}${classPart}${transferPart} token=${token}${formatProof(marker)}`;
  return `${text} check=${checksum(text)}`;
}

function formatProof({ guest, signature }: Marker): string {
  return `${guest ? ` guest=${guest}` : ''}${signature ? ` sig=${signature}` : ''}`;
}

function formatTransfer({ from, to, via, at }: MarkerTransfer): string {
  return `from=${from} to=${to} via=${via} at=${at}`;
}

/** Parses the unverified lineage marker for `vmid`. Ignores corrupt, inherited, legacy and `original` markers. */
export function parseMarker(description: string | undefined, vmid: number): Marker | undefined {
  return findMarkers(description).findLast(
    (marker) => marker.vmid === vmid && marker.token !== legacyToken && marker.kind !== 'original',
  );
}

/**
 * Returns the marker that identifies a guest as the temporary clone of a transfer. In that marker, `via` must
 * equal the guest's VMID and `from` must equal the ID of the guest's cluster.
 */
export function parseTransitMarker(
  description: string | undefined,
  { vmid, clusterId }: { vmid: number; clusterId: string },
): Marker | undefined {
  const found = findMarkers(description).findLast(
    ({ transfer }) => transfer?.via === vmid && transfer.from === clusterId,
  );
  return found && { ...found, kind: 'transit' };
}

/** Returns all valid lineage markers in a guest description, including those inherited by cloning. */
export function findMarkers(description = ''): Marker[] {
  return description.split(/\r?\n/).flatMap((line) => parseLine(line.trim()));
}

/** Removes all marker lines, including corrupt ones, from a description. */
export function stripMarkers(description = ''): string {
  const lines = description.split(/\r?\n/);
  if (!lines.some((line) => anyMarkerLine.test(line))) return description;
  return lines
    .filter((line) => !anyMarkerLine.test(line))
    .join('\n')
    .trimEnd();
}

/**
 * Appends a marker to the source's description. If the result would exceed Proxmox's limit, the description
 * is truncated and the marker is kept intact.
 */
export function markDescription(description: string | undefined, marker: Marker): string {
  const line = formatMarker(marker);
  const text = Array.from(stripMarkers(description).trimEnd());
  const maxLength = maxDescriptionLength - line.length - 2;
  const truncated = text.length <= maxLength ? text.join('') : `${text.slice(0, maxLength - 1).join('')}…`;
  return truncated === '' ? line : `${truncated}\n\n${line}`;
}

function parseLine(line: string): Marker[] {
  const [
    ,
    text,
    kindText,
    vmid,
    source,
    generation,
    build,
    classId,
    classKey,
    from,
    to,
    via,
    at,
    token,
    guest,
    signature,
    check,
  ] = markerLine.exec(line) ?? [];
  const kind = markerKinds.find((candidate) => spellMarkerKind(candidate) === kindText);
  if (text === undefined || kind === undefined || check !== checksum(text)) return [];
  if ((kind === 'link-copy') !== (from !== undefined)) return [];
  const ids = { vmid: Number(vmid), source: Number(source), ...(build !== undefined && { build }) };
  const transfer =
    from === undefined ? {} : { transfer: { from, to: String(to), via: Number(via), at: Number(at) } };
  const proof = { ...(guest && { guest }), ...(signature && { signature }) };
  const lineage = {
    kind,
    ...ids,
    generation: String(generation),
    ...transfer,
    token: String(token),
    ...proof,
  };
  return [
    classId === undefined ? lineage : { ...lineage, classId: Number(classId), ...(classKey && { classKey }) },
  ];
}

function checksum(text: string): string {
  return hash('sha256', text).slice(0, 8);
}

/** Returns whether a marker is that of a copy. People edit a registered class base as they do an original. */
export function marksCopy(marker: Marker | undefined): boolean {
  return marker !== undefined && marker.kind !== 'original' && marker.token !== registeredToken;
}
