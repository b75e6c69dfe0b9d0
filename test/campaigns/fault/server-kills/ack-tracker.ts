/** How a thing is that is not there. */
const gone = 'GONE';

/** What clients were told is done. A write that was sent and never answered may be there or not, until it is looked. */
export class AckTracker {
  /** States that each thing may be in, by its name. */
  readonly #possible = new Map<string, Set<string>>();
  /** Writes that were answered as done. */
  acknowledged = 0;

  /** To be called before a write is sent. */
  send(thing: string, state: string): void {
    const possible = this.#possible.get(thing) ?? new Set([gone]);
    this.#possible.set(thing, possible.add(state));
  }

  /** To be called once a write was answered as done. */
  acknowledge(thing: string, state: string): void {
    this.#possible.set(thing, new Set([state]));
    this.acknowledged += 1;
  }

  /** Compares with what there is, which counts from then on. Answers what is not as it was acknowledged, in words. */
  compare(found: ReadonlyMap<string, string>): string[] {
    const lost = [...this.#possible].flatMap(([thing, possible]) => {
      const state = found.get(thing) ?? gone;
      return possible.has(state) ? [] : [`${thing} is ${state}, not ${[...possible].join(' or ')}`];
    });
    for (const thing of this.#possible.keys()) this.#possible.set(thing, new Set([gone]));
    for (const [thing, state] of found) this.#possible.set(thing, new Set([state]));
    return lost;
  }
}
