/** Decides what happens in each week of a year. */
import type { Random } from '../../../../src/lib/clock.ts';

/** These begin when the week's image appears. */
const outages = ['node-off', 'mirror-down', 'pool-full', 'restart'] as const;
/** These happen in the middle of the week. Only they may need the administrator. */
const accidents = ['reinstallation', 'original-restored', 'replica-restored', 'restored-beside'] as const;
/** These accompany a further image, which appears just before the week ends. */
const weekends = ['bad-image', 'mirror-hiccup', 'node-off'] as const;

export type Outage = (typeof outages)[number];
export type Accident = (typeof accidents)[number];
export type Weekend = (typeof weekends)[number];

export interface Week {
  readonly outage?: Outage;
  /** Whether the webhook receiver is down during the outage, which is when there is something to tell. */
  readonly isReceiverDown: boolean;
  readonly accident?: Accident;
  readonly weekend?: Weekend;
}

const quarterWeeks = 13;

/** Plans every kind of event once in each quarter, provided that it has at least four weeks. */
export function planWeeks(weeks: number, random: Random): Week[] {
  if (weeks === 0) return [];
  const length = Math.min(weeks, quarterWeeks);
  const spread = <Event>(events: readonly Event[]) =>
    Array.from({ length }, (_, index) => ({ event: events[index], order: random() }))
      .sort((a, b) => a.order - b.order)
      .map(({ event }) => event);
  const [accident, weekend] = [spread(accidents), spread(weekends)];
  const unheard = pick(
    random,
    outages.filter((outage) => outage !== 'restart'),
  );
  const quarter = spread(outages).map((outage, index) => ({
    outage,
    isReceiverDown: outage === unheard,
    accident: accident[index],
    weekend: weekend[index],
  }));
  return [...quarter, ...planWeeks(weeks - length, random)];
}

export function pick<Item>(random: Random, items: readonly Item[]): Item {
  const item = items[Math.floor(random() * items.length)];
  if (item === undefined) throw new Error('There is nothing to choose from');
  return item;
}
