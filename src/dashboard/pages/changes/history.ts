/** A pause after which coming back is another visit, milliseconds. */
const visitTimeoutMs = 30 * 60_000;

/** Looking at the changes: when that was last, and when the visit before it ended. Epoch milliseconds. */
export interface Visit {
  readonly at: number;
  /** Undefined at the first visit. */
  readonly before?: number;
}

/** The visit that goes on or begins now. Reloading the page is no other visit. */
export function advanceVisit(last: Visit | undefined, now: number): Visit {
  if (!last) return { at: now };
  return { at: now, before: now - last.at > visitTimeoutMs ? last.at : last.before };
}

/** Reads what `serializeVisit` wrote; undefined for anything else. */
export function parseVisit(text: string | null): Visit | undefined {
  const [at = Number.NaN, before] = (text ?? '').split(' ').map((part) => Number.parseInt(part, 10));
  return Number.isNaN(at) ? undefined : { at, before };
}

/** Writes a visit as a text. */
export function serializeVisit({ at, before }: Visit): string {
  return before === undefined ? `${at}` : `${at} ${before}`;
}

/** What happened on a day, by the clock of whoever looks. */
export interface Day<Row> {
  /** Midnight at its beginning, epoch milliseconds. */
  readonly start: number;
  readonly rows: readonly Row[];
}

/** Parts a list into days; its order stays. */
export function groupByDay<Row extends { readonly at: string }>(rows: readonly Row[]): Day<Row>[] {
  const days = Map.groupBy(rows, ({ at }) => new Date(at).setHours(0, 0, 0, 0));
  return [...days].map(([start, own]) => ({ start, rows: own }));
}
