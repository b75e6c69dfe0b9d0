import type { World } from '../../../src/simulator/world/schema.ts';
import { matchResponses, pairOutcomes } from './burst.ts';
import { compareResponses, readRecorded, type ComparableResponse } from './compare.ts';
import { markConsequences } from './consequences.ts';
import type { ExchangeResult } from './difference.ts';
import { Identities } from './identities.ts';
import type { RecordedRequest } from './line-formats.ts';
import { startMachine, type Machine, type Sent } from './machine.ts';
import type { PositionedBurst, PositionedSteps } from './positions.ts';
import type { Exchange, Series } from './recording.ts';
import { announcedUpid, isSupported, requestedUpid } from './scope.ts';
import { runSteps, type StepContext } from './steps.ts';
import { readStart, Timeline } from './timeline.ts';
import { Translation } from './translation.ts';

export interface ReplayPlan {
  readonly series: Series;
  readonly steps: PositionedSteps;
  readonly world: World;
  readonly addresses: Readonly<Record<string, string>>;
  /** Treats every endpoint that `scope.ts` does not list as outside, even if the simulator implements it. */
  readonly onlySupported?: boolean;
  /** Compares values as well; see `BodyOptions.values`. */
  readonly values?: boolean;
  /** Called when a setup step fails. */
  readonly warn: (message: string) => void;
}

/** Replays a series against a fresh simulator and compares each response. */
export async function replaySeries(plan: ReplayPlan, start = startMachine): Promise<ExchangeResult[]> {
  const { world, addresses, series } = plan;
  const machine = start({ world, addresses, start: readStart(series) });
  try {
    return await new Replay(plan, machine).run();
  } finally {
    await machine.close();
  }
}

class Replay {
  readonly #plan: ReplayPlan;
  readonly #context: StepContext;
  readonly #timeline = new Timeline();
  /** UPIDs from out-of-scope exchanges. Queries about these tasks are also out of scope. */
  readonly #outside = new Set<string>();
  /** Requests with late responses, which the replay does not wait for. */
  readonly #late = new Map<Exchange, Sent>();
  readonly #results = new Map<Exchange, ExchangeResult>();

  constructor(plan: ReplayPlan, machine: Machine) {
    const translation = new Translation();
    const identities = new Identities(plan.series, machine, translation);
    this.#plan = plan;
    this.#context = { machine, translation, identities, series: plan.series, warn: plan.warn };
  }

  async run(): Promise<ExchangeResult[]> {
    const { exchanges } = this.#plan.series;
    for (let next = 0; next < exchanges.length;) {
      const burst = this.#plan.steps.bursts.find((entry) => entry.first === next);
      const group = exchanges.slice(next, (burst?.last ?? next) + 1);
      await this.#replayGroup(group, burst);
      next += group.length;
    }
    for (const exchange of this.#late.keys()) await this.#receive(exchange);
    return markConsequences(exchanges.flatMap((exchange) => this.#results.get(exchange) ?? []));
  }

  async #replayGroup(group: readonly Exchange[], burst?: PositionedBurst): Promise<void> {
    const [first, last] = [group.at(0), group.at(-1)];
    if (first === undefined || last === undefined) return;
    await runSteps(this.#plan.steps.before.get(first.index) ?? [], this.#context);
    await (burst === undefined ? this.#replayOne(first) : this.#replayBurst(group));
    await runSteps(this.#plan.steps.after.get(last.index) ?? [], this.#context);
    if (burst !== undefined) pairOutcomes(group, burst.winners, this.#context);
  }

  async #replayOne(exchange: Exchange): Promise<void> {
    const upid = requestedUpid(exchange.request.path);
    if (upid !== undefined && this.#outside.has(upid)) {
      this.#skip(exchange);
      return;
    }
    await this.#collectLate(upid);
    const { machine, translation, identities } = this.#context;
    if (exchange.note.endsWith(': final task status') && upid !== undefined) {
      await runSteps([{ do: 'wait-task', upid: translation.getReplayed(upid) ?? upid }], this.#context);
    }
    const request = await identities.complete(exchange);
    await machine.pause(this.#timeline.pauseBefore(exchange, machine.now()));
    const startedAt = machine.now();
    const taken = exchange.seconds * 1000;
    const sent = await machine.sendFor(
      taken + RESPONSE_GRACE_MS,
      translation.translate(request),
      exchange.node,
    );
    await machine.pause(taken - (machine.now() - startedAt));
    if (sent.response === undefined) this.#late.set(exchange, sent);
    else this.#evaluate(exchange, sent.response);
  }

  /** Compares the late responses that have arrived, and waits for the response that returns `upid`. */
  async #collectLate(upid: string | undefined): Promise<void> {
    for (const [exchange, { response }] of this.#late) {
      const isNeeded = upid !== undefined && announcedUpid(exchange.response.body) === upid;
      if (response !== undefined || isNeeded) await this.#receive(exchange);
    }
  }

  async #receive(exchange: Exchange): Promise<void> {
    const sent = this.#late.get(exchange);
    if (sent === undefined) return;
    this.#evaluate(exchange, await this.#context.machine.receive(sent));
    this.#late.delete(exchange);
  }

  /**
   * Replays concurrent requests. A node has three API workers, so request n starts when request n - 3 has
   * finished.
   */
  async #replayBurst(group: readonly Exchange[]): Promise<void> {
    const { machine, translation, identities } = this.#context;
    const completed: RecordedRequest[] = [];
    for (const exchange of group) completed.push(await identities.complete(exchange));
    const requests = group.map((exchange, position) => ({
      request: translation.translate(completed[position] ?? exchange.request),
      address: exchange.node,
      at: (group[position - DAEMONS]?.seconds ?? 0) * 1000,
    }));
    const responses = await machine.sendTogether(requests);
    const matched = matchResponses(
      group.map((exchange) => readRecorded(exchange.response)),
      responses,
    );
    for (const [index, exchange] of group.entries()) this.#evaluate(exchange, matched[index] ?? noResponse);
  }

  #evaluate(exchange: Exchange, response: ComparableResponse): void {
    const { translation } = this.#context;
    const recorded = readRecorded(exchange.response);
    if (this.#plan.onlySupported ? !isSupported(exchange.request) : isOutside(exchange, response)) {
      const upid = announcedUpid(recorded.body);
      if (upid !== undefined) this.#outside.add(upid);
      this.#skip(exchange);
      return;
    }
    translation.learn(recorded.body, response.body);
    const { values } = this.#plan;
    const differences = compareResponses(recorded, response, { readName: translation.readName, values });
    const outcome = differences.length === 0 ? 'matched' : 'different';
    this.#results.set(exchange, { exchange, outcome, differences });
  }

  #skip(exchange: Exchange): void {
    this.#results.set(exchange, { exchange, outcome: 'outside', differences: [] });
  }
}

/** Number of requests that a node handles concurrently. */
const DAEMONS = 3;

/** Time beyond the recorded duration to wait for a response before sending the next request. */
const RESPONSE_GRACE_MS = 1000;

const noResponse: ComparableResponse = {
  status: 0,
  reason: 'no response',
  headers: [],
  body: '',
  json: false,
};

/** Returns whether Proxmox served an endpoint that the simulator neither claims to support nor implements. */
function isOutside(exchange: Exchange, response: ComparableResponse): boolean {
  return !isSupported(exchange.request) && response.status === 501 && exchange.response.status !== 501;
}
