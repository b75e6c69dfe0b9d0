import type { Clock } from '../../lib/clock.ts';
import { unlessAborted } from '../../lib/unless-aborted.ts';
import { withTimeLimit } from './time-limit.ts';
import { TransportError, type Transport, type TransportRequest, type TransportResponse } from './transport.ts';

/** A way to one node of a cluster. */
export interface Road {
  /** Where it leads, for messages: `pve1:8006`. */
  readonly place: string;
  readonly transport: Transport;
}

/** What is known of a node, the best first: it serves; it answers, but lacked quorum or was silent; it does not answer. */
const standings = ['GOOD', 'DOUBTFUL', 'SILENT'] as const;
type Standing = (typeof standings)[number];

/** A living node gives up by itself after 30 s: who waits longer for it waits for nothing. */
const patienceMs = 35_000;
/** Between two questions whether a node is one of the many. */
const reviewMs = 60_000;
/** Where a node tells its quorum and the cluster's members. */
export const statusPath = '/api2/json/cluster/status';

/** A road, and how its node stands. */
export class NodeWay {
  readonly #road: Road;
  readonly #clock: Clock;
  #standing: Standing = 'GOOD';
  #judgedAt = 0;
  /** When its own status told whether it has quorum. */
  #toldAt: number | undefined;
  #telling: Promise<TransportResponse | TransportError> | undefined;

  constructor(road: Road, clock: Clock) {
    this.#road = road;
    this.#clock = clock;
  }

  /** 0 for the best. */
  get rank(): number {
    return standings.indexOf(this.#standing);
  }

  /** For who has no other: its answers are not judged. */
  get transport(): Transport {
    return this.#road.transport;
  }

  get isSilent(): boolean {
    return this.#standing === 'SILENT';
  }

  /** When it was last seen how it stands, epoch milliseconds. */
  get judgedAt(): number {
    return this.#judgedAt;
  }

  hasToldWithin(ms: number): boolean {
    return this.#toldAt !== undefined && this.#clock.now() - this.#toldAt <= ms;
  }

  /** Has it tell whether it has quorum, once for all who want to know; gives why it does not answer. */
  async tell({ headers, signal }: TransportRequest): Promise<TransportError | undefined> {
    this.#telling ??= this.ask({ method: 'GET', path: statusPath, headers }).finally(() => {
      this.#telling = undefined;
    });
    const answer = await unlessAborted(this.#telling, signal);
    return answer instanceof TransportError ? answer : undefined;
  }

  /** The answer, or why there is none. Only what does no harm twice is given up before its own time limit ends. */
  async ask(request: TransportRequest): Promise<TransportResponse | TransportError> {
    const { place, transport } = this.#road;
    const [clock, { signal }] = [this.#clock, request];
    try {
      const answer = isRepeatable(request)
        ? await withTimeLimit({ clock, ms: patienceMs, signal }, (limit) =>
            transport({ ...request, signal: limit }),
          )
        : await transport(request);
      this.#judge(request, answer);
      return answer;
    } catch (error) {
      // What is too large here is so everywhere.
      if (!(error instanceof TransportError) || error.code === 'ANSWER_TOO_LARGE') throw error;
      this.#become('SILENT');
      const { phase, code, message } = error;
      return new TransportError({ phase, code, message: `${place}: ${message}` });
    }
  }

  /** Asks a node that was left whether it has quorum again; nobody waits for that. */
  reviewIfLeft(request: TransportRequest): void {
    if (this.#standing !== 'GOOD') this.#review(request);
  }

  /** With the credentials of a GET, and at most once a minute. */
  #review({ method, path, headers }: TransportRequest): void {
    if (method !== 'GET' || this.#clock.now() - this.#judgedAt < reviewMs) return;
    this.#judgedAt = this.#clock.now();
    this.tell({ method, path, headers }).catch(() => this.#become('SILENT'));
  }

  #judge(request: TransportRequest, answer: TransportResponse): void {
    // Who may not ask for the quorum (403) has to do with an answer.
    const hasTold = request.path === statusPath && [200, 403].includes(answer.status);
    if (hasTold) this.#toldAt = this.#clock.now();
    if (lacksQuorum(request, answer)) this.#become('DOUBTFUL');
    else if (hasTold) this.#become('GOOD');
    else if (this.isSilent) this.#become('DOUBTFUL');
    else if (isCutOff(answer)) this.#review(request);
  }

  #become(standing: Standing): void {
    this.#standing = standing;
    this.#judgedAt = this.#clock.now();
  }
}

/** Whether a request does no harm when two nodes execute it: it reads, or logs in. */
export function isRepeatable({ method, path }: TransportRequest): boolean {
  return method === 'GET' || path === '/api2/json/access/ticket';
}

/** Whether a node says that it does not reach most of the others. It has executed nothing then. */
export function lacksQuorum(
  { path }: TransportRequest,
  { status, reason, body }: TransportResponse,
): boolean {
  if (status >= 500) return /no quorum/i.test(`${reason} ${body}`);
  return path === statusPath && /"quorate":\s*"?0/.test(body);
}

/** Whether a node does not reach the one that the request is for. Another node may. */
export function isCutOff({ status }: TransportResponse): boolean {
  return status === 595;
}
