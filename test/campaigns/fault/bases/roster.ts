/** The students that Template Hub deploys, adds and resets at a teacher's request. */
import assert from 'node:assert/strict';
import { z } from 'zod';
import type { Lab } from './lab.ts';
import type { Base, BaseOracle } from './oracle.ts';
import type { RosterAction } from './plan.ts';

export const classSize = 3;

const runsSchema = z.object({
  runs: z.array(z.object({ status: z.string(), outcome: z.string().nullable() })),
});

export class Roster {
  readonly #lab: Lab;
  readonly #oracle: BaseOracle;
  readonly #classId: number;
  /** The base that the students are working with. */
  #base: Base;
  #size = classSize;
  /** The request whose result the teacher has yet to see. */
  #openAction: RosterAction | undefined;

  constructor(lab: Lab, oracle: BaseOracle, base: Base) {
    this.#lab = lab;
    this.#oracle = oracle;
    this.#classId = base.classId;
    this.#base = base;
  }

  /** Sends a request. A reset of the whole class names the newest of its `bases`. */
  async request(action: RosterAction, bases: readonly Base[]): Promise<void> {
    this.#openAction = action;
    if (action === 'add student') this.#size += 1;
    if (action === 'reset class') this.#base = bases.at(-1) ?? this.#base;
    const everyone = this.#listNames();
    const affected = {
      deploy: everyone,
      'add student': everyone.slice(-1),
      'reset student': everyone.slice(0, 1),
      'reset class': everyone,
    };
    for (const name of affected[action]) this.#oracle.expectStudent(name, this.#base);
    await this.#send(action);
  }

  /** Repeats the last request if its run has failed. Returns whether the work is unfinished. */
  async repeatFailedRun(): Promise<boolean> {
    const action = this.#openAction;
    if (!action) return false;
    const query = `{ result: class(id: "${this.#classId}") { runs(first: 1) { status outcome } } }`;
    const [run] = (await this.#lab.hub.peek(query, runsSchema)).runs;
    assert(run);
    if (run.outcome === 'SUCCEEDED') this.#openAction = undefined;
    // An added student is on the roster, even without a VM.
    else if (run.status === 'FINISHED') await this.#send(action === 'add student' ? 'deploy' : action);
    return this.#openAction !== undefined;
  }

  /** Lets each student change their disk, so that a reset shows, whether or not it was requested. */
  async doHomework(): Promise<void> {
    for (const student of this.#lab.cluster.guests) {
      const { vmid, name } = student;
      if (!this.#listNames().includes(name)) continue;
      await this.#lab.simulator.control({ do: 'write-data', vmid, image: `homework of ${name}` });
      this.#oracle.noteHomework(student);
    }
  }

  #listNames(): string[] {
    return Array.from({ length: this.#size }, (_, index) => `class-${this.#classId}-student-${index + 1}`);
  }

  async #send(action: RosterAction): Promise<void> {
    const lab = this.#lab;
    const input = `classId: ${this.#classId}`;
    const reset = `${input}, confirm: "Class-${this.#classId}"`;
    const requests = {
      deploy: () => lab.request('deployClass', input),
      'add student': () => lab.request('addStudents', `${input}, count: 1, idempotencyKey: "${this.#size}"`),
      'reset student': () => lab.request('resetStudents', `${reset}, numbers: [1]`),
      'reset class': () => lab.request('resetStudents', `${reset}, all: true, baseVmid: ${this.#base.vmid}`),
    };
    await requests[action]();
  }
}
