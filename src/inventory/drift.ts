/**
 * Compares copies with their originals. A copy's baseline is a digest of the settings that it had when it last
 * matched its original. If a differing copy still matches its baseline, the original has changed (OUTDATED).
 * Otherwise the copy was edited (MODIFIED). The copy's notes repeat the baseline in case the database is lost.
 * `inheritance/` compares what the settings do not show.
 */
import type { Template } from '../../prisma/types.ts';
import { toSettingsWithoutBaseline } from './earlier-forms.ts';
import { isMisplaced } from './exposure.ts';
import {
  adaptToCopy,
  checkInheritance,
  updateRecord,
  type ExpectedInheritance,
} from './inheritance/comparison.ts';
import {
  formatInheritance,
  parseInheritance,
  unknownInheritance,
  type InheritanceRecord,
} from './inheritance/values.ts';
import { isCopiedDisk, isDataDisk, listStorageNames } from './lineage/generation.ts';
import type { Lineage } from './lineage/lineage.ts';
import { legacyToken } from './lineage/marker.ts';
import { findLinkedOriginal, toLinkCopy } from './link-originals.ts';
import type { ClusterObservation, ObservedTemplate, TemplateDetails } from './observation.ts';
import {
  digestSettings,
  keepSettingsNotes,
  listDifferences,
  readBaselineNote,
  type Settings,
} from './settings.ts';

type BaselineColumns = Pick<Template, 'settingsBaseline' | 'editDecision' | 'originalBaseline'>;

export type DriftColumns = BaselineColumns & Pick<Template, 'inheritance'>;

/** The columns of a `Template` row that drift detection reads. */
export type DriftRow = Partial<
  DriftColumns &
    Pick<Template, 'integrity' | 'integrityCode' | 'integrityDetail' | 'buildId' | 'copiedAt' | 'createdAt'> &
    Pick<
      Template,
      'node' | 'generation' | 'machineId' | 'storageNames' | 'diskBytes' | 'linkedClones' | 'diskCreatedAt'
    >
>;

export interface DriftContext {
  observation?: Pick<ClusterObservation, 'storages' | 'originals'>;
  templatesByVmid: ReadonlyMap<number, ObservedTemplate>;
  rows: ReadonlyMap<number, DriftRow>;
  lineages: ReadonlyMap<number, Lineage>;
}

export interface Drift {
  integrity: 'DISK_MISSING' | 'MODIFIED' | 'OUTDATED';
  integrityCode?: Template['integrityCode'];
  integrityDetail: string | null;
}

/** What a copy should have: settings, disk keys and everything else that a clone inherits. */
export interface Expectation {
  settings: Settings;
  disks: string[];
  inheritance: ExpectedInheritance;
}

/** What a comparison needs to know about a copy. Its notes are reduced to the lines about its settings. */
type ComparedCopy = Omit<Expectation, 'inheritance'> & { description: string };

export function toComparedCopy({ settings, disks, description }: TemplateDetails): ComparedCopy {
  const drives = disks.filter(isCopiedDisk).map(({ drive }) => drive);
  return { settings, disks: drives.sort(), description: keepSettingsNotes(description) };
}

const noBaseline = { settingsBaseline: null, editDecision: null, originalBaseline: null } as const;

/**
 * Returns the columns that discard the edits to a MODIFIED copy, so that a run repairs it. A copy with edited settings
 * then counts as OUTDATED, and its settings are overwritten unless someone edits them again first. A copy with a
 * replaced disk counts as DISK_MISSING, and is replaced.
 */
export function discardEdits({ integrityCode }: DriftRow, { settings }: TemplateDetails): BaselineColumns {
  const editDecision = integrityCode === 'DISK_REPLACED' ? 'DISCARDED' : 'RESTORING';
  return { ...noBaseline, settingsBaseline: digestSettings(settings), editDecision };
}

/** The drift columns of a copy that a step has just created or updated. The next scan fills them in. */
export const freshCopyColumns = {
  integrity: 'VERIFIED',
  integrityCode: null,
  integrityDetail: null,
  ...noBaseline,
  comparedSettings: null,
  configDigest: null,
  diskCreatedAt: null,
} as const;

/** Checks a template's disks and, for a copy, its settings. */
export function checkDrift(
  { vmid, node, details }: ObservedTemplate,
  context: DriftContext,
): Drift | undefined {
  if (!details) return undefined;
  const row = context.rows.get(vmid);
  if (!followsSource(vmid, context)) return checkVolumes(details, row);
  const drift = compareCopy({ node, details }, row, findExpectation(vmid, context));
  if (drift && drift.integrity !== 'OUTDATED') return drift;
  return hasPlainDisk({ node, details }, row, context) ? replacedDisk : drift;
}

