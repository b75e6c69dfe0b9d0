/**
 * Compares the inherited values of a copy (see `values.ts`) with those of its source. A difference counts only if a new
 * copy would end it, so that nothing is copied again and again. Everything here is pure.
 */
import type { Template } from '../../../prisma/types.ts';
import type { ObservedStorage } from '../observation.ts';
import {
  digestKeys,
  isSalted,
  isUnusedFirewall,
  mayBeRehashed,
  type Inheritance,
  type InheritanceRecord,
  type InheritedValues,
  type InsertedIso,
} from './values.ts';

/** What the source of a copy has. */
export interface ExpectedInheritance extends Inheritance {
  /** Whether the source is in another cluster. */
  isRemote?: boolean;
  /** The storages of the copy's node. Without them, it is unknown whether an empty drive could be filled. */
  storages?: readonly ObservedStorage[];
}

type Row = Partial<Pick<Template, 'editDecision' | 'integrity' | 'integrityCode' | 'integrityDetail'>>;

export interface InheritanceDrift {
  integrity: 'MODIFIED' | 'OUTDATED';
  integrityCode: 'NEEDS_NEW_COPY';
  integrityDetail: string | null;
}

/**
 * Returns a copy's problem, if any. Without `expected`, only edits of the copy itself can be detected.
 *
 * @param copy - The copy's current values, with the rest of its stored record.
 */
export function checkInheritance(
  copy: InheritanceRecord,
  row: Row = {},
  expected?: ExpectedInheritance,
): InheritanceDrift | undefined {
  if (row.editDecision === 'ACCEPTING') return undefined;
  const integrityCode = 'NEEDS_NEW_COPY';
  if (!expected) {
    const edited = listDifferingDigests(copy.values, copy.baseline).join(', ');
    const integrityDetail = `These settings of the copy were modified: ${edited}`;
    return edited === '' ? undefined : { integrity: 'MODIFIED', integrityCode, integrityDetail };
  }
  // Accepted edits would be lost with the copy.
  const integrity = row.editDecision === 'ACCEPTED' ? 'MODIFIED' : 'OUTDATED';
  const results = compareValues(copy, adaptToCopy(expected, updateRecord(copy, row, expected)));
  const keys = results.flatMap(({ key, differs }) => (differs ? key : [])).join(', ');
  if (keys !== '')
    return { integrity, integrityCode, integrityDetail: `The copy differs from its original in: ${keys}` };
  // A value that cannot be read neither starts nor ends a difference.
  const isKept = row.integrityCode === integrityCode && results.some(({ differs }) => differs === undefined);
  return isKept ? { integrity, integrityCode, integrityDetail: row.integrityDetail ?? null } : undefined;
}

/** Lists those of the `digestKeys` whose values are known to differ. */
export function listDifferingDigests(first: InheritedValues = {}, second: InheritedValues = {}): string[] {
  return digestKeys.filter((key) => compareDigest(key, first, second));
}

/**
 * Like `listDifferingDigests`, for two guests of which neither need be a copy of the other. Proxmox salts a password each
 * time it is set, so different hashes prove nothing there.
 */
export function listUnrelatedDifferences(first: InheritedValues, second: InheritedValues): string[] {
  const passwords = [first['cipassword'], second['cipassword']];
  const isComparable = passwords.includes('') || !passwords.some(isSalted);
  return digestKeys
    .filter((key) => key !== 'cipassword' || isComparable)
    .filter((key) => differ(key, first[key], second[key]));
}

/** Returns whether a digest differs, or undefined if that is unknown. */
function compareDigest(key: string, { [key]: first }: InheritedValues, { [key]: second }: InheritedValues) {
  // The settings show whether there is a password at all.
  if (key === 'cipassword' && (first === '' || second === '')) return false;
  return differ(key, first, second);
}

function differ(key: string, first: string | undefined, second: string | undefined): boolean | undefined {
  if (first === undefined || second === undefined) return undefined;
  return first !== second && !(key === 'firewall' && isUnusedFirewall(first) && isUnusedFirewall(second));
}

function compareValues({ values }: Inheritance, expected: ExpectedInheritance) {
  const digests = digestKeys.map((key) => ({ key, differs: compareDigest(key, values, expected.values) }));
  // The settings show which drives exist.
  const drives = Object.keys(values)
    .filter((key) => key in expected.values && !digests.some((digest) => digest.key === key))
    .filter((key) => values[key] !== expected.values[key])
    .map((key) => {
      const iso = expected.isos.find(({ drive }) => drive === key);
      return { key, differs: values[key] !== '' || (iso !== undefined && wouldGet(iso, expected)) };
    });
  return [...digests, ...drives];
}

/** Returns whether a new copy would have an image (see `planPreparation`), or undefined if that is unknown. */
function wouldGet(iso: InsertedIso, { storages, isRemote }: ExpectedInheritance): boolean | undefined {
  if (isRemote && !iso.isInBootOrder) return false;
  if (!storages) return undefined;
  const storage = storages.find(({ name }) => name === iso.storage);
  if (!storage?.active) return false;
  if (storage.shared && !isRemote) return true;
  if (!iso.isInBootOrder) return false;
  return storage.isos?.some(({ volume, size }) => volume === iso.volume && size === (iso.size ?? size));
}

/** Replaces each expected value by the copy's own, if the copy's record says that it is as good as a match. */
export function adaptToCopy(
  expected: ExpectedInheritance,
  { values, baseline = {}, copiedFrom = {} }: InheritanceRecord,
): ExpectedInheritance {
  const equivalent = Object.entries(values).filter(
    ([key, value]) =>
      key in copiedFrom && copiedFrom[key] === expected.values[key] && value === baseline[key],
  );
  return { ...expected, values: { ...expected.values, ...Object.fromEntries(equivalent) } };
}

/** Returns the record to store after a comparison. */
export function updateRecord(
  { values, isos, baseline, copiedFrom }: InheritanceRecord,
  { editDecision }: Row = {},
  expected?: ExpectedInheritance,
): InheritanceRecord {
  if (editDecision === 'ACCEPTING')
    return { values, isos, baseline: values, copiedFrom: expected?.values ?? copiedFrom };
  const matching = Object.entries(values).filter(([key, value]) => value === expected?.values[key]);
  const record = { values, isos, baseline: { ...values, ...baseline, ...Object.fromEntries(matching) } };
  if (editDecision === 'RESTORING') return record;
  // If no transfer has recorded the password that it sent, nothing can show that a hash stands for another one.
  const cipassword = expected?.isRemote ? expected.values['cipassword'] : undefined;
  const isAssumed = cipassword !== undefined && mayBeRehashed(cipassword, values['cipassword']);
  return { ...record, copiedFrom: isAssumed ? { cipassword, ...copiedFrom } : copiedFrom };
}
