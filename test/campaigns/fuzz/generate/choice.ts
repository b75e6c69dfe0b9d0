import type { Random } from '../../../../src/lib/clock.ts';

/** Random choices that are reproducible from a seed. */
export interface Choice {
  /** Returns an integer in [0, limit). */
  below(limit: number): number;
  /** Returns an integer between the bounds, inclusive. */
  between(least: number, most: number): number;
  /** Returns true with the given probability. */
  chance(probability: number): boolean;
  /**
   * Returns a random item.
   *
   * @throws {RangeError} If the list is empty.
   */
  pick<Item>(items: readonly Item[]): Item;
  /** Keeps each item with the given probability. */
  some<Item>(items: readonly Item[], probability: number): Item[];
}

export function createChoice(seed: number): Choice {
  const random = createRandom(seed);
  const below = (limit: number): number => Math.floor(random() * limit);
  return {
    below,
    between: (least, most) => least + below(most - least + 1),
    chance: (probability) => random() < probability,
    pick: (items) => {
      const picked = items[below(items.length)];
      if (picked === undefined) throw new RangeError('Cannot pick from an empty list');
      return picked;
    },
    some: (items, probability) => items.filter(() => random() < probability),
  };
}

/** Creates a mulberry32 generator, which is fast and uniform enough for test cases. */
function createRandom(seed: number): Random {
  let state = seed >>> 0;
  return () => {
    state = (state + 0x6d2b79f5) >>> 0;
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 4_294_967_296;
  };
}
