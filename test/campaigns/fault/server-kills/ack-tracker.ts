/** State of a resource that does not exist. */
const gone = 'GONE';

/**
 * Tracks acknowledged writes. An unacknowledged write may or may not be applied, until `compare` observes the
 * outcome.
 */
export class AckTracker {
  /** Valid states of each resource. */
  readonly #possible = new Map<string, Set<string>>();
  /** Number of acknowledged writes. */
  acknowledged = 0;

  /** Records a write. Call this before sending it. */
  send(resource: string, state: string): void {
    const possible = this.#possible.get(resource) ?? new Set([gone]);
    this.#possible.set(resource, possible.add(state));
  }

  /** Records that the server acknowledged a write. */
  acknowledge(resource: string, state: string): void {
    this.#possible.set(resource, new Set([state]));
    this.acknowledged += 1;
  }

  /** Describes each resource in an invalid state, then adopts the observed states as the new baseline. */
  compare(found: ReadonlyMap<string, string>): string[] {
    const lost = [...this.#possible].flatMap(([resource, possible]) => {
      const state = found.get(resource) ?? gone;
      return possible.has(state) ? [] : [`${resource} is ${state}, not ${[...possible].join(' or ')}`];
    });
    for (const resource of this.#possible.keys()) this.#possible.set(resource, new Set([gone]));
    for (const [resource, state] of found) this.#possible.set(resource, new Set([state]));
    return lost;
  }
}
