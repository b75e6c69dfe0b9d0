/** Names the requests that pass between the server and the simulator, and fails them. */
import { z } from 'zod';
import type { JobEvents, StepRow } from '../../../../src/jobs/index.ts';
import type { Clock } from '../../../../src/lib/clock.ts';
import { ConnectionDropped } from '../../../../src/simulator/errors.ts';
import type { FaultInput } from '../../../../src/simulator/faults.ts';
import type { Simulator } from '../../../../src/simulator/simulator.ts';
import type { RequestHandler } from '../../../proxmox/support/simulator-transport.ts';
import { hourMs } from '../year/server.ts';
import { bystander, original, token } from './world.ts';

export type Request = Parameters<RequestHandler['handle']>[0];
type Response = Awaited<ReturnType<RequestHandler['handle']>>;

const refusals = ['403', '500'] as const;
const taskFaults = ['task-start', 'task-midway', 'task-end'] as const;
const failureTimes = { 'task-start': 'start', 'task-midway': 'midway', 'task-end': 'end' } as const;
export type FaultKind = (typeof refusals | typeof taskFaults)[number] | 'lost' | 'task-hangs' | 'throw';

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

/** The phases that a step enters when the work of its current phase has not succeeded. */
const setbackPhases: ReadonlySet<string> = new Set(['PLANNED', 'ROLLING_BACK', 'FAILED', 'CANCELLED']);
/** Stands for a request in the point at which a handler records that its phase is complete. */
const completion = 'completion';

/** A step that sends more writes than this is in a loop. */
const maxWrites = 100;
/** Work that gets more steps than this within an hour is repeated without a backoff. */
const maxHourlyAttempts = 6;

const stepSchema = z.object({
  id: z.int(),
  kind: z.string(),
  phase: z.string(),
  clusterId: z.string(),
  sourceVmid: z.int(),
  vmid: z.int().nullable(),
  remoteClusterId: z.string().nullable(),
  remoteVmid: z.int().nullable(),
  parameters: z.string(),
});

export type Step = z.output<typeof stepSchema>;

/**
 * Lists the faults of a point. Only a write has an effect after which its response can be lost.
 *
 * @param turn - If set, a read gets only one of the refusals, and consecutive numbers select different ones.
 */
export function listFaults(point: Point, turn?: number): Fault[] {
  const isRead = point.request.startsWith('GET ');
  const kinds: FaultKind[] = refusals.filter(
    (_, index) => !isRead || turn === undefined || turn % refusals.length === index,
  );
  if (!isRead) kinds.push('lost');
  if (point.task) kinds.push(...taskFaults);
  // The completion of a rollback looks like the record of its failure, so its handler throws at a request.
  if (point.task && isRollback(point)) kinds.push('throw');
  const hangs: Fault[] = point.task ? [{ point, kind: 'task-hangs', isLasting: false }] : [];
  return [...kinds.flatMap((kind) => listDurations(point, kind)), ...hangs];
}

/** Lists the faults in which the handler of a phase throws an error that is not from Proxmox. */
export function listExceptions(phase: string): Fault[] {
  return isRollback({ phase }) ? [] : listDurations({ phase, request: completion }, 'throw');
}

function listDurations(point: Point, kind: FaultKind): Fault[] {
  return [false, true].map((isLasting) => ({ point, kind, isLasting }));
}

/** Returns a name such as `REPLICA.CLONING`. */
export function namePhase({ kind, phase }: Pick<Step, 'kind' | 'phase'>): string {
  return `${kind}.${phase}`;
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
  /** Called with a description when the server repeats something without a bound. */
  readonly onLoop: (description: string) => void;
  readonly log?: (line: string) => void;
}

export interface Observer {
  /** Called when a step has entered a phase, before its handler runs. A planned step counts once it is the next. */
  onPhase(step: Step): void;
  /** Called before a request reaches the simulator. */
  onRequest?(request: Request): void;
}

