/** Which templates may be registered as a class base, and which original and build they are recorded with. */
import { isClassDeleted } from '../../../domain/class-deletion.ts';
import { getTemplateRole, type RoleColumns } from '../../../domain/template-role.ts';
import { isTrusted, type TrustRule } from '../../../domain/trust.ts';
import { registeredToken, type Marker } from '../../../inventory/lineage/marker.ts';
import { isPublished } from '../../../inventory/lineage/publication.ts';
import { ClassError } from '../errors.ts';
import type { ClassRow, TemplateRow } from '../model.ts';

/** The build of an original that a base was cloned from. */
export type SourceBuild = Pick<TemplateRow, 'sourceGeneration' | 'buildId'>;

/** The columns that the rules read, of the template to register or of its source. */
export type RegistrationRow = RoleColumns &
  SourceBuild &
  Pick<
    TemplateRow,
    | 'vmid'
    | 'state'
    | 'generation'
    | 'sourceVmid'
    | 'classId'
    | 'isBaseCopy'
    | 'integrity'
    | 'integrityDetail'
  >;

interface BaseRequest {
  readonly classId: number;
  readonly vmid: number;
  /** Undefined if the request names none, and null if the base has none on record either. */
  readonly sourceVmid?: number | null;
}

/**
 * Returns the VMID of the original that a replica stands for, or null if the source stands for itself. That includes an
 * orphan and a previous image, which have no original.
 */
export function findReplicatedVmid(source: RegistrationRow): number | null {
  return getTemplateRole(source) === 'replica' && source.state !== 'ORPHANED' ? source.sourceVmid : null;
}

/**
 * A base holds the build that its source had at the first registration. Lookups match bases by that build, so
 * registering the base again after a rebuild must not change it.
 *
 * @param row - The template to register, if it is recorded.
 * @param source - The template that was cloned: `original` or a replica, which may hold an older build.
 */
export function findRegisteredBuild(
  row: RegistrationRow | null,
  source: RegistrationRow,
  original: RegistrationRow,
): SourceBuild {
  const isRegistered = row?.isClassTemplate && row.state !== 'MISSING' && row.sourceVmid === original.vmid;
  if (isRegistered && row.sourceGeneration)
    return { sourceGeneration: row.sourceGeneration, buildId: row.buildId };
  const { buildId } = source;
  if (findReplicatedVmid(source) === null) return { sourceGeneration: source.generation, buildId };
  // A legacy replica has no source generation, and counts as up to date.
  return { sourceGeneration: source.sourceGeneration ?? original.generation, buildId };
}

function isBaseOfClass(row: RegistrationRow, classId: number): boolean {
  return row.isClassTemplate && !row.isBaseCopy && row.classId === classId && row.state !== 'MISSING';
}

/**
 * Returns the row of a template that may be registered without naming a source: one that is already a base of the
 * class, through the import or an earlier registration.
 *
 * @throws {ClassError} `INVALID_INPUT` for any other template, and the error of `rejectBaseCopy`
 */
export function requireRecordedBase<Row extends RegistrationRow>(
  row: Row | null,
  { classId, vmid }: BaseRequest,
): Row {
  rejectBaseCopy(row);
  if (row !== null && isBaseOfClass(row, classId)) return row;
  const message = `Template ${vmid} is not yet a base of this class. Specify the template that it was cloned from.`;
  throw new ClassError('INVALID_INPUT', message, { field: ['sourceVmid'] });
}

/** @throws {ClassError} `INVALID_INPUT` if the base has no source, which a marker must state */
export function requireMarkerSource({ vmid, sourceVmid }: BaseRequest): number {
  if (typeof sourceVmid === 'number') return sourceVmid;
  const message = `Cannot write a marker for template ${vmid}, because its source is unknown. Specify the template that it was cloned from, or write no marker.`;
  throw new ClassError('INVALID_INPUT', message, { field: ['sourceVmid'] });
}

/**
 * Returns whether a base that is registered again for its class keeps its recorded source. Only naming another original
 * corrects it. A replica does not, because it may since have lost its original or followed a rebuild.
 *
 * @param named - The existing template with the request's `sourceVmid`, if there is one.
 */
export function keepsRecordedSource(
  row: RegistrationRow,
  { classId }: Pick<BaseRequest, 'classId'>,
  named: RegistrationRow | null,
): boolean {
  if (!isBaseOfClass(row, classId)) return false;
  if (named === null) return true;
  // An imported base has no build on record yet, and takes it from its source.
  if (row.sourceGeneration === null && row.state !== 'ORPHANED') return false;
  return named.vmid === row.sourceVmid || getTemplateRole(named) === 'replica';
}

/** Returns whether the template is already recorded as a base of this class and original. */
export function isRepeated(row: RegistrationRow | null, { classId, sourceVmid }: BaseRequest): boolean {
  return row?.isClassTemplate === true && row.classId === classId && row.sourceVmid === sourceVmid;
}

/**
 * Returns whether a base has a standing order after its registration. Leaving out `replicate` cancels no order, but an
 * order does not pass to another class. A class has its nodes in one cluster, so a base elsewhere gets none.
 */
