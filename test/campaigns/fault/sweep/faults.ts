/** Names the requests that pass between the server and the simulator, and fails them. */
import type { JobEvents, StepRow } from '../../../../src/jobs/index.ts';
import type { Clock } from '../../../../src/lib/clock.ts';
import { ConnectionDropped } from '../../../../src/simulator/errors.ts';
import type { Simulator } from '../../../../src/simulator/simulator.ts';
import type { RequestHandler } from '../../../proxmox/support/simulator-transport.ts';
import { bystander, original } from './world.ts';

type Request = Parameters<RequestHandler['handle']>[0];
type Response = Awaited<ReturnType<RequestHandler['handle']>>;

const refusals = ['403', '500'] as const;
const taskFaults = ['task-start', 'task-midway', 'task-end'] as const;
export type FaultKind = (typeof refusals | typeof taskFaults)[number] | 'lost';

/** A distinct request of a phase. */
export interface Point {
  /** Such as `REPLICA.CLONING`, or `SCAN` for the requests that no step sends. */
  readonly phase: string;
  /** The method and the path, without the parts that differ between attempts. */
  readonly request: string;
  /** The task that the request starts, and how long it takes without a fault. */
  task?: { type: string; ms: number };
}

/** A fault begins at its point. If it lasts, it then fails the same request in every phase. */
export interface Fault {
  readonly point: Point;
  readonly kind: FaultKind;
  readonly isLasting: boolean;
}

/** No rule of the product knows this text. */
const unknownError = 'unexpected condition 4711';
const finalPhases: ReadonlySet<string> = new Set(['DONE', 'FAILED', 'CANCELLED']);

/** Lists the faults of a point. Only a write has an effect after which its response can be lost. */
export function listFaults(point: Point): Fault[] {
  const kinds: FaultKind[] = [...refusals];
  if (!point.request.startsWith('GET ')) kinds.push('lost');
  if (point.task) kinds.push(...taskFaults);
  return kinds.flatMap((kind) => [false, true].map((isLasting) => ({ point, kind, isLasting })));
}

/** Returns what a problem must contain to give the cause of a fault. */
export function getCausePattern(kind: FaultKind): RegExp {
  if (kind === '403') return /Permission check failed|VM\.Audit/;
  return new RegExp(kind === 'lost' ? 'ECONNRESET|connection reset' : unknownError);
}

export function isRollback({ phase }: Pick<Point, 'phase'>): boolean {
  return phase.endsWith('.ROLLING_BACK');
}

function nameRequest({ method, path, body }: Request): string {
  const route = decodeURIComponent(path.replace('/api2/json', '').replace(/\?.*/, ''))
    .replace(/UPID(?::[^:]*){4}:([^:]*):[^/]*/, '{$1}')
    .replace(/(?<=\/(?:qemu|lxc)\/)\d+/, (vmid) => (Number(vmid) === original.vmid ? vmid : '{vmid}'))
    .replace(/(?<=\/content\/).*/, (volume) => `{${/(?:import|iso)(?=\/)/.exec(volume)?.[0] ?? 'volume'}}`);
  // One phase can change a configuration for several purposes.
  const keys =
    route.endsWith('/config') && typeof body === 'string' ? [...new URLSearchParams(body).keys()] : [];
  const options = keys.filter((key) => key !== 'digest').toSorted();
  return `${method} ${route}${options.length === 0 ? '' : `(${options.join(',')})`}`;
}

interface InterceptorOptions {
  readonly simulator: Simulator;
  readonly clock: Clock;
  /** Called with the number of writes that a step has sent so far, whenever it sends another. */
  readonly onWrite: (count: number, point: Point) => void;
  readonly log?: (line: string) => void;
}

/** Follows the engine's events to know the phase of each request. No verdict depends on them. */
export class Interceptor implements RequestHandler {
  /** The faults that have failed a request. */
  readonly triggered = new Set<Fault>();
  /** Whether a fault has hit a scan or a plan, which all templates share. */
  hasFailedScan = false;
  readonly openRuns = new Set<number>();
  /** When a run or a step last changed, in epoch milliseconds. */
  changedAt = 0;
  readonly #options: InterceptorOptions;
  /** The unfinished steps, with the one that changed most recently at the end. */
  readonly #steps = new Map<number, StepRow>();
  readonly #sparedVmids = new Set([bystander.vmid]);
  readonly #writes = new Map<number | undefined, number>();
  #points: Map<string, Point> | undefined;
  #fault: Fault | undefined;
  #provocation: Fault | undefined;

  constructor(options: InterceptorOptions) {
    this.#options = options;
  }

