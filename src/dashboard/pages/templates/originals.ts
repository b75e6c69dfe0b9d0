import type { Activity } from '../../live/activity.ts';
import { send } from '../../live/client.ts';
import { templateFields, type TemplateRow } from '../../live/fragments.ts';
import { graphql } from '../../live/graphql.ts';
import type { LiveQueryOptions } from '../../live/queries.ts';
import { compareNames } from '../../texts/format.ts';

/** The original templates and orphaned replicas loaded so far, with their status on each node. */
export interface Originals {
  readonly rows: readonly TemplateRow[];
  /** Total number of these templates, including any that have not been loaded yet. */
  readonly total: number;
}

/** Must agree with the filter in `originalsDocument`, whose condition on the cluster only a refetch can apply. */
function isListed({ isReplica, isClassTemplate, state }: TemplateRow): boolean {
  return !isClassTemplate && (isReplica ? state === 'ORPHANED' : state !== 'MISSING');
}

/**
 * Applies a stream event to the loaded originals. Unchanged rows and placements keep their object identity.
 * Returns undefined to request a refetch if the event contains a new row, a change that affects namesakes, or a
 * family, whose revocations decide what can be cloned.
 */
export function patchOriginals(cached: Originals, activity: Activity): Originals | undefined {
  const removed = new Set(activity.removedTemplateIds);
  const changed = new Map(activity.templates.map((row) => [row.id, row]));
  const steps = new Map(activity.steps.map((step) => [step.id, step]));
  const rows = cached.rows
    .filter(({ id }) => !removed.has(id))
    .map((row) => {
      const updated = changed.get(row.id);
      changed.delete(row.id);
      return patchSteps(updated ? reuseUnchanged(row, sortPlacements(updated)) : row, steps);
    })
    .filter(isListed);
  const isNew = [...changed.values()].some(isListed);
  if (isNew || activity.families.length > 0 || affectsNamesakes(cached.rows, rows)) return undefined;
  const isSame = rows.length === cached.rows.length && rows.every((row, index) => row === cached.rows[index]);
  return isSame ? cached : { rows, total: cached.total - (cached.rows.length - rows.length) };
}

/**
 * Returns whether an original that shares its old or new name was edited or removed. That can change which of its
 * namesakes are displaced, and the event does not list them.
 */
function affectsNamesakes(before: readonly TemplateRow[], after: readonly TemplateRow[]): boolean {
  const byId = new Map(after.map((row) => [row.id, row]));
  return before.some((row) => {
    const updated = byId.get(row.id);
    if (row.isReplica || updated === row) return false;
    if (updated && isEqual({ ...row, placements: [] }, { ...updated, placements: [] })) return false;
    const names = [row.versionedName, updated?.versionedName];
    return after.some(
      (other) =>
        other !== updated && other.clusterId === row.clusterId && names.includes(other.versionedName),
    );
  });
}

/** Applies the latest progress of replication steps to the per-node entries of a template row. */
function patchSteps(row: TemplateRow, steps: ReadonlyMap<string, Activity['steps'][number]>): TemplateRow {
  const hasUpdates = row.placements.some(({ step }) => step && steps.has(step.id));
  if (!hasUpdates) return row;
  const placements = row.placements.map((placement) => {
    const step = placement.step && steps.get(placement.step.id);
    if (!step || !placement.step) return placement;
    const { id, phase, percent, cloneSourceNode } = step;
    const patched = { id, phase, percent, cloneSourceNode };
    return isEqual(placement.step, patched) ? placement : { ...placement, step: patched };
  });
  return { ...row, placements };
}

/** Preserves the object identity of rows that a refetch did not change. */
export function reuseOriginals(cached: Originals, { rows, total }: Originals): Originals {
  const before = new Map(cached.rows.map((row) => [row.id, row]));
  return { rows: rows.map((row) => reuseUnchanged(before.get(row.id), row)), total };
}

/** Merges an updated row with its previous version, preserving the identity of unchanged objects. */
function reuseUnchanged(before: TemplateRow | undefined, updated: TemplateRow): TemplateRow {
  if (!before) return updated;
  const placements = updated.placements.map((placement, index) => {
    const cached = before.placements[index];
    return cached && isEqual(cached, placement) ? cached : placement;
  });
  return isEqual(before, updated) ? before : { ...updated, placements };
}

function isEqual(before: object, updated: object): boolean {
  return JSON.stringify(before) === JSON.stringify(updated);
}

export function sortPlacements(row: TemplateRow): TemplateRow {
  return { ...row, placements: row.placements.toSorted((a, b) => compareNames(a.node, b.node)) };
}

/** Omits imported records that match no cluster, because their nodes are unknown. */
export const originalsDocument = graphql(
  `
    query Originals($first: Int = 100, $after: String) {
      templates(
        first: $first
        after: $after
        orderBy: [{ field: NAME, direction: ASC }]
        where: {
          cluster: { OR: [{ configured: { eq: true } }, { lastScanAt: { isNull: false } }] }
          isClassTemplate: { eq: false }
          OR: [{ isReplica: { eq: false } }, { state: { eq: ORPHANED } }]
        }
      ) {
        totalCount
        pageInfo {
          hasNextPage
          endCursor
        }
        nodes {
          ...TemplateRow
        }
      }
    }
  `,
  [templateFields],
);

/** Maximum number of original templates loaded for the matrix. */
export const maxOriginals = 1000;

/** Number of rows in the first request. About one screenful keeps the initial render fast. */
const firstPageSize = 30;

/** Loads original templates and their status on each node, displaying each page as it arrives. */
export const originalsQuery: LiveQueryOptions<Originals> = {
  kinds: ['templates', 'families'],
  fetch: fetchOriginals,
  patch: patchOriginals,
  reuse: reuseOriginals,
};

async function fetchOriginals(onPartial: (part: Originals) => void): Promise<Originals> {
  const rows: TemplateRow[] = [];
  for (let after: string | null = null; ;) {
    const variables: { after: string | null; first?: number } = after
      ? { after }
      : { after, first: firstPageSize };
    const { templates } = await send(originalsDocument, variables);
    rows.push(...templates.nodes.map(sortPlacements));
    rows.sort((a, b) => compareNames(a.name, b.name));
    const cached = { rows, total: templates.totalCount };
    if (!templates.pageInfo.hasNextPage || rows.length >= maxOriginals) return cached;
    onPartial({ ...cached, rows: [...rows] });
    after = templates.pageInfo.endCursor;
  }
}
