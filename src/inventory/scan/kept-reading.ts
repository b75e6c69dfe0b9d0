import { isFresh } from './freshness.ts';

interface ReadingRequest<Value> {
  /** The start of the scan that asks, in epoch milliseconds. */
  readonly at: number;
  /** Identifies what is to be read, such as a list of nodes. A reading of anything else is not reused. */
  readonly inputs: string;
  /** Returns whether a reading must be renewed early, as while it shows a problem that someone may be fixing. */
  isOutdated(last: Value): boolean | Promise<boolean>;
  read(last: Value | undefined): Promise<Value>;
}

/** A fact that a scan reads only on demand, and that is then kept for as long as its row in `freshness.ts` allows. */
export class KeptReading<Value> {
  readonly #fact: { maxAge: number };
  #last?: { at: number; inputs: string; value: Value };

  constructor(fact: { maxAge: number }) {
    this.#fact = fact;
  }

  async get(request: ReadingRequest<Value>): Promise<Value> {
    const { at, inputs } = request;
    const last = this.#last;
    if (
      last?.inputs === inputs &&
      isFresh(this.#fact, last.at, at) &&
      !(await request.isOutdated(last.value))
    )
      return last.value;
    const value = await request.read(last?.value);
    this.#last = { at, inputs, value };
    return value;
  }
}
