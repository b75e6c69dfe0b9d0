/**
 * Lets an evaluation read only the templates that the change feed names. Reading all templates of a cluster costs more
 * than evaluating them, and most writes change few or none.
 */
import type { FeedEntry } from '../../store/change-feed.ts';
import type { Store } from '../../store/store.ts';
import { readSnapshotTemplates, type ClusterSnapshot, type TemplateReader } from './snapshot.ts';

/** With more changed templates than this, all are read. */
const maxChangedTemplates = 1000;

export interface TemplateChanges {
  /** The snapshots from before the changes. */
  readonly earlier: readonly ClusterSnapshot[];
  /** The IDs of all templates that were written since then, up to `cursor`. */
  readonly ids: ReadonlySet<number>;
  readonly cursor: string;
}

export function listChangedTemplateIds(entries: readonly FeedEntry[]): Set<number> {
  return new Set(entries.flatMap(({ kind, key }) => (kind === 'Template' ? Number(key) : [])));
}

/** Returns a reader that gives the same rows as `readSnapshotTemplates`, but takes the unchanged ones from snapshots. */
export function createTemplateReader(
  { prisma, changes }: Pick<Store, 'prisma' | 'changes'>,
  { earlier, ids, cursor }: TemplateChanges,
): TemplateReader {
  return async (clusterIds) => {
    const known = earlier.filter(({ id }) => clusterIds.includes(id));
    if (known.length === clusterIds.length && ids.size <= maxChangedTemplates) {
      const changed = ids.size === 0 ? [] : await readSnapshotTemplates(prisma, clusterIds, [...ids]);
      const unchanged = known.flatMap(({ templates }) => templates.filter(({ id }) => !ids.has(id)));
      // After another write, the rows could mix two states, or be older than the steps that were read before them.
      if ((await changes.findEnd(cursor)) === cursor) return [...unchanged, ...changed];
    }
    return readSnapshotTemplates(prisma, clusterIds);
  };
}
