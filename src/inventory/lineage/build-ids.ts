/**
 * An original's build ID is its generation. A guest that was converted again can have its predecessor's generation, so
 * its build ID keeps only the first half of that, and takes the second from the time at which the conversion was found.
 */
import { digest } from '../../lib/digest.ts';

const halfLength = 8;

/** @param reconvertedAt - See `ContentStamp.reconvertedAt`. */
export function deriveBuildId(generation: string, reconvertedAt: number): string {
  return generation.slice(0, halfLength) + digest([generation, reconvertedAt]).slice(halfLength);
}

/** Returns whether a build ID is a generation itself, or was derived from it. */
export function isBuildOf(buildId: string | null | undefined, generation: string): boolean {
  if (buildId === generation) return true;
  return /^[\da-f]{16}$/.test(generation) && buildId?.startsWith(generation.slice(0, halfLength)) === true;
}
