import type { Activity } from '../../live/activity.ts';
import { send } from '../../live/client.ts';
import { templateFields, type TemplateRow } from '../../live/fragments.ts';
import { graphql } from '../../live/graphql.ts';
import { printQuery, type LiveQueryOptions } from '../../live/queries.ts';

/** Originals with their places, as far as they were asked for. */
export interface Originals {
  readonly rows: readonly TemplateRow[];
  /** How many there are in all. */
  readonly total: number;
}

/**
 * Takes over what the stream tells of originals that are known. What did not change stays the same object, down to the
 * single place. Where there is a new one, or one became a replica, everything has to be asked again: undefined.
 */
export function patchOriginals(known: Originals, activity: Activity): Originals | undefined {
  const removed = new Set(activity.removedTemplateIds);
  const changed = new Map(activity.templates.map((row) => [row.id, row]));
  const steps = new Map(activity.steps.map((step) => [step.id, step]));
  const rows = known.rows
    .filter(({ id }) => !removed.has(id))
    .map((row) => {
      const now = changed.get(row.id);
      changed.delete(row.id);
      return patchSteps(now ? reuseUnchanged(row, sortPlacements(now)) : row, steps);
    });
  const isNew = [...changed.values()].some((row) => !row.isReplica && !row.isClassTemplate);
  if (isNew) return undefined;
  const isSame = rows.length === known.rows.length && rows.every((row, index) => row === known.rows[index]);
  return isSame ? known : { rows, total: known.total - (known.rows.length - rows.length) };
}

/** A row with its copies as far as they are now. */
function patchSteps(row: TemplateRow, steps: ReadonlyMap<string, Activity['steps'][number]>): TemplateRow {
  const isMoving = row.placements.some(({ step }) => step && steps.has(step.id));
  if (!isMoving) return row;
  const placements = row.placements.map((place) => {
    const step = place.step && steps.get(place.step.id);
    if (!step || (step.phase === place.step?.phase && step.percent === place.step.percent)) return place;
    return { ...place, step: { id: step.id, phase: step.phase, percent: step.percent } };
  });
  return { ...row, placements };
}

/** Rows that are as they were stay the same objects. */
export function reuseOriginals(known: Originals, { rows, total }: Originals): Originals {
  const before = new Map(known.rows.map((row) => [row.id, row]));
  return { rows: rows.map((row) => reuseUnchanged(before.get(row.id), row)), total };
}

/** The row as it is now; the known objects for what of it is equal. */
function reuseUnchanged(before: TemplateRow | undefined, now: TemplateRow): TemplateRow {
  if (!before) return now;
  const placements = now.placements.map((place, index) => {
    const known = before.placements[index];
    return known && isEqual(known, place) ? known : place;
  });
  return isEqual(before, now) ? before : { ...now, placements };
}

function isEqual(before: object, now: object): boolean {
  return JSON.stringify(before) === JSON.stringify(now);
}

/** pve2 before pve10. */
const collator = new Intl.Collator(undefined, { numeric: true });

/** An original with its nodes in the order in which people count. */
function sortPlacements(row: TemplateRow): TemplateRow {
  return { ...row, placements: row.placements.toSorted((a, b) => collator.compare(a.node, b.node)) };
}

const originalsDocument = graphql(
  `
    query Originals($first: Int = 100, $after: String) {
      templates(
        first: $first
        after: $after
        orderBy: [{ field: NAME, direction: ASC }]
        where: { isReplica: { eq: false }, isClassTemplate: { eq: false }, state: { ne: MISSING } }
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

/** The most originals that a page holds; who has more narrows them by the list of all templates. */
const maxOriginals = 1000;

/** Originals that are asked for first: about what is seen at once. Nobody waits for the others. */
const firstPageSize = 30;

/** All originals with their places, page after page: the first is shown while the next is asked. */
export const originalsQuery: LiveQueryOptions<Originals> = {
  kinds: ['templates'],
  fetch: fetchOriginals,
  patch: patchOriginals,
  reuse: reuseOriginals,
  write: () => printQuery(originalsDocument, {}),
};

async function fetchOriginals(tell: (part: Originals) => void): Promise<Originals> {
  const rows: TemplateRow[] = [];
  for (let after: string | null = null; ;) {
    const variables: { after: string | null; first?: number } = after
      ? { after }
      : { after, first: firstPageSize };
    const { templates } = await send(originalsDocument, variables);
    rows.push(...templates.nodes.map(sortPlacements));
    const known = { rows, total: templates.totalCount };
    if (!templates.pageInfo.hasNextPage || rows.length >= maxOriginals) return known;
    tell({ ...known, rows: [...rows] });
    after = templates.pageInfo.endCursor;
  }
}