export function hasStandingOrder(
  row: Pick<TemplateRow, 'replicate' | 'classId'> | null,
  owner: Pick<ClassRow, 'id' | 'clusterId'>,
  { replicate, clusterId }: { replicate: boolean; clusterId: string },
): boolean {
  if ((owner.clusterId ?? clusterId) !== clusterId) return false;
  return replicate || (row?.replicate === true && row.classId === owner.id);
}

/** Returns whether a marker already states this class and original. A marker without a class key matches by ID. */
export function isMarkedAs(
  marker: Marker | undefined,
  { classId, classKey, sourceVmid }: { classId: number; classKey?: string; sourceVmid: number },
): boolean {
  return (
    marker?.classId === classId && (marker.classKey ?? classKey) === classKey && marker.source === sourceVmid
  );
}

/** Returns the key of the class that created a guest. A registration's marker is ignored: it may name an earlier class. */
export function findCreatorKey(marker: Marker | undefined): string | undefined {
  return marker?.token === registeredToken ? undefined : marker?.classKey;
}

interface OwnerFacts {
  /** The class that has the template on record as a base. */
  readonly storedClass: Pick<ClassRow, 'id' | 'deletedAt'> | null;
  /** The class with the key that `findCreatorKey` returns. */
  readonly markedClass: Pick<ClassRow, 'id'> | null;
}

/**
 * Returns the ID of the class that owns a template, if any. A deleted class gives up the bases that were registered for
 * it, but not those that Template Hub created, which are removed with the class.
 */
export function findOwnerId({ storedClass, markedClass }: OwnerFacts): number | undefined {
  if (markedClass) return markedClass.id;
  return storedClass && !isClassDeleted(storedClass) ? storedClass.id : undefined;
}

/** @throws {ClassError} `INVALID_INPUT` if the template is its own source */
export function rejectOwnSource({ vmid, sourceVmid }: BaseRequest): void {
  if (vmid !== sourceVmid) return;
  const message = 'The base template and its source template must have different VMIDs.';
  throw new ClassError('INVALID_INPUT', message, { field: ['sourceVmid'] });
}

/** @throws {ClassError} `SOURCE_NOT_USABLE` if the template was published from a teacher VM */
export function rejectPublishedBase(row: RegistrationRow | null, { vmid }: BaseRequest): void {
  if (row === null || row.state === 'MISSING' || !isPublished(row)) return;
  const message = `Template ${vmid} was published from a teacher VM, so it is not a copy of an original. Choose another template.`;
  throw new ClassError('SOURCE_NOT_USABLE', message, { field: ['vmid'] });
}

/** As a base of its own, a copy would no longer match the base that it was copied from. */
export function rejectBaseCopy(row: RegistrationRow | null): void {
  if (row === null || row.state === 'MISSING' || !row.isBaseCopy) return;
  const message = `Template ${row.vmid} is a copy of base template ${row.sourceVmid}. Register that base instead, or a full clone of the copy.`;
  throw new ClassError('SOURCE_NOT_USABLE', message, { field: ['vmid'] });
}

/**
 * Rejects a template whose marker states another role or source. A scan prefers the marker to the database, and
 * would undo the registration. It ignores the marker of a former teacher or student VM.
 *
 * @throws {ClassError} `INVALID_INPUT`
 */
export function rejectConflictingMarker(marker: Marker | undefined, { vmid, sourceVmid }: BaseRequest): void {
  if (marker === undefined || marker.kind === 'teacher' || marker.kind === 'student') return;
  if (marker.kind === 'class-base' && marker.source === sourceVmid) return;
  const message = `Cannot register template ${vmid}: its notes state another role or source. To overwrite that, set writeMarker.`;
  throw new ClassError('INVALID_INPUT', message, { field: ['writeMarker'] });
}

/**
 * Rejects a template that is not known to be VERIFIED. Class bases are exempt from the trust rule and from
 * drift detection, so registering such a template would clear its problem. Without a trust rule, that is meant for an
 * untrusted original: an administrator has named its VMID.
 *
 * @throws {ClassError} `SOURCE_NOT_USABLE`
 */
export function rejectUnverified(
  row: RegistrationRow | null,
  vmid: number,
  trustRule: TrustRule | undefined,
): void {
  const toError = (problem: string) => {
    const message = `Cannot register template ${vmid} as a class base template. ${problem} and try again.`;
    return new ClassError('SOURCE_NOT_USABLE', message, { field: ['vmid'] });
  };
  // Only offline mode gets here without a scanned row.
  if (row === null || row.state === 'MISSING') {
    if (isTrusted(trustRule, { vmid })) return;
    throw toError('No scan has verified it yet. Scan the cluster').suggest('template-hub scan');
  }
  if (row.integrity === 'VERIFIED') return;
  const isUntrusted = row.integrity === 'UNTRUSTED';
  if (isUntrusted && trustRule === undefined && getTemplateRole(row) === 'original') return;
  const remedy = isUntrusted && trustRule ? 'Move it to a trusted pool' : 'Repair or adopt it';
  throw toError(`${row.integrityDetail}. ${remedy}`).suggest(`template-hub template show ${vmid}`);
}
