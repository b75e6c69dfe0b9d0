/** Decides in which order originals came into being, from their discovery and their conversion tasks. It is pure. */
import type { TemplateProfile } from './profile.ts';

type Discovery = Pick<
  TemplateProfile,
  'discoveredAt' | 'reconvertedAt' | 'previousScanAt' | 'convertedAt' | 'history'
>;

/**
 * Sorts the earlier original first. Returns 0 if one scan found both, and nothing shows their order. A guest that was
 * converted again counts as found then.
 *
 * | Case                                           | What decides                            | Example                |
 * | ---------------------------------------------- | --------------------------------------- | ---------------------- |
 * | One scan found both                            | The conversions since the previous scan | The server was stopped |
 * | An earlier scan missed one that existed then   | Their conversions                       | Its node was off       |
 * | Otherwise                                      | Their discovery                         |                        |
 */
export function compareDiscovery(a: Discovery, b: Discovery): number {
  const byScan = dateBuild(a) - dateBuild(b);
  if (byScan === 0) return compareTimes(dateWithinScan(a), dateWithinScan(b));
  const byConversion = wasMissed(a) || wasMissed(b) ? compareTimes(a.convertedAt, b.convertedAt) : 0;
  return byConversion || byScan;
}

/** Returns when a scan first found an original's present build. */
export function dateBuild({ discoveredAt, reconvertedAt = 0 }: Discovery): number {
  return Math.max(discoveredAt, reconvertedAt);
}

/** Sorts last the original whose disks were last replaced or written to. Returns 0 if one scan found both changes, or none. */
export function compareChanges(
  a: Pick<TemplateProfile, 'changedAt'>,
  b: Pick<TemplateProfile, 'changedAt'>,
): number {
  return (a.changedAt ?? 0) - (b.changedAt ?? 0);
}

/** Subtracts two times. Returns 0 if one of them is unknown. */
export function compareTimes(a: number | undefined, b: number | undefined): number {
  return a === undefined || b === undefined ? 0 : a - b;
}

/** Returns whether an original was converted after the scan before the one that found it. */
export function isConvertedSincePreviousScan(
  times: Pick<Discovery, 'convertedAt' | 'previousScanAt'>,
): boolean {
  return compareTimes(times.convertedAt, times.previousScanAt) > 0;
}

/** Backups, and templates that were converted before the previous scan, all get the time of that scan. */
function dateWithinScan({ previousScanAt, convertedAt = 0, history }: Discovery): number | undefined {
  if (previousScanAt === undefined || history === 'UNKNOWN') return undefined;
  return Math.max(previousScanAt, convertedAt);
}

function wasMissed({ convertedAt, previousScanAt }: Discovery): boolean {
  return compareTimes(convertedAt, previousScanAt) < 0;
}