/** Returns whether a copy has a missing or replaced disk, whatever its settings are. */
export function hasDamagedDisk(
  copy: { vmid: number; node: string; details: TemplateDetails },
  context: DriftContext,
): boolean {
  const row = context.rows.get(copy.vmid);
  const drift = compareCopy(copy, row, findExpectation(copy.vmid, context));
  return drift === replacedDisk || drift?.integrity === 'DISK_MISSING' || hasPlainDisk(copy, row, context);
}

const baseVolumeTypes = new Set(['dir', 'nfs', 'cifs', 'lvmthin', 'zfspool', 'rbd']);

/**
 * Returns whether a copy has a disk that is not a base volume, although Template Hub converted all of its disks.
 * This check needs no earlier scan.
 */
function hasPlainDisk(
  { node, details: { marker, disks, generation } }: { node: string; details: TemplateDetails },
  row: DriftRow | undefined,
  { observation }: DriftContext,
): boolean {
  const isAccepted =
    row?.editDecision === 'ACCEPTING' ||
    (isIntact(row) && row.generation === generation && !row.linkedClones);
  if (marker === undefined || marker.token === legacyToken || isAccepted) return false;
  return disks.some(
    (disk) =>
      isDataDisk(disk) &&
      !disk.base &&
      // A container's directory volume keeps its `subvol-` name in a template, so it never looks like a base volume
      // (`create_base` in pve-storage's `Plugin.pm`).
      !disk.volume?.endsWith('.subvol') &&
      observation?.storages.some(
        (storage) =>
          storage.node === node && storage.name === disk.storage && baseVolumeTypes.has(storage.type),
      ),
  );
}

function isIntact(row: DriftRow | undefined): row is DriftRow {
  return row?.integrity === 'VERIFIED' || row?.integrity === 'OUTDATED';
}

function isSameMachine({ machineId }: TemplateDetails, row: DriftRow | undefined): row is DriftRow {
  return machineId !== undefined && machineId === row?.machineId;
}

/**
 * Returns whether a template's settings are compared with its source, or with its baseline if the source is gone. That
 * excludes class bases, and the imported copies of a base without a standing order.
 */
export function followsSource(vmid: number, { lineages }: DriftContext): boolean {
  const { role, origin, classId, sourceVmid = 0, sourceGeneration, baseCopy } = lineages.get(vmid) ?? {};
  if (origin) return true;
  if (baseCopy) return sourceGeneration !== undefined || baseCopy.baseVmid !== undefined;
  return role === 'replica' && classId === undefined && lineages.get(sourceVmid)?.role !== 'class-base';
}

/** Returns a copy's expected settings and disks, or undefined if the original of its build cannot be read. */
function findExpectation(vmid: number, context: DriftContext): Expectation | undefined {
  const expected = describeSource(vmid, context);
  if (!expected?.inheritance.isos.length) return expected;
  const node = context.templatesByVmid.get(vmid)?.node;
  const storages = context.observation?.storages.filter((storage) => storage.node === node);
  return { ...expected, inheritance: { ...expected.inheritance, storages } };
}

function describeSource(vmid: number, context: DriftContext): Expectation | undefined {
  const { lineages, rows, templatesByVmid } = context;
  const { origin, sourceVmid = 0, sourceGeneration, sourceReused, baseCopy } = lineages.get(vmid) ?? {};
  if (baseCopy) return findBaseExpectation(vmid, baseCopy, context);
  const row = rows.get(vmid);
  if (origin) {
    const copy = toLinkCopy(origin, templatesByVmid.get(vmid), row);
    const original = findLinkedOriginal(copy, context.observation?.originals);
    if (original?.integrity !== 'VERIFIED') return undefined;
    return original.expected;
  }
  const source = templatesByVmid.get(sourceVmid);
  if (sourceReused || !source?.isRead || !source.details) return undefined;
  if (sourceGeneration !== undefined && sourceGeneration !== source.details.generation) return undefined;
  // If the source is a link copy that is itself drifted, edited or damaged, compare its replicas with the original in
  // the other cluster instead.
  if (lineages.get(sourceVmid)?.origin && checkDrift(source, context)) {
    const expected = describeSource(sourceVmid, context);
    return (
      expected && passThroughLinkCopy(expected, toInheritanceRecord(source.details, rows.get(sourceVmid)))
    );
  }
  return describeExpectation(source.details);
}

/** Returns what the replicas of a link copy should have. They share the changes that the transfer could not avoid. */
export function passThroughLinkCopy(expected: Expectation, linkCopy: InheritanceRecord): Expectation {
  return { ...expected, inheritance: adaptToCopy(expected.inheritance, linkCopy) };
}

