import { describeError } from '../../../src/lib/hub-error.ts';
import type { ControlReport, ControlStepInput } from '../../../src/simulator/control/schema.ts';
import { createSimulator, type Simulator } from '../../../src/simulator/simulator.ts';
import type {
  WorldCluster,
  WorldInput,
  WorldTask,
  WorldToken,
  WorldUser,
} from '../../../src/simulator/world/schema.ts';
import { drive, ManualClock } from '../../support/manual-clock.ts';
import type { ComparableResponse } from './compare.ts';
import { serveRecordedFiles, useStandIns } from './image-files.ts';
import type { Json } from './json.ts';
import type { RecordedRequest } from './line-formats.ts';

/** The simulator methods that a replay uses. */
export type Simulated = Pick<Simulator, 'handle' | 'control' | 'snapshot' | 'close'>;

export interface MachineOptions {
  readonly world: WorldInput;
  /** Initial clock time in epoch milliseconds. */
  readonly start: number;
  /** Maps addresses in the recording to node names. */
  readonly addresses: Readonly<Record<string, string>>;
}

/** A request in flight. */
export interface Sent {
  readonly pending: Promise<ComparableResponse>;
  /** Undefined until the response arrives. */
  response: ComparableResponse | undefined;
}

/** Creates a deterministic simulator for a replay. */
export function startMachine(options: MachineOptions): Machine {
  const clock = new ManualClock(options.start);
  const simulator = createSimulator({
    world: options.world,
    clock,
    random: seededRandom(1),
    download: serveRecordedFiles,
  });
  return new Machine(simulator, clock, options.addresses);
}

/** The simulated counterpart of a recorded installation. Its clock advances only while the caller waits. */
export class Machine {
  readonly #clock: ManualClock;
  readonly #simulator: Simulated;
  readonly #addresses: Readonly<Record<string, string>>;

  constructor(simulator: Simulated, clock: ManualClock, addresses: Readonly<Record<string, string>>) {
    this.#simulator = simulator;
    this.#clock = clock;
    this.#addresses = addresses;
  }

  now(): number {
    return this.#clock.now();
  }

  /** Advances the clock. */
  async pause(ms: number): Promise<void> {
    if (ms > 0) await this.#clock.advance(ms);
  }

  /** Sends a request to a node and waits for the response, without a timeout. */
  async send(request: RecordedRequest, address: string): Promise<ComparableResponse> {
    return drive(this.#clock, this.#handle(request, address));
  }

  /** Sends a request and waits up to the given number of milliseconds. The response may arrive later. */
  async sendFor(timeoutMs: number, request: RecordedRequest, address: string): Promise<Sent> {
    const sent: Sent = { pending: this.#handle(request, address), response: undefined };
    const end = new AbortController();
    await drive(this.#clock, Promise.race([recordResponse(sent), this.#clock.sleep(timeoutMs, end.signal)]));
    end.abort();
    return sent;
  }

  /** Waits for a late response. */
  async receive({ pending }: Sent): Promise<ComparableResponse> {
    return drive(this.#clock, pending);
  }

  /** Sends requests concurrently, each `at` milliseconds from now. */
  async sendTogether(
    requests: readonly { request: RecordedRequest; address: string; at: number }[],
  ): Promise<ComparableResponse[]> {
    const responses = requests.map(async ({ request, address, at }) => {
      await this.#clock.sleep(at);
      return this.#handle(request, address);
    });
    return drive(this.#clock, Promise.all(responses));
  }

  /** Runs a control step. The simulator advances the clock if the step takes time. */
  control(step: ControlStepInput): Promise<ControlReport> {
    if (step.do !== 'wait-task' && step.do !== 'kill-worker') return this.#simulator.control(step);
    const [, node = ''] = step.upid.split(':');
    return this.#simulator.control({ cluster: this.findCluster(node), ...step });
  }

  /** Returns the ID of the cluster that has a node with this address or name. */
  findCluster(address: string): string {
    return this.#clusterAt(address).id;
  }

  /** Finds a user in the cluster at the address. */
  user(id: string, address = this.anyAddress): WorldUser | undefined {
    return this.#clusterAt(address).users.find((user) => user.id === id);
  }

  token({ user, id }: { user: string; id: string }, address = this.anyAddress): WorldToken | undefined {
    return this.#clusterAt(address).tokens.find((token) => token.user === user && token.id === id);
  }

  /** Lists the finished tasks of all nodes. */
  tasks(): WorldTask[] {
    return this.#simulator.snapshot().clusters.flatMap(({ tasks }) => tasks);
  }

  /** Default address for requests that any node can handle. */
  get anyAddress(): string {
    return Object.keys(this.#addresses)[0] ?? '';
  }

  async close(): Promise<void> {
    await this.#simulator.close();
  }

  #clusterAt(address: string): WorldCluster {
    const { clusters } = this.#simulator.snapshot();
    const name = this.#addresses[address] ?? address;
    const cluster =
      clusters.find(({ nodes }) => nodes.some((node) => [node.name, node.ip].includes(name))) ?? clusters[0];
    if (cluster === undefined) throw new TypeError("The simulator's world has no cluster");
    return cluster;
  }

  async #handle(request: RecordedRequest, address: string): Promise<ComparableResponse> {
    const sent = useStandIns(request);
    const headers = Object.entries(sent.headers).map(([name, value]) => [name.toLowerCase(), value]);
    const { id: cluster, nodes } = this.#clusterAt(address);
    try {
      const response = await this.#simulator.handle({
        cluster,
        // A recording may name nodes in place of addresses.
        node: this.#addresses[address] ?? nodes.find(({ name }) => name === address)?.name,
        method: request.method,
        path: request.path,
        headers: Object.fromEntries(headers),
        body: sent.body,
      });
      return parseResponse(response);
    } catch (error) {
      // Report a simulator crash as a difference and continue the run.
      return {
        status: 0,
        reason: `no response: ${describeError(error)}`,
        headers: [],
        body: '',
        json: false,
      };
    }
  }
}

async function recordResponse(sent: Sent): Promise<void> {
  sent.response = await sent.pending;
}

function parseResponse(response: {
  status: number;
  reason: string;
  headers: readonly (readonly [string, string])[];
  body: string;
}): ComparableResponse {
  const type = response.headers.find(([name]) => name.toLowerCase() === 'content-type')?.[1] ?? '';
  if (!type.startsWith('application/json')) return { ...response, json: false };
  const body: Json = JSON.parse(response.body);
  return { ...response, body, json: true };
}

/** Creates a seeded random generator (mulberry32), so that differences are reproducible. */
function seededRandom(seed: number): () => number {
  let state = seed;
  return () => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 4_294_967_296;
  };
}
