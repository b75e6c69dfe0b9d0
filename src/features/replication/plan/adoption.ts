import { actsAsOriginal, getTemplateRole } from '../../../domain/template-role.ts';
import { formatTemplate, getProxmoxName } from '../../../inventory/assigned-name.ts';
import { formatOriginalToken, stripReplicaSuffix } from '../../../inventory/lineage/adoption.ts';
import { registeredToken, unknownGeneration, type Marker } from '../../../inventory/lineage/marker.ts';
import { parseProfile, readProfile } from '../../../inventory/lineage/profile.ts';
import { isPublished } from '../../../inventory/lineage/publication.ts';
import type { LineageClaim } from '../../../inventory/proof/rules.ts';
import { releasedBaseColumns, type TemplateRow } from '../../../inventory/template-rows.ts';
import { isAdoptable, toAcceptedColumns } from '../../../inventory/trust/verdict.ts';
import { JobError } from '../../../jobs/index.ts';
import { isOwnTag } from '../../placements/index.ts';
import type { AdoptionRequest } from '../types.ts';

interface AdoptionInput extends Pick<AdoptionRequest, 'asOriginal' | 'asCopy' | 'confirm'> {
  row: TemplateRow;
  claim: LineageClaim;
  /** All template rows of the cluster, including those of missing templates. */
  rows: readonly TemplateRow[];
  /** Whether verdicts decide what is trusted, because the cluster has no trust rule. */
  usesVerdicts?: boolean;
  /** A unique token for a new replica marker. */
  token: string;
  now: Date;
}

/** The changes that adopt a template. */
export interface Adoption {
  columns: Partial<TemplateRow>;
  /** The marker to write. Null removes all markers, and undefined leaves the guest unchanged. */
  marker?: Marker | null;
  /** The tags to add to the guest. */
  tags?: readonly string[];
}

const verified = { integrity: 'VERIFIED', integrityCode: null, integrityDetail: null } as const;

/** Decides how to adopt a template. @throws {JobError} `ADOPTION_NOT_POSSIBLE` or `CONFIRMATION_NEEDED` */
export function planAdoption(input: AdoptionInput): Adoption {
  const adoption = chooseAdoption(input);
  const isOriginal = getTemplateRole({ ...input.row, ...adoption.columns }) === 'original';
  if (!input.usesVerdicts || !isOriginal) return adoption;
  return { ...adoption, columns: { ...adoption.columns, ...toAcceptedColumns(input.row) } };
}

function chooseAdoption(input: AdoptionInput): Adoption {
  const { row, asOriginal, asCopy } = input;
  const { integrity, integrityDetail } = row;
  if (asOriginal && asCopy) rejectAdoption(row, 'Adopt it either as an original or as a copy.');
  const { marker } = input.claim;
  const isClassContent = isPublished(row) || isPublished({ sourceGeneration: marker?.generation });
  if (isClassContent && (asOriginal || (integrity === 'UNVERIFIED' && !asCopy)))
    rejectAdoption(
      row,
      'It was published from a teacher VM and cannot become an original. Delete it or, if it is unverified, keep it as a class base template.',
      'asCopy',
    );
  if (asOriginal && isRegisteredBase(input)) return { columns: releasedBaseColumns, marker: marker && null };
  if (integrity === 'UNTRUSTED') return adoptUntrusted(input);
  if (integrity === 'DISK_MISSING') rejectAdoption(row, `${integrityDetail}. Choose an intact template.`);
  if (integrity === 'VERIFIED' && isAdoptable(row) && !asCopy) return { columns: {} };
  if (integrity === 'UNVERIFIED' && isClassContent && marker?.kind === 'class-base') {
    const lineage = { sourceVmid: marker.source, sourceGeneration: marker.generation };
    return {
      columns: {
        ...verified,
        ...lineage,
        isReplica: true,
        isClassTemplate: true,
        buildId: marker.generation,
      },
      marker: { ...marker, guest: input.claim.identity },
    };
  }
  if (integrity === 'UNVERIFIED')
    return asOriginal ? { columns: verified, marker: null } : acceptClaim(input);
  if (row.isBaseCopy && (asOriginal || integrity !== 'MODIFIED'))
    rejectAdoption(row, 'It is a copy of a class base. To use its content, register a full clone of it.');
  if (asOriginal) return replaceOriginal(input);
  if (integrity === 'MODIFIED') return { columns: { editDecision: 'ACCEPTING' } };
  return rejectAdoption(
    row,
    'The template is neither unverified nor modified, so there is nothing to accept. To replace a deleted original, adopt the template as an original.',
    'asOriginal',
  );
}

/** An administrator's decision replaces a verdict, but not a trust rule. */
function adoptUntrusted(input: AdoptionInput): Adoption {
  const { row, asOriginal, asCopy, usesVerdicts } = input;
  const { integrityDetail } = row;
  if (!usesVerdicts)
    rejectAdoption(row, `${integrityDetail}. Move the template to a trusted pool or extend the trust rule.`);
  if (getTemplateRole(row) === 'original') {
    if (asCopy) rejectAdoption(row, 'It is an original, and does not claim to be a copy.', 'asCopy');
    return { columns: verified };
  }
  if (asOriginal && row.state === 'ORPHANED') return replaceOriginal(input);
  return rejectAdoption(row, `${integrityDetail}. A copy is trusted once its original is.`);
}

