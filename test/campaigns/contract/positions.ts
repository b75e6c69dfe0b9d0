import type { Series } from './recording.ts';
import { announcedUpid } from './scope.ts';
import { SetupError, type ExchangeRef, type SeriesSetup, type Step } from './setup.ts';

/** Positions of requests that were sent concurrently. */
export interface PositionedBurst {
  readonly first: number;
  readonly last: number;
  readonly winners: readonly number[];
}

/** The unrecorded steps of a series, keyed by exchange position. */
export interface PositionedSteps {
  readonly before: ReadonlyMap<number, readonly Step[]>;
  readonly after: ReadonlyMap<number, readonly Step[]>;
  readonly bursts: readonly PositionedBurst[];
}

/** Resolves an exchange reference to a position, or undefined if the series has no such exchange. */
export function findPosition(series: Series, ref: ExchangeRef): number | undefined {
  if (typeof ref === 'number') return ref < series.exchanges.length ? ref : undefined;
  const index = series.exchanges.findIndex((exchange) => exchange.note === ref);
  return index < 0 ? undefined : index;
}

/**
 * Resolves all exchange references of a setup.
 *
 * @throws {SetupError} `SETUP_PLACE` if an exchange does not exist.
 */
export function positionSteps(setup: SeriesSetup, series: Series): PositionedSteps {
  const resolve = (name: ExchangeRef): number => {
    const index = findPosition(series, name);
    if (index !== undefined) return index;
    throw new SetupError('SETUP_PLACE', `Series ${series.name} has no exchange ${JSON.stringify(name)}`);
  };
  const resolveAll = (steps: SeriesSetup['before']) =>
    new Map(Object.entries(steps).map(([key, list]) => [resolve(readKey(key)), list]));
  const bursts = setup.together.map(({ exchanges: [first, last], winners }) => ({
    first: resolve(first),
    last: resolve(last),
    winners: winners.map(resolve),
  }));
  const after = resolveAll(setup.after);
  for (const { index, response } of setup.awaitsTasks ? series.exchanges : []) {
    if (announcedUpid(response.body) !== undefined)
      after.set(index, [{ wait: index }, ...(after.get(index) ?? [])]);
  }
  return { before: resolveAll(setup.before), after, bursts };
}

/**
 * Returns whether a setup's steps can be reused for a series: they must refer to exchanges only by notes that
 * the series also has.
 */
export function canReuseSteps(setup: SeriesSetup, series: Series): boolean {
  const bursts = setup.together.flatMap(({ exchanges, winners }) => [...exchanges, ...winners]);
  const keys = [...Object.keys(setup.before), ...Object.keys(setup.after)].map(readKey);
  const refs = [...keys, ...bursts].filter((ref) => ref !== 0);
  return (
    refs.length > 0 && refs.every((ref) => typeof ref === 'string' && findPosition(series, ref) !== undefined)
  );
}

function readKey(key: string): ExchangeRef {
  return /^\d+$/.test(key) ? Number(key) : key;
}