/** Follows the engine's events to know the phase of each request, and to count attempts. */
export class Interceptor implements RequestHandler {
  /** The faults that have failed a request. */
  readonly triggered = new Set<Fault>();
  /** Whether a fault has hit a scan or a plan, which all templates share. */
  hasFailedScan = false;
  readonly openRuns = new Set<number>();
  /** When a run or a step last changed, in epoch milliseconds. */
  changedAt = 0;
  /** The steps that have started, in order. `at` is in epoch milliseconds. */
  readonly attempts: { id: number; work: string; at: number }[] = [];
  observer: Observer | undefined;
  readonly #options: InterceptorOptions;
  /** The unfinished steps, with the one that changed most recently at the end. */
  readonly #steps = new Map<number, StepRow>();
  /** The last phase of each step, including finished ones. */
  readonly #phases = new Map<number, string>();
  readonly #sparedVmids = new Set([bystander.vmid]);
  readonly #writes = new Map<number | undefined, number>();
  #points: Map<string, Point> | undefined;
  /** The request that stops the hung task. */
  #hungTask: Request | undefined;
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
      this.#countAttempt(step);
      this.#enter(step);
      this.#steps.delete(id);
      if (!finalPhases.has(phase)) this.#steps.set(id, step);
      if (step.sourceVmid === bystander.vmid && vmid !== null) this.#sparedVmids.add(vmid);
      if (phase === 'ROLLING_BACK') this.#provocation = undefined;
    });
  }

  /** Inspects the result of a database operation before the server gets it. Throws if that is the fault. */
  afterQuery(name: string, result: unknown): void {
    if (name === 'replicationStep.findMany' && this.observer) {
      // No event announces a planned step.
      const next = stepSchema
        .array()
        .safeParse(result)
        .data?.find(({ phase }) => !finalPhases.has(phase));
      if (next?.phase === 'PLANNED' && !this.#phases.has(next.id)) this.#enter(next);
    }
    const fault = this.#fault;
    if (name !== 'replicationStep.update' || fault?.point.request !== completion) return;
    const step = stepSchema.safeParse(result).data;
    if (!step || step.sourceVmid === bystander.vmid || setbackPhases.has(step.phase)) return;
    const phase = this.#phases.get(step.id) ?? 'PLANNED';
    if (phase === step.phase || namePhase({ ...step, phase }) !== fault.point.phase) return;
    if (this.triggered.has(fault) && !fault.isLasting) return;
    this.triggered.add(fault);
    this.#options.log?.('  FAULT throw');
    throw new TypeError(unknownError);
  }

  /** Stops the task that a fault has made hang, unless the server has done so. */
  stopHungTask(): void {
    // The response takes simulated time, which only the lab lets pass.
    if (this.#hungTask) void this.#options.simulator.handle(this.#hungTask);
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
      if (count > maxWrites)
        this.#options.onLoop(`more than ${maxWrites} writes, the last in ${point.phase}: ${point.request}`);
    }
    this.observer?.onRequest?.(request);
    const fault = this.#isSpared(request, step) ? undefined : this.#findFault(point);
    this.#options.log?.(
      `  ${request.method} ${request.path.slice(10)}${fault ? ` FAULT ${fault.kind}` : ''}`,
    );
    if (fault && !step) this.hasFailedScan = true;
    return fault ? this.#fail(request, fault) : this.#pass(request, point);
  }

  #enter(step: Step): void {
    if (this.#phases.get(step.id) === step.phase) return;
    this.#phases.set(step.id, step.phase);
    if (!finalPhases.has(step.phase)) this.observer?.onPhase(step);
  }

  /** Each retry after a failure is a new step, so the limit on a step's writes does not bound retries. */
  #countAttempt({ id, kind, sourceVmid }: Step): void {
    if (this.attempts.some((attempt) => attempt.id === id)) return;
    const { clock, onLoop } = this.#options;
    const work = `${kind} of ${sourceVmid}`;
    this.attempts.push({ id, work, at: clock.now() });
    const recent = this.attempts.filter(
      (attempt) => attempt.work === work && attempt.at > clock.now() - hourMs,
    );
    if (recent.length > maxHourlyAttempts)
      onLoop(`more than ${maxHourlyAttempts} attempts in an hour at ${work}`);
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
    if (kind === 'throw') throw new TypeError(unknownError);
    if (kind === 'lost') {
      await simulator.handle(request);
      throw new ConnectionDropped('ECONNRESET');
    }
    if (!point.task) throw new Error(`${point.request} starts no task`);
    const { cluster } = request;
    // Just after the middle, the first of two disks is done. A repetition fails sooner, as it may have only the rest to do.
    const afterMs = Math.ceil(point.task.ms * (isRepeated ? 0.3 : 0.6));
    const { type } = point.task;
    const failure: FaultInput =
      kind === 'task-hangs'
        ? { kind, type, afterMs }
        : { kind: 'task-fails', type, message: unknownError, when: failureTimes[kind], afterMs };
    const { fault: id } = await simulator.control({ do: 'fault-on', cluster, fault: failure });
    try {
      const response = await simulator.handle(request);
      if (kind === 'task-hangs') this.#hungTask = this.#buildStop(request, type);
      return response;
    } finally {
      await simulator.control({ do: 'fault-off', cluster, id });
    }
  }

  #buildStop({ cluster }: Request, type: string): Request | undefined {
    const { tasks = [] } = this.#options.simulator.state().clusters.find(({ id }) => id === cluster) ?? {};
    const task = tasks.find((item) => item.type === type && item.status === 'running');
    if (!task) return undefined;
    const path = `/api2/json/nodes/${task.node}/tasks/${encodeURIComponent(task.upid)}`;
    return { cluster, method: 'DELETE', path, headers: { authorization: `PVEAPIToken=${token}` } };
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
