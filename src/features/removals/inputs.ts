import type { FamilyChannel, FamilyVersion } from '../../../prisma/types.ts';
import type { FamilyLookup } from '../../inventory/lineage/successors.ts';
import type { Database } from '../../store/database.ts';

/** The gate's inputs from families and builds. All are required, because a missing input could allow a removal. */
export interface GateInputs {
  /** Reads all families, including dormant ones. */
  readGateFamilies(database: Database): Promise<readonly GateFamily[]>;
  loadFamilyLookup(database: Database, clusterId: string): Promise<FamilyLookup>;
  /** Lists the builds that an operator forced. */
  listOperatorBuilds(database: Database): Promise<readonly { family: string; version: string }[]>;
}

export interface GateFamily {
  readonly name: string;
  readonly dormant: boolean;
  readonly channels: readonly FamilyChannel[];
  readonly versions: readonly GateVersion[];
  /** Changes with the settings that determine which templates are removed. */
  readonly rulesFingerprint: string;
  readonly removesOriginals: boolean;
  /** How many later versions must be usable before a version is removed. */
  readonly neededSuccessors: number;
  /** Whether versions come from creation times, rather than from names or tags. */
  readonly isVersionedByDate: boolean;
  /** Returns a positive number if version `a` is later than `b`. */
  compareVersions(a: string, b: string): number;
}

interface GateVersion extends FamilyVersion {
  readonly acceptedBuilds: readonly string[];
  /** Whether the version is retired only because an operator moved or removed its channel. */
  readonly isUnpinned: boolean;
  /** When its originals may be removed. Null unless it is retired and its family removes originals. */
  readonly graceEndsAt: Date | null;
}
