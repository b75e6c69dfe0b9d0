/**
 * Randomizes the parts of a response that Proxmox builds from Perl hashes, whose order differs between
 * requests. Uses a separate random number generator, so that read requests do not change the UUIDs and PIDs
 * of a seeded run.
 */
export class ResponseOrder {
  #state: number;

  /** @param seed - A number in [0, 1). */
  constructor(seed: number) {
    this.#state = 1 + Math.floor(seed * (modulus - 1));
  }

  /** Returns the items in random order. */
  shuffle<Item>(items: readonly Item[]): Item[] {
    return items
      .map((item) => ({ item, rank: this.#next() }))
      .sort((a, b) => a.rank - b.rank)
      .map(({ item }) => item);
  }

  /** Serializes a value as JSON, with the keys of every object in random order. Arrays keep their order. */
  stringify(value: unknown): string {
    return JSON.stringify(value, (_key, item: unknown) =>
      typeof item === 'object' && item !== null && !Array.isArray(item)
        ? Object.fromEntries(this.shuffle(Object.entries(item)))
        : item,
    );
  }

  #next(): number {
    this.#state = (this.#state * multiplier) % modulus;
    return this.#state;
  }
}

/** Parameters of the Park-Miller generator. */
const multiplier = 48_271;
const modulus = 2 ** 31 - 1;
