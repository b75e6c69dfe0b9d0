/** Idle time after which opening the changes page counts as a new visit. */
const visitTimeoutMs = 30 * 60_000;

/** A visit to the changes page. Times are in epoch milliseconds. */
export interface Visit {
  readonly at: number;
  /** The time when the previous visit to the changes page ended. Undefined on the first visit. */
  readonly before?: number;
}

/** Records a page view, starting a new visit if the user was away longer than the timeout. */
export function advanceVisit(last: Visit | undefined, now: number): Visit {
  if (!last) return { at: now };
  return { at: now, before: now - last.at > visitTimeoutMs ? last.at : last.before };
}

/** Parses the output of `serializeVisit`. Returns undefined for missing or invalid input. */
export function parseVisit(text: string | null): Visit | undefined {
  const [at = Number.NaN, before] = (text ?? '').split(' ').map((part) => Number.parseInt(part, 10));
  return Number.isNaN(at) ? undefined : { at, before };
}

export function serializeVisit({ at, before }: Visit): string {
  return before === undefined ? `${at}` : `${at} ${before}`;
}

export interface Day<Row> {
  /** Local midnight at the start of the day, in epoch milliseconds. */
  readonly start: number;
  readonly rows: readonly Row[];
}

/** Groups rows by day in the browser's time zone, preserving their order. */
export function groupByDay<Row extends { readonly at: string }>(rows: readonly Row[]): Day<Row>[] {
  const days = Map.groupBy(rows, ({ at }) => new Date(at).setHours(0, 0, 0, 0));
  return [...days].map(([start, group]) => ({ start, rows: group }));
}
