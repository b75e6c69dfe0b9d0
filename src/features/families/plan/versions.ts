import { isRevoked } from '../../../inventory/revocations.ts';
import { compareStrings } from '../../../lib/compare.ts';

/** The data from which the lifecycle state of a template version is computed. */
export interface VersionFacts {
  readonly name: string;
  readonly firstSeenAt: Date;
  /** The time when the version became ready. Null while it is not. */
  readonly readySince: Date | null;
  readonly retiredAt: Date | null;
  /** When the revocation takes effect. May be in the future. */
  readonly revokedFrom: Date | null;
  readonly hasOriginal: boolean;
}

/**
 * The lifecycle state of a version. REPLICATING means that the version is not ready; GONE
 * means that all its originals have been deleted.
 */
export type VersionState = 'REPLICATING' | 'READY' | 'RETIRED' | 'REVOKED' | 'GONE';

/** Computes the state of a version at `now` (epoch milliseconds). */
export function computeVersionState(version: VersionFacts, now: number): VersionState {
  if (isRevoked(version, now)) return 'REVOKED';
  if (!version.hasOriginal) return 'GONE';
  if (version.retiredAt !== null) return 'RETIRED';
  return version.readySince === null ? 'REPLICATING' : 'READY';
}

/** The components of a version, which are compared in order when versions are sorted. */
type Parts = readonly string[];

/** `SEMVER`, `DATE`, `NUMBER` or a date format such as `DD-MM-YYYY`. */
export type VersionOrder = string;

const parsers = new Map([
  ['SEMVER', splitSemver],
  ['DATE', splitDate],
  ['NUMBER', splitNumber],
]);

const dateFormat = /^(YYYY|YY|MM|DD)[-._]?(YYYY|YY|MM|DD)[-._]?(YYYY|YY|MM|DD)$/;

/** Returns whether a string names a sort order, or is a date format with a year, a month and a day. */
export function isVersionOrder(order: string): boolean {
  return (
    parsers.has(order) ||
    (dateFormat.test(order) && ['YY', 'MM', 'DD'].every((field) => order.includes(field)))
  );
}

function splitVersion(order: VersionOrder, text: string): Parts | undefined {
  const parse = parsers.get(order);
  return parse ? parse(text) : splitFormattedDate(order, text);
}

/** Returns whether a version is valid for the given sort order. Invalid versions cannot be ranked by age. */
export function isValidVersion(order: VersionOrder, version: string): boolean {
  return splitVersion(order, version) !== undefined;
}

/**
 * Compares two versions for sorting. Only identical strings compare as equal, and versions that cannot be
 * parsed sort first.
 */
export function compareVersions(order: VersionOrder, a: string, b: string): number {
  const [left, right] = [splitVersion(order, a), splitVersion(order, b)];
  if (left === undefined || right === undefined)
    return Number(left !== undefined) - Number(right !== undefined) || compareStrings(a, b);
  return compareParts(left, right) || compareStrings(a, b);
}

/** Compares two sort keys element by element. A missing element sorts first. */
function compareParts(left: Parts, right: Parts): number {
  for (let index = 0; index < Math.max(left.length, right.length); index += 1) {
    const difference = compareStrings(left[index] ?? '', right[index] ?? '');
    if (difference !== 0) return difference;
  }
  return 0;
}

/** Parses a semantic version with any number of numeric components: 24.04, v1.2.3-rc.1, 2024.10.2+build. */
function splitSemver(text: string): Parts | undefined {
  const [, numbers, prerelease] =
    /^v?(\d+(?:\.\d+)*)(?:-([0-9A-Za-z-]+(?:\.[0-9A-Za-z-]+)*))?(?:\+[0-9A-Za-z.-]+)?$/.exec(text) ?? [];
  if (numbers === undefined) return undefined;
  // Trailing zeros are insignificant: 1.0 equals 1.0.0.
  const release = numbers
    .replace(/(?:\.0+)+$/, '')
    .split('.')
    .map(toNumberSortKey);
  if (prerelease === undefined) return [...release, releaseMarker];
  return [...release, prereleaseMarker, ...prerelease.split('.').map(toIdentifierSortKey)];
}

/** The sort key suffix for a prerelease, chosen so that 1.2-rc < 1.2 < 1.2.1. */
const prereleaseMarker = '!1';
const releaseMarker = '!2';

/** Builds a sort key that places numeric identifiers before alphanumeric identifiers. */
function toIdentifierSortKey(text: string): string {
  return /^\d+$/.test(text) ? `a${toNumberSortKey(text)}` : `b${text}`;
}

/** Parses a year, month and day followed by optional numbers: 2024-01-15, 20240115.2, 202401151030. */
function splitDate(text: string): Parts | undefined {
  const match =
    /^v?(\d{4})[-._]?(0[1-9]|1[0-2])[-._]?(0[1-9]|[12]\d|3[01])((?:\d{2,6})?(?:[-._:T ]\d+)*)Z?$/.exec(text);
  if (match === null) return undefined;
  return [...match.slice(1, 4), ...(match[4]?.match(/\d+/g) ?? []).map(toNumberSortKey)];
}

/** Parses a date in a custom format. As in `splitDate`, a time or build number may follow the date. */
function splitFormattedDate(format: string, text: string): Parts | undefined {
  const date = text.slice(0, format.length);
  if (date.replaceAll(/\d/g, '0') !== format.replaceAll(/[YMD]/g, '0')) return undefined;
  const read = (letter: string) => date.slice(format.indexOf(letter), format.lastIndexOf(letter) + 1);
  return splitDate(`${read('Y').padStart(4, '20')}${read('M')}${read('D')}${text.slice(format.length)}`);
}

function splitNumber(text: string): Parts | undefined {
  const [, whole, fraction = ''] = /^v?(\d+)(?:\.(\d+))?$/.exec(text) ?? [];
  return whole === undefined ? undefined : [toNumberSortKey(whole), fraction.replace(/0+$/, '')];
}

/** Prefixes a number with its digit count, so that string order equals numeric order. */
function toNumberSortKey(digits: string): string {
  const short = digits.replace(/^0+(?=\d)/, '');
  return `${String(short.length).padStart(3, '0')}:${short}`;
}
