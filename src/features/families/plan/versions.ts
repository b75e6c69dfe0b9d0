import { compareStrings } from '../../../lib/compare.ts';
import type { VersionOrder } from '../spec.ts';

/** The data from which the lifecycle state of a template version is computed. */
export interface VersionFacts {
  readonly name: string;
  readonly firstSeenAt: Date;
  /** The time when the version became available on all target nodes. Null while any copy is missing. */
  readonly readySince: Date | null;
  readonly retiredAt: Date | null;
  /** When the revocation takes effect. May be in the future. */
  readonly revokedFrom: Date | null;
  readonly hasOriginal: boolean;
}

/**
 * The lifecycle state of a version. REPLICATING means that the version has not reached all target nodes; GONE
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

/** Returns whether a revocation is in effect at `now` (epoch milliseconds). */
export function isRevoked({ revokedFrom }: Pick<VersionFacts, 'revokedFrom'>, now: number): boolean {
  return revokedFrom !== null && revokedFrom.getTime() <= now;
}

/** The components of a version, which are compared in order when versions are sorted. */
type Parts = readonly string[];

const parsers: Readonly<Record<VersionOrder, (text: string) => Parts | undefined>> = {
  SEMVER: splitSemver,
  DATE: splitDate,
  NUMBER: splitNumber,
};

/** Returns whether a version is valid for the given sort order. Invalid versions cannot be ranked by age. */
export function isValidVersion(order: VersionOrder, version: string): boolean {
  return parsers[order](version) !== undefined;
}

/**
 * Compares two versions for sorting. Only identical strings compare as equal, and versions that cannot be
 * parsed sort first.
 */
export function compareVersions(order: VersionOrder, a: string, b: string): number {
  const [left, right] = [parsers[order](a), parsers[order](b)];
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

function splitNumber(text: string): Parts | undefined {
  const [, whole, fraction = ''] = /^v?(\d+)(?:\.(\d+))?$/.exec(text) ?? [];
  return whole === undefined ? undefined : [toNumberSortKey(whole), fraction.replace(/0+$/, '')];
}

/** Prefixes a number with its digit count, so that string order equals numeric order. */
function toNumberSortKey(digits: string): string {
  const short = digits.replace(/^0+(?=\d)/, '');
  return `${String(short.length).padStart(3, '0')}:${short}`;
}