/** Only a base with a standing order passes its later settings on to its copies. */
function findBaseExpectation(
  vmid: number,
  { state, baseVmid = 0 }: NonNullable<Lineage['baseCopy']>,
  { templatesByVmid }: DriftContext,
): Expectation | undefined {
  const base = templatesByVmid.get(baseVmid);
  const copy = templatesByVmid.get(vmid)?.details;
  if (state !== 'PRESENT' || !base?.isRead || !base.details || !copy) return undefined;
  const expected = describeExpectation(base.details);
  if (readBaselineNote(copy.description) !== undefined) return expected;
  return { ...expected, settings: toSettingsWithoutBaseline(expected.settings, copy) };
}

/** Derives the expected state of a copy from its source. */
export function describeExpectation(source: TemplateDetails): Expectation {
  const { settings, disks } = toComparedCopy(source);
  return { settings, disks, inheritance: source.inheritance ?? unknownInheritance };
}

/** Combines what a copy has now with its stored record, unless the row is that of an earlier guest with its VMID. */
function toInheritanceRecord(copy: TemplateDetails, row: DriftRow | undefined): InheritanceRecord {
  const isOwnRow = (row?.generation ?? copy.generation) === copy.generation || isSameMachine(copy, row);
  return {
    ...parseInheritance(isOwnRow ? row?.inheritance : null),
    ...(copy.inheritance ?? unknownInheritance),
  };
}

/** Returns a copy's problem, if any. Without `expected`, only changes to the copy itself can be detected. */
export function compareCopy(
  { node, details: copy }: { node: string; details: TemplateDetails },
  row: DriftRow | undefined,
  expected: Expectation | undefined,
): Drift | undefined {
  if (row?.editDecision === 'DISCARDED')
    return { integrity: 'DISK_MISSING', integrityDetail: 'The copy no longer has the disks of its original' };
  const drift =
    checkVolumes(copy, row) ??
    chooseDrift(
      expected ? compareSettings(toComparedCopy(copy), row, expected) : checkBaseline(copy, row),
      checkInheritance(toInheritanceRecord(copy, row), row, expected?.inheritance),
    );
  if (row?.editDecision === 'ACCEPTING') return drift;
  const isMissing = drift?.integrity === 'DISK_MISSING';
  // This includes a guest without a machine ID, because a move would hide its plain disk (see `hasPlainDisk`).
  if (row?.integrityCode === 'DISK_REPLACED' && (row.machineId ?? undefined) === copy.machineId)
    return isMissing ? { ...drift, integrityCode: 'DISK_REPLACED' } : replacedDisk;
  if (isMissing || !isSameMachine(copy, row)) return drift;
  // Adding a disk changes both the settings and the generation. Report that as an ordinary edit, which can be undone,
  // rather than as a replaced disk.
  if (drift?.integrity === 'MODIFIED' && row.generation !== copy.generation) return drift;
  return hasReplacedDisk(copy, node, row) ? replacedDisk : drift;
}

/** A new copy also has the original's settings, but must not take the place of someone's edits. */
export function chooseDrift(
  ofSettings: Drift | undefined,
  ofInheritance: Drift | undefined,
): Drift | undefined {
  return ofSettings && ofSettings.integrity !== 'OUTDATED' ? ofSettings : (ofInheritance ?? ofSettings);
}

/**
 * The drift result for a replaced disk. Only the first scan after the replacement can detect it, so the
 * result is kept until the copy is adopted or removed. Its code also stays while a disk is missing, because that disk
 * returns if its storage is added again.
 */
const replacedDisk: Drift = {
  integrity: 'MODIFIED',
  integrityCode: 'DISK_REPLACED',
  integrityDetail: 'A disk of the copy was replaced or resized',
};

/**
 * Returns whether a copy's disk was replaced since the last scan. A proven move to another storage (see
 * `moves/rules.ts`) and a migration to another node do not count, although they recreate and may rename the volumes
 * (`sync_offline_local_volumes` in qemu-server).
 */
function hasReplacedDisk(
  { generation, disks, diskCreatedAt = 0, moves }: TemplateDetails,
  node: string,
  row: DriftRow,
): boolean {
  if (moves || row.node !== node || !row.generation) return false;
  if (row.diskCreatedAt && diskCreatedAt > row.diskCreatedAt.getTime()) return true;
  // A changed generation or storage counts only if the copy was intact at the last scan. Otherwise, the change may be
  // someone undoing a reported edit, such as an added disk.
  return (
    isIntact(row) && (row.generation !== generation || row.storageNames !== listStorageNames(disks).join(','))
  );
}

