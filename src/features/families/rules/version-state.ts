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
  readonly isThere: boolean;
}

/** REPLICATING: not yet on every node where it is wanted. GONE: it is still spoken of, and no original of it is there. */
export type VersionState = 'REPLICATING' | 'READY' | 'RETIRED' | 'REVOKED' | 'GONE';

/** The state of a version at a time, epoch milliseconds. What may not be used is said first. */
export function judgeVersion(version: VersionFacts, now: number): VersionState {
  if (isRevoked(version, now)) return 'REVOKED';
  if (!version.isThere) return 'GONE';
  if (version.retiredAt !== null) return 'RETIRED';
  return version.readySince === null ? 'REPLICATING' : 'READY';
}

/** Whether a version may not be used at a time, epoch milliseconds. */
export function isRevoked({ revokedFrom }: Pick<VersionFacts, 'revokedFrom'>, now: number): boolean {
  return revokedFrom !== null && revokedFrom.getTime() <= now;
}
