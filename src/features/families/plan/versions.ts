import { compareStrings } from '../../../lib/compare.ts';
import type { VersionOrder } from '../spec.ts';

/** What is known of a version that its state and the ways of channels follow from. */
export interface VersionFacts {
  readonly name: string;
  /** When it was first seen. */
  readonly appearedAt: Date;
  /** Since when it is on every node where it is wanted; null while it is not. */
  readonly readySince: Date | null;
  readonly retiredAt: Date | null;
  /** From when on it may not be used; may lie ahead. */
  readonly revokedFrom: Date | null;
  /** Whether any original of it is there. */
  readonly hasOriginal: boolean;
}

/** REPLICATING: not yet on every node where it is wanted. GONE: it is still spoken of, and no original of it is there. */
export type VersionState = 'REPLICATING' | 'READY' | 'RETIRED' | 'REVOKED' | 'GONE';

/** The state of a version at a time, epoch milliseconds. What may not be used is said first. */
export function computeVersionState(version: VersionFacts, now: number): VersionState {
  if (isRevoked(version, now)) return 'REVOKED';
  if (!version.hasOriginal) return 'GONE';
  if (version.retiredAt !== null) return 'RETIRED';
  return version.readySince === null ? 'REPLICATING' : 'READY';
}

/** Whether a version may not be used at a time, epoch milliseconds. */
export function isRevoked({ revokedFrom }: Pick<VersionFacts, 'revokedFrom'>, now: number): boolean {
  return revokedFrom !== null && revokedFrom.getTime() <= now;
}

/** What a version is compared by, one text after the other. */
type Parts = readonly string[];

const parsers: Readonly<Record<VersionOrder, (text: string) => Parts | undefined>> = {
  SEMVER: splitSemver,
  DATE: splitDate,
  NUMBER: splitNumber,
};

/** Checks whether a version can be parsed in the given order. The age of any other version is unknown. */
export function isValidVersion(order: VersionOrder, version: string): boolean {
  return parsers[order](version) !== undefined;
}

/**
 * Compares two versions: a total order, in which only equal texts are equal. What is no version of the order comes before
 * all that are.
 */
export function compareVersions(order: VersionOrder, a: string, b: string): number {
  const [left, right] = [parsers[order](a), parsers[order](b)];
  if (left === undefined || right === undefined)
    return Number(left !== undefined) - Number(right !== undefined) || compareStrings(a, b);
  return compareParts(left, right) || compareStrings(a, b);
}

/** A part that is missing is less than any other. */
function compareParts(left: Parts, right: Parts): number {
  for (let place = 0; place < Math.max(left.length, right.length); place += 1) {
    const difference = compareStrings(left[place] ?? '', right[place] ?? '');
    if (difference !== 0) return difference;
  }
  return 0;
}

/** As semantic versioning has it, with any number of numbers: 24.04, v1.2.3-rc.1, 2024.10.2+build. */
function splitSemver(text: string): Parts | undefined {
  const [, numbers, preview] =
    /^v?(\d+(?:\.\d+)*)(?:-([0-9A-Za-z-]+(?:\.[0-9A-Za-z-]+)*))?(?:\+[0-9A-Za-z.-]+)?$/.exec(text) ?? [];
  if (numbers === undefined) return undefined;
  // A zero at the end says nothing: 1.0 is 1.0.0.
  const release = numbers
    .replace(/(?:\.0+)+$/, '')
    .split('.')
    .map(toNumberSortKey);
  if (preview === undefined) return [...release, releaseMarker];
  return [...release, prereleaseMarker, ...preview.split('.').map(toIdentifierSortKey)];
}

/** Stand behind the numbers: previews come before their release, and that before whatever has one number more. */
const prereleaseMarker = '!1';
const releaseMarker = '!2';

/** Numbers come before words. */
function toIdentifierSortKey(text: string): string {
  return /^\d+$/.test(text) ? `a${toNumberSortKey(text)}` : `b${text}`;
}

/** Year, month and day, in any of the usual ways to write them, and then any numbers: 2024-01-15, 20240115.2, 202401151030. */
function splitDate(text: string): Parts | undefined {
  const found =
    /^v?(\d{4})[-._]?(0[1-9]|1[0-2])[-._]?(0[1-9]|[12]\d|3[01])((?:\d{2,6})?(?:[-._:T ]\d+)*)Z?$/.exec(text);
  if (found === null) return undefined;
  return [...found.slice(1, 4), ...(found[4]?.match(/\d+/g) ?? []).map(toNumberSortKey)];
}

function splitNumber(text: string): Parts | undefined {
  const [, whole, fraction = ''] = /^v?(\d+)(?:\.(\d+))?$/.exec(text) ?? [];
  return whole === undefined ? undefined : [toNumberSortKey(whole), fraction.replace(/0+$/, '')];
}

/** Digits as a text that sorts as their number does, however many there are. */
function toNumberSortKey(digits: string): string {
  const short = digits.replace(/^0+(?=\d)/, '');
  return `${String(short.length).padStart(3, '0')}:${short}`;
}
