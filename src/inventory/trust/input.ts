/** What the trust rules know about a cluster. `facts.ts` derives it from a scan and the rows. */
import type { FamilyLookup } from '../lineage/successors.ts';
import type { Predecessor, Verdict } from './verdict.ts';

/** What relates one original to another. */
export interface Identity extends Omit<Predecessor, 'until' | 'isMoved'> {
  readonly vmid: number;
}

/** An original or link copy as the database has it. */
export interface RecordedOriginal extends Identity {
  /** The pool of a link copy. It is the policy's, and so says nothing about who maintains the original. */
  readonly linkPool?: string;
  /** See `TemplateProfile.inheritedPool`. */
  readonly inheritedPool?: string;
  readonly verdict?: Verdict;
  /** Whether it was neither untrusted nor unverified. */
  readonly wasInService: boolean;
  /** In epoch milliseconds. */
  readonly missingSince?: number;
  /** Whether replicas remain of a deleted original that had its VMID. */
  readonly hasOrphans?: boolean;
}

export interface ScannedOriginal extends Identity {
  /** See `ObservedTemplate.isPoolUnknown`. The permissions of such a guest count as unreadable. */
  readonly isPoolUnknown?: boolean;
  /** The record with its VMID. */
  readonly record?: RecordedOriginal;
  /** What that record describes. SAME_GUEST has other disks now, or was no template for a while. */
  readonly continuity: 'SAME_BUILD' | 'SAME_GUEST' | 'OTHER_GUEST';
  /** Whether Template Hub has built, recovered or imported it, or a signed marker shows its adoption. */
  readonly isOwn: boolean;
  /** Whether proven replicas of this build are in service. They outlast the loss of the database. */
  readonly hasReplicas: boolean;
  /** Whether it is out of service anyway, because it claims to be a copy. */
  readonly isUnverified: boolean;
}

export interface TrustInput {
  /** The start of the scan, in epoch milliseconds. */
  readonly at: number;
  readonly originals: readonly ScannedOriginal[];
  /** Includes the records of deleted originals. */
  readonly records: readonly RecordedOriginal[];
  /** The names of the copies that are in service. */
  readonly copyNames: ReadonlySet<string>;
  readonly findFamily?: FamilyLookup;
  /** The VMIDs of the originals whose name means another template. */
  readonly yielding?: ReadonlySet<number>;
  /** The VMIDs of the originals of each family's newest version. */
  readonly newest?: ReadonlySet<number>;
}
