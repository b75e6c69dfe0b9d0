import type { UnmatchedAddress } from '../../domain/unmatched-records.ts';

export interface ImportCounts {
  clusters: number;
  templates: number;
  classes: number;
  machines: number;
}

/** A report entry about one row or, if `id` is absent, a whole table. */
export interface ImportNote {
  readonly table: string;
  readonly id?: number;
  readonly reason: string;
}

/** A template that has a legacy replica name but no recorded original. */
export interface ReplicaCandidate {
  readonly id?: number;
  readonly clusterIp: string | null;
  readonly vmid: number;
  readonly node: string | null;
  readonly name: string;
  /** The chain of template names from this template to its presumed original, which may no longer exist. */
  readonly chain: readonly string[];
  /** VMID of the presumed original, if it is in the legacy database. */
  readonly originalVmid?: number;
}

/** The result of an import or of its dry run. */
export interface ImportReport {
  readonly file: string;
  readonly dryRun: boolean;
  /** Counts of the rows that the import added to the database. */
  readonly created: ImportCounts;
  /** Counts of the existing rows to which the import added data, such as lineage. */
  readonly updated: ImportCounts;
  /** Counts of the rows that already existed and needed no changes. */
  readonly unchanged: ImportCounts;
  /** Invalid data that was corrected during the import. */
  readonly repaired: readonly ImportNote[];
  /** Data that was not imported, with the reasons. */
  readonly skipped: readonly ImportNote[];
  /** Suspected legacy replicas with no recorded original. These templates are never replicated. */
  readonly candidates: readonly ReplicaCandidate[];
  /** The addresses that match no configured cluster. Their rows are imported too. */
  readonly unmatched: readonly UnmatchedAddress[];
}

/** Notes for the import report about rows that were repaired or skipped. */
export interface ImportNotes {
  readonly repaired: ImportNote[];
  readonly skipped: ImportNote[];
}
