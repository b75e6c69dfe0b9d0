import { createHash } from 'node:crypto';

const markerKinds = ['replica', 'class-base', 'teacher', 'student', 'arrival'] as const;

/**
 * What a marked guest is. An `arrival` is a copy of another cluster's original. `transit` is never written: so the clone
 * is called that brings it there, in whose notes the marker stands meanwhile.
 */
export type MarkerKind = (typeof markerKinds)[number] | 'transit';

/** How an arrival came. */
export interface MarkerTransfer {
  /** Id of the cluster that its source is in. */
  from: string;
  /** Id of the cluster that it was sent to. */
  to: string;
  /** The clone there that it was sent as: this line makes no more of that one than a passage. */
  via: number;
  /** When it was begun, seconds since the epoch: of several copies of one original the last one counts. */
  at: number;
}

/** Lineage as it is written into a guest's description by the clone call that makes it. */
export interface Marker {
  kind: MarkerKind;
  /** The marked guest's own id: clones inherit descriptions, so a marker that names another one says nothing. */
  vmid: number;
  /** The lineage source: an original or a class base, never a replica. */
  source: number;
  /** The source's generation when the copy was begun: 16 hexadecimal digits, `unknownGeneration` where nobody knew. */
  generation: string;
  /** Id of the class it belongs to. */
  classId?: number;
  /** Of an arrival: without it `source` is of the guest's own cluster. */
  passage?: MarkerTransfer;
  /** Token of the step that made it: letters, digits, `-` and `_`, at most 64. */
  token: string;
}

/** Stands in a marker for a source whose generation was not known. */
export const unknownGeneration = '0'.repeat(16);

/** In the markers of bases that were registered: no run has made them. */
export const registeredToken = 'registered';

/** The most characters that Proxmox takes as a description. */
export const maxDescriptionLength = 8192;

const markerLine =
  /^(template-hub: v1 kind=([a-z-]+) vmid=([1-9]\d{2,8}) source=([1-9]\d{2,8}) generation=([0-9a-f]{16})(?: class=([1-9]\d{0,8}))?(?: from=([A-Za-z0-9][\w.-]{0,49}) to=([A-Za-z0-9][\w.-]{0,49}) via=([1-9]\d{2,8}) at=(\d{1,11}))? token=([A-Za-z0-9_-]{1,64})) check=([0-9a-f]{8})$/;

const anyMarkerLine = /^\s*template-hub: v\d/;

/** The marker as one readable line; its check sum tells a damaged one. */
export function formatMarker({ kind, vmid, source, generation, classId, passage, token }: Marker): string {
  const classPart = classId === undefined ? '' : ` class=${classId}`;
  const way = passage === undefined ? '' : ` ${formatTransfer(passage)}`;
  const text = `template-hub: v1 kind=${kind} vmid=${vmid} source=${source} generation=${generation}${classPart}${way} token=${token}`;
  return `${text} check=${checksum(text)}`;
}

function formatTransfer({ from, to, via, at }: MarkerTransfer): string {
  return `from=${from} to=${to} via=${via} at=${at}`;
}

/** The marker of the guest `vmid` in its description; undefined when there is none, it is damaged, or another guest's. */
export function parseMarker(description: string | undefined, vmid: number): Marker | undefined {
  return findMarkers(description).findLast((marker) => marker.vmid === vmid);
}

/**
 * The marker of an arrival in the notes of the clone that it is sent as, which is there for nothing else: `vmid` in the
 * cluster that it comes from. Anywhere else the same words say nothing.
 */
export function parseTransitMarker(
  description: string | undefined,
  { vmid, clusterId }: { vmid: number; clusterId: string },
): Marker | undefined {
  const found = findMarkers(description).findLast(
    ({ passage }) => passage?.via === vmid && passage.from === clusterId,
  );
  return found && { ...found, kind: 'transit' };
}

/** Every undamaged marker of a description, inherited ones too: those tell what a guest was cloned from. */
export function findMarkers(description = ''): Marker[] {
  return description.split(/\r?\n/).flatMap((line) => parseLine(line.trim()));
}

/** The description without any marker line, damaged ones included. */
export function stripMarkers(description = ''): string {
  const lines = description.split(/\r?\n/);
  if (!lines.some((line) => anyMarkerLine.test(line))) return description;
  return lines
    .filter((line) => !anyMarkerLine.test(line))
    .join('\n')
    .trimEnd();
}

/**
 * The description of a copy: the source's own text, then the marker. A text that would not fit into 8192 characters is
 * shortened, never the marker.
 */
export function markDescription(description: string | undefined, marker: Marker): string {
  const line = formatMarker(marker);
  const text = Array.from(stripMarkers(description).trimEnd());
  const room = maxDescriptionLength - line.length - 2;
  const kept = text.length <= room ? text.join('') : `${text.slice(0, room - 1).join('')}…`;
  return kept === '' ? line : `${kept}\n\n${line}`;
}

function parseLine(line: string): Marker[] {
  const [, text, kind, vmid, source, generation, classId, from, to, via, at, token, check] =
    markerLine.exec(line) ?? [];
  if (text === undefined || !isMarkerKind(kind) || check !== checksum(text)) return [];
  if ((kind === 'arrival') !== (from !== undefined)) return [];
  const ids = { vmid: Number(vmid), source: Number(source) };
  const passage =
    from === undefined ? {} : { passage: { from, to: String(to), via: Number(via), at: Number(at) } };
  const lineage = { kind, ...ids, generation: String(generation), ...passage, token: String(token) };
  return [classId === undefined ? lineage : { ...lineage, classId: Number(classId) }];
}

function isMarkerKind(kind: string | undefined): kind is (typeof markerKinds)[number] {
  return markerKinds.some((one) => one === kind);
}

function checksum(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 8);
}
