/**
 * Decides which lineage claims are proven. A claim is what a guest's notes or name say about its origin. Claims need
 * proof, because a guest's owner can write any name and any notes.
 */
import { createHash } from 'node:crypto';
import { getTemplateRole, roleColumns } from '../../domain/template-role.ts';
import { formatOriginalToken } from '../lineage/adoption.ts';
import {
  formatMarker,
  legacyToken,
  unknownGeneration,
  type Marker,
  type MarkerKind,
} from '../lineage/marker.ts';
import { isSameBase } from '../lineage/profile.ts';
import { isPublished } from '../lineage/publication.ts';
import type { LineageProof } from '../observation.ts';
import type { TemplateRow } from '../template-rows.ts';

/** A guest and the unverified lineage indicated by its notes and name. */
export interface LineageClaim {
  vmid: number;
  name: string;
  template: boolean;
  /** A hash that distinguishes this guest from others that reuse its VMID (see `fingerprintIdentity`). */
  identity: string | undefined;
  /** See `fingerprintMachine`. */
  machineId?: string;
  generation: string;
  /** The lineage marker that contains this guest's VMID. */
  marker?: Marker;
  /** A lineage marker that contains another VMID. It is ignored for a user's clone (see `clones.ts`). */
  inherited?: Marker;
  /** VMID of the original, if the guest is named like a legacy replica. */
  legacySource?: number;
}

export const evidenceColumns = {
  vmid: true,
  name: true,
  state: true,
  integrity: true,
  integrityCode: true,
  generation: true,
  node: true,
  machineId: true,
  identity: true,
  diskBytes: true,
  diskCreatedAt: true,
  contentStamp: true,
  history: true,
  buildId: true,
  imported: true,
  copiedAt: true,
  ...roleColumns,
  sourceVmid: true,
  sourceGeneration: true,
} as const;

export type EvidenceRow = Pick<TemplateRow, keyof typeof evidenceColumns>;

/** A recorded step that creates a guest. */
export interface EvidenceStep {
  token: string;
  sourceVmid: number;
  /** The step's VMID in the guest's cluster; null if the step has released it. */
  vmid: number | null;
  isDone: boolean;
  /** Identity of the template that the step cloned, once the clone is complete. */
  identity: string | undefined;
}

/** Information about a guest that its owner cannot forge. */
export interface Evidence {
  /** The row for the guest's VMID, unless it is MISSING. */
  row?: EvidenceRow;
  /** The steps that match the guest's VMID or marker token, oldest first. */
  steps: readonly EvidenceStep[];
  /** The key that signed the guest's marker. */
  key?: 'current' | 'previous';
  /** The `hashClaim` value that was trusted on first use. */
  pin?: string;
  /** Whether this guest is the source of a copy with verified lineage. */
  hasCopies?: boolean;
}

const copyKinds: ReadonlySet<MarkerKind> = new Set(['replica', 'class-base', 'link-copy']);

/** Hashes a claim, so that trust on first use does not extend to later edits or to another guest. */
export function hashClaim({ marker, name, identity }: LineageClaim): string {
  const text = `${identity} ${marker ? formatMarker(marker) : name}`;
  return createHash('sha256').update(text).digest('base64url').slice(0, 22);
}

/** Returns whether a row, a recorded step, a signature or trust on first use proves a guest's marker. */
export function isMarkerProven(claim: LineageClaim, evidence: Evidence): boolean {
  const { marker, identity, template, vmid } = claim;
  if (marker === undefined) return false;
  if (marker.kind === 'original') return isAdoptionProven(marker, claim, evidence);
  const row = findOwnRow(claim, evidence);
  if (row && isCopy(row) && matchesRow(marker, row)) return true;

  const step = evidence.steps.find(({ token }) => token === marker.token);
  if (template && copyKinds.has(marker.kind)) {
    const isKnownOriginal = row?.generation === claim.generation && isOriginal(row);
    const wasRemoved = step?.isDone === true && !(evidence.row && isCopy(evidence.row));
    if (isKnownOriginal || wasRemoved) return false;
  }
  if ((marker.guest ?? identity) !== identity) return false;
  if (evidence.key && marker.guest !== undefined) return true;
  if ((step?.identity ?? identity) !== identity) return false;
  // The marker in a clone request is signed before the new guest exists, so that signature does not cover the guest's
  // identity (`marker.guest`). It is enough for a regular guest, but not for a template.
  if (evidence.key && !template) return true;
  if (evidence.pin === hashClaim(claim)) return true;

  if (step?.sourceVmid !== marker.source) return false;
  // Anyone can learn the token of a finished step, because every clone of its guest inherits the marker. The token is
  // therefore enough only while the step is unfinished, or if the step recorded the guest's identity, which was
  // compared above.
  const isTokenEnough = !step.isDone || step.identity !== undefined;
  if (step.vmid === null) return !template && isTokenEnough;
  return step.vmid === vmid && (isTokenEnough || !template || !copyKinds.has(marker.kind));
}

