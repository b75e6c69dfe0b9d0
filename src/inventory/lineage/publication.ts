/**
 * A class can publish its teacher VM: the VM is copied to new base templates for the students, called published bases.
 * The source VMID of such a base is still that of the class's original. Its source generation and its build ID identify
 * the publication instead, so it never counts as a copy of that original.
 */
import { hash } from 'node:crypto';

/**
 * Returns the source generation of a publication's bases, such as `published-2-1f0c93ab`.
 *
 * @param unique - Distinguishes the publication from other classes and failed attempts, such as a step's token.
 */
export function formatPublishedGeneration(revision: number, unique: string): string {
  return `published-${revision}-${hash('sha256', unique).slice(0, 8)}`;
}

/** Returns the revision in a source generation or build ID, or undefined if it does not name a publication. */
export function parsePublishedRevision(generation: string | null | undefined): number | undefined {
  const revision = /^published-(\d+)-/.exec(generation ?? '')?.[1];
  return revision === undefined ? undefined : Number(revision);
}

/** Returns whether a row or a lineage describes a published base. */
export function isPublished({ sourceGeneration }: { sourceGeneration?: string | null }): boolean {
  return parsePublishedRevision(sourceGeneration) !== undefined;
}

/** Matches the `Template` rows of published bases. It can be negated, because it never evaluates to NULL. */
export const wherePublished = { sourceGeneration: { startsWith: 'published-', not: null } } as const;