function checkVolumes({ missingDisks }: TemplateDetails, row: DriftRow | undefined): Drift | undefined {
  if (!missingDisks) return keepStored(row, 'DISK_MISSING');
  return missingDisks.length > 0 ? describeMissingDisks(missingDisks) : undefined;
}

function describeMissingDisks(drives: readonly string[]): Drift {
  return { integrity: 'DISK_MISSING', integrityDetail: `Missing disks: ${drives.join(', ')}` };
}

function keepStored(row: DriftRow | undefined, integrity: Drift['integrity']): Drift | undefined {
  return row?.integrity === integrity && !isMisplaced(row)
    ? { integrity, integrityCode: row.integrityCode, integrityDetail: row.integrityDetail ?? null }
    : undefined;
}

/** Returns how a copy's settings and disk keys differ from the expected ones, and who changed them. */
export function compareSettings(
  copy: ComparedCopy,
  row: DriftRow | undefined,
  expected: Expectation,
): Drift | undefined {
  const keys = listDifferences(copy, expected.settings).join(', ');
  if (keys === '') return undefined;
  const lost = expected.disks.filter((key) => !copy.disks.includes(key));
  if (lost.length > 0) return describeMissingDisks(lost);
  const { settingsBaseline, editDecision, originalBaseline } = row ?? {};
  const digest = digestSettings(copy.settings);
  const isUnchanged = settingsBaseline === digest;
  if (editDecision === 'ACCEPTING') return undefined;
  if (editDecision === 'ACCEPTED' && isUnchanged && originalBaseline === digestSettings(expected.settings))
    return undefined;
  if (editDecision === 'RESTORING' && isUnchanged)
    return { integrity: 'OUTDATED', integrityDetail: `These settings are being restored: ${keys}` };
  const noted = readBaselineNote(copy.description);
  // Accepted edits are not overwritten when the original changes.
  if ((isUnchanged && !editDecision) || noted === digest)
    return {
      integrity: 'OUTDATED',
      integrityDetail: `These settings were changed on the original template: ${keys}`,
    };
  const cause = (settingsBaseline ?? noted) ? 'was modified' : 'has no record of its earlier settings';
  return {
    integrity: 'MODIFIED',
    integrityDetail: `The copy ${cause} and differs from its original in: ${keys}`,
  };
}

function checkBaseline(copy: TemplateDetails, row: DriftRow | undefined): Drift | undefined {
  const baseline = row?.settingsBaseline ?? readBaselineNote(copy.description);
  if (row?.editDecision === 'ACCEPTING') return undefined;
  if (baseline === digestSettings(copy.settings) && row?.editDecision !== 'RESTORING')
    return keepStored(row, 'OUTDATED');
  const stored = keepStored(row, 'MODIFIED') ?? keepStored(row, 'DISK_MISSING');
  if (stored !== undefined || baseline === undefined) return stored;
  // The settings match the baseline in the notes but not the one in the database. This happens if the copy was updated
  // and the database was then restored from an older backup. Anyone can edit the notes, so the copy counts as OUTDATED
  // rather than VERIFIED.
  if (readBaselineNote(copy.description) === digestSettings(copy.settings))
    return { integrity: 'OUTDATED', integrityDetail: 'The copy has not been compared since its last update' };
  return { integrity: 'MODIFIED', integrityDetail: 'The copy was modified after it was created' };
}

/** Computes the columns that later scans compare with. An undefined value keeps the stored value. */
export function toDriftColumns(
  { vmid, details }: ObservedTemplate,
  context: DriftContext,
): Partial<DriftColumns> {
  if (!details) return {};
  const row = context.rows.get(vmid);
  if (!followsSource(vmid, context))
    return { ...noBaseline, inheritance: formatInheritance(details.inheritance ?? unknownInheritance) };
  const expected = findExpectation(vmid, context);
  const record = updateRecord(toInheritanceRecord(details, row), row, expected?.inheritance);
  return { ...findNewBaseline(details, row, expected), inheritance: formatInheritance(record) };
}

/** Returns the baseline to store after a comparison. */
export function findNewBaseline(
  copy: Pick<TemplateDetails, 'settings' | 'description'>,
  row: DriftRow | undefined,
  expected: Expectation | undefined,
): Partial<BaselineColumns> {
  if (row?.editDecision === 'DISCARDED') return {};
  const current = { ...noBaseline, settingsBaseline: digestSettings(copy.settings) };
  if (expected && listDifferences(copy, expected.settings).length === 0) return current;
  if (row?.editDecision === 'ACCEPTING')
    return {
      ...current,
      editDecision: 'ACCEPTED',
      originalBaseline: digestSettings(expected?.settings ?? {}),
    };
  return { settingsBaseline: row?.settingsBaseline ?? readBaselineNote(copy.description) };
}