function isAdoptionProven({ token, build }: Marker, claim: LineageClaim, evidence: Evidence): boolean {
  if (token !== formatOriginalToken(claim.generation)) return false;
  if (evidence.key || evidence.pin === hashClaim(claim)) return true;
  // Only adoption gives an original the build ID of another guest.
  const row = findOwnRow(claim, evidence);
  return row !== undefined && isOriginal(row) && row.buildId === build && build !== claim.generation;
}

/** Decides which of a template's claims apply. `marker` is set only if the marker is proven. */
export function proveTemplate(claim: LineageClaim, evidence: Evidence): LineageProof & { marker?: Marker } {
  const { marker, legacySource, identity: guest } = claim;
  if (marker && isMarkerProven(claim, evidence)) {
    const isSigned = evidence.key === 'current' && marker.guest === guest;
    return { evidence: 'marker', marker, unsigned: isSigned ? undefined : { ...marker, guest } };
  }
  const row = findOwnRow(claim, evidence);
  if (row && isCopy(row)) {
    const isLegacy =
      legacySource !== undefined && row.sourceGeneration === null && !row.isClassTemplate && !row.imported;
    return {
      evidence: 'row',
      unsigned: isLegacy ? toLegacyMarker(claim, row.sourceVmid ?? legacySource) : undefined,
    };
  }
  const isClassContent = isPublished({ sourceGeneration: claim.inherited?.generation });
  if (!marker && !isClassContent && legacySource !== undefined && evidence.pin === hashClaim(claim))
    return { evidence: 'name', unsigned: toLegacyMarker(claim, legacySource) };
  if (isEstablishedOriginal(claim, evidence)) return { evidence: 'none' };
  if (!isPublished({ sourceGeneration: claim.marker?.generation }))
    return { evidence: 'none', problem: describeClaim(claim) };
  const problem = 'It claims to be published from a teacher VM, which Template Hub cannot verify';
  return { evidence: 'none', problem, problemCode: 'PUBLICATION_UNVERIFIED' };
}

/**
 * Returns whether a template was recorded as an original before its notes or name identified it as a copy. If
 * so, the template remains an original.
 */
function isEstablishedOriginal(claim: LineageClaim, { row, hasCopies }: Evidence): boolean {
  if (hasCopies) return true;
  if (!row || !isOriginal(row)) return false;
  return row.name === claim.name || (row.generation === claim.generation && claim.legacySource === undefined);
}

function describeClaim({ marker, inherited, legacySource }: LineageClaim): string | undefined {
  if (marker) return 'Its notes say that Template Hub created it, but that cannot be verified';
  if (inherited)
    return `Its notes come from guest ${inherited.vmid}, so this may be a restored backup of that guest, or a clone of a class's published content`;
  if (legacySource === undefined) return undefined;
  return `The template is named like a legacy replica of ${legacySource}, but is not recorded as a replica`;
}

/** Builds the marker that lets a legacy replica be recognized after the database is lost. */
function toLegacyMarker({ vmid, identity: guest }: LineageClaim, source: number): Marker {
  return { kind: 'replica', vmid, source, generation: unknownGeneration, token: legacyToken, guest };
}

/** Returns the row if it describes this guest, rather than an earlier guest with the same VMID. */
function findOwnRow(
  { vmid, generation, identity, machineId }: LineageClaim,
  { row, steps }: Evidence,
): EvidenceRow | undefined {
  if (row === undefined) return undefined;
  if (row.generation !== null)
    return row.generation === generation || isSameBase({ identity, machineId }, row) ? row : undefined;
  // No scan has read the guest since its row was written.
  const step = row.copiedAt && steps.findLast((candidate) => candidate.isDone && candidate.vmid === vmid);
  return (step?.identity ?? identity) === identity ? row : undefined;
}

function matchesRow({ kind, source, generation, transfer }: Marker, row: EvidenceRow): boolean {
  if (row.imported || generation !== (row.sourceGeneration ?? unknownGeneration)) return false;
  if (!copyKinds.has(kind) || (kind === 'class-base') !== row.isClassTemplate) return false;
  // A superseded link copy and its replicas are recorded as outdated replicas of the newer copy.
  if (row.isReplica && row.state === 'OUTDATED') return true;
  if (row.state === 'PREVIOUS') return kind === 'replica';
  return source === row.sourceVmid && (transfer?.from ?? null) === row.sourceClusterId;
}

export function isCopy(row: EvidenceRow): boolean {
  return getTemplateRole(row) !== 'original';
}

function isOriginal(row: EvidenceRow): boolean {
  return !isCopy(row) && row.integrity !== 'UNVERIFIED';
}