/** Returns whether a template is or was a class base that was registered or imported, rather than cloned. */
function isRegisteredBase({ row, claim: { marker } }: AdoptionInput): boolean {
  const isRegistered = marker?.token === registeredToken;
  if (getTemplateRole(row) === 'class-base') return isRegistered || marker?.kind !== 'class-base';
  return isRegistered && actsAsOriginal(row) && row.integrity !== 'UNVERIFIED';
}

function acceptClaim({ row, claim, rows, asCopy, confirm, token, now }: AdoptionInput): Adoption {
  const { vmid, identity: guest, legacySource } = claim;
  const claimed = claim.marker ?? claim.inherited;
  const source = claimed?.source ?? legacySource;
  const isOtherKind = claimed && (claimed.kind !== 'replica' || claimed.classId !== undefined);
  if (source === undefined || source === vmid || isOtherKind)
    rejectAdoption(
      row,
      'The template is not marked as a replica of another template. Adopt it as an original or delete it.',
      'asOriginal',
    );
  // The marker names the VMID of the replica that it was written for. If that replica still exists, this template
  // is probably a clone that inherited the marker. It can be a restored backup only if that replica is gone.
  const markedReplica = rows.find(
    (other) => other.vmid === claimed?.vmid && other !== row && other.state !== 'MISSING',
  );
  if (
    markedReplica &&
    (markedReplica.sourceVmid === source ||
      markedReplica.buildId === claimed?.build ||
      markedReplica.integrity === 'UNVERIFIED')
  )
    rejectAdoption(
      row,
      `Its notes come from replica ${markedReplica.vmid}, which still exists. Adopt it as an original or delete it.`,
      'asOriginal',
    );
  if (!asCopy)
    rejectAdoption(
      row,
      `Choose its role: an original if it was customized, or a copy if it is an unchanged replica of ${source}.`,
      'asOriginal',
    );
  if (confirm !== String(vmid))
    throw new JobError(
      'CONFIRMATION_NEEDED',
      `As a copy, ${getProxmoxName(row)} (${vmid}) is used in place of template ${source} and deleted without approval when that template changes or is retired. To confirm, set "confirm" to "${vmid}".`,
    );
  const generation =
    claimed?.generation ?? rows.find((other) => other.vmid === source)?.generation ?? unknownGeneration;
  const sourceGeneration = generation === unknownGeneration ? null : generation;
  return {
    columns: { isReplica: true, sourceVmid: source, sourceGeneration, copiedAt: now },
    marker: { kind: 'replica', vmid, source, generation, build: claimed?.build, token, guest },
  };
}

function replaceOriginal({ row, claim, rows, now }: AdoptionInput): Adoption {
  const { vmid, sourceVmid: source, sourceGeneration, buildId } = row;
  if (row.state === 'PREVIOUS')
    rejectAdoption(row, 'It is a previous image. Use "template recover" to make it the original again.');
  if (getTemplateRole(row) !== 'replica' || row.classId !== null || source === null)
    rejectAdoption(
      row,
      'Only a replica can replace an original, and the replica must not belong to a class.',
    );
  if (row.integrity === 'MODIFIED')
    rejectAdoption(
      row,
      `${row.integrityDetail}, and the other replicas would follow it. Choose another replica, or accept the edits first.`,
    );
  const originals = rows.filter((other) => actsAsOriginal(other) && other.buildId === buildId);
  const existing = originals.find(({ state }) => state !== 'MISSING');
  if (existing || row.state === 'PRESENT')
    rejectAdoption(
      row,
      `Proxmox still lists the original template ${existing?.vmid ?? source}. Delete that template or, if its node is permanently lost, its configuration file in /etc/pve/nodes.`,
    );
  // Policies, links and families select an original by its name and tags. A replica does not have those, so the new
  // original takes them from the lost one.
  const lostRow = originals.at(-1);
  const lost = parseProfile(row.sourceProfile) ?? (lostRow && readProfile(lostRow));
  const name = lost?.name ?? stripReplicaSuffix(row.name);
  const lineage = { isReplica: false, sourceVmid: null, sourceNode: null, sourceGeneration: null };
  // As the last discovered original, it succeeds any template that had taken the lost one's place.
  const succession = {
    sourceProfile: null,
    mayBeNewer: false,
    discoveredAt: now,
    history: lost?.history ?? 'UNKNOWN',
  } as const;
  return {
    columns: { ...verified, ...lineage, ...succession, name, state: 'PRESENT', reopenedAt: null },
    tags: (lost?.tags ?? []).filter(isOwnTag),
    marker: {
      kind: 'original',
      vmid,
      // The other replicas are recognized by the source in their markers. The row may already follow a rebuild.
      source: claim.marker?.kind === 'replica' ? claim.marker.source : source,
      generation: sourceGeneration ?? unknownGeneration,
      build: buildId ?? undefined,
      token: formatOriginalToken(claim.generation),
      guest: claim.identity,
    },
  };
}

/**
 * Rejects the adoption of a template.
 * @throws {JobError} `ADOPTION_NOT_POSSIBLE`
 */
export function rejectAdoption(
  row: Pick<TemplateRow, 'vmid' | 'name' | 'assignedName'>,
  reason: string,
  field: 'vmid' | 'asOriginal' | 'asCopy' = 'vmid',
): never {
  throw new JobError('ADOPTION_NOT_POSSIBLE', `Cannot adopt ${formatTemplate(row)}. ${reason}`, {
    field: [field],
  });
}