  follow(events: JobEvents): void {
    const { clock, log } = this.#options;
    events.on('run', ({ id, status }) => {
      this.changedAt = clock.now();
      if (status === 'FINISHED') this.openRuns.delete(id);
      else this.openRuns.add(id);
    });
    events.on('step', (step) => {
      const { id, kind, phase, vmid, errorMessage } = step;
      if (this.#steps.get(id)?.phase !== phase) {
        this.changedAt = clock.now();
        log?.(`step ${id} ${kind}.${phase} ${errorMessage ?? ''}`);
      }
      this.#steps.delete(id);
      if (!finalPhases.has(phase)) this.#steps.set(id, step);
      if (step.sourceVmid === bystander.vmid && vmid !== null) this.#sparedVmids.add(vmid);
      if (phase === 'ROLLING_BACK') this.#provocation = undefined;
    });
  }

  /** Returns a map that receives the points which are passed from now on. */
  record(): ReadonlyMap<string, Point> {
    this.#points = new Map();
    return this.#points;
  }

  /** Replaces the faults. `provocation` lasts until a step begins to roll back. */
  inject({ fault, provocation }: { fault?: Fault; provocation?: Fault }): void {
    this.#fault = fault;
    this.#provocation = provocation;
  }

  async handle(request: Request): Promise<Response> {
    const step = [...this.#steps.values()].at(-1);
    const point = { phase: step ? `${step.kind}.${step.phase}` : 'SCAN', request: nameRequest(request) };
    if (request.method !== 'GET') {
      const count = (this.#writes.get(step?.id) ?? 0) + 1;
      this.#writes.set(step?.id, count);
      this.#options.onWrite(count, point);
    }
    const fault = this.#isSpared(request, step) ? undefined : this.#findFault(point);
    this.#options.log?.(
      `  ${request.method} ${request.path.slice(10)}${fault ? ` FAULT ${fault.kind}` : ''}`,
    );
    if (fault && !step) this.hasFailedScan = true;
    return fault ? this.#fail(request, fault) : this.#pass(request, point);
  }

  #isSpared({ path }: Request, step: StepRow | undefined): boolean {
    const vmid = Number(/\/(?:qemu|lxc)\/(\d+)/.exec(path)?.[1]);
    return this.#sparedVmids.has(vmid) || step?.sourceVmid === bystander.vmid;
  }

  #findFault({ phase, request }: Point): Fault | undefined {
    return [this.#fault, this.#provocation].find(
      (item) =>
        item?.point.request === request &&
        (this.triggered.has(item) ? item.isLasting : item.point.phase === phase),
    );
  }

  async #fail(request: Request, fault: Fault): Promise<Response> {
    const { simulator } = this.#options;
    const { kind, point } = fault;
    const isRepeated = this.triggered.has(fault);
    this.triggered.add(fault);
    if (kind === '403') return refuse(403, 'Permission check failed (/vms, VM.Audit)');
    if (kind === '500') return refuse(500, unknownError);
    if (kind === 'lost') {
      await simulator.handle(request);
      throw new ConnectionDropped('ECONNRESET');
    }
    if (!point.task) throw new Error(`${point.request} starts no task`);
    const { cluster } = request;
    const when = ({ 'task-start': 'start', 'task-midway': 'midway', 'task-end': 'end' } as const)[kind];
    // Just after the middle, the first of two disks is done. A repetition fails sooner, as it may have only the rest to do.
    const afterMs = Math.ceil(point.task.ms * (isRepeated ? 0.3 : 0.6));
    const failure = {
      kind: 'task-fails',
      type: point.task.type,
      message: unknownError,
      when,
      afterMs,
    } as const;
    const { fault: id } = await simulator.control({ do: 'fault-on', cluster, fault: failure });
    try {
      return await simulator.handle(request);
    } finally {
      await simulator.control({ do: 'fault-off', cluster, id });
    }
  }

  async #pass(request: Request, point: Point): Promise<Response> {
    const { simulator, clock } = this.#options;
    const key = `${point.phase} ${point.request}`;
    if (!this.#points || this.#points.has(key)) return simulator.handle(request);
    this.#points.set(key, point);
    const { cluster, method } = request;
    const listTasks = () => simulator.state().clusters.find(({ id }) => id === cluster)?.tasks ?? [];
    const known = new Set(listTasks().map(({ upid }) => upid));
    const response = await simulator.handle(request);
    const started = method === 'GET' ? undefined : listTasks().find(({ upid }) => !known.has(upid));
    if (started) {
      const startedAt = clock.now();
      void simulator
        .control({ do: 'wait-task', cluster, upid: started.upid })
        .then(() => (point.task = { type: started.type, ms: clock.now() - startedAt }));
    }
    return response;
  }
}

function refuse(status: number, reason: string): Response {
  return { status, reason, body: JSON.stringify({ data: null, message: `${reason}\n` }) };
}
