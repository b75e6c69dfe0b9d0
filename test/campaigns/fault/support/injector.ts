import type { Random } from '../../../../src/lib/clock.ts';
import {
  TransportError,
  type Transport,
  type TransportRequest,
  type TransportResponse,
} from '../../../../src/proxmox/http/transport.ts';
import type { ControlStepInput } from '../../../../src/simulator/control/schema.ts';

/** Pairs of a pattern for `METHOD path` and the type of the task that such a request starts. */
export type TaskTypes = readonly (readonly [RegExp, string])[];

export interface FaultInjectorOptions {
  random: Random;
  /** Fraction of responses that fail, from 0 to 1. */
  share: number;
  cluster: string;
  /** Sends a control step to the simulator, to make the next task fail. */
  control(step: ControlStepInput): Promise<unknown>;
  /** Further tasks to fail or kill, in addition to those of replication. */
  tasks?: TaskTypes;
  /** Logs each injected fault. */
  trace?: (message: string) => void;
  /** Called when a fault is injected into a write request. */
  onFault?: (request: Pick<TransportRequest, 'path' | 'body'>) => void;
}

export interface FaultInjector {
  wrap(transport: Transport): Transport;
  /** Stops injecting faults. */
  stop(): void;
  /** Number of injected faults by kind. */
  readonly counts: Map<string, number>;
}

type Fault = (request: TransportRequest, next: Transport) => Promise<TransportResponse>;

/** Creates a transport wrapper that fails a fraction of requests, before or after they take effect. */
export function createFaultInjector({
  random,
  share,
  cluster,
  control,
  tasks: extraTasks,
  trace,
  onFault,
}: FaultInjectorOptions): FaultInjector {
  const counts = new Map<string, number>();
  let stopped = false;
  return {
    counts,
    stop: () => {
      stopped = true;
    },
    wrap: (next) => async (request) => {
      const tasks = listTaskFaults(request, { cluster, control, random, tasks: extraTasks });
      const beginsTask = Object.keys(tasks).length > 0;
      // Requests that start tasks are rare and important, so they fail twice as often.
      if (stopped || random() >= (beginsTask ? 2 * share : share)) return next(request);
      const kinds = Object.entries(beginsTask && random() < 0.5 ? tasks : responseFaults);
      const [kind, fault] = kinds[Math.floor(random() * kinds.length)] ?? ['none', (item, to) => to(item)];
      counts.set(kind, (counts.get(kind) ?? 0) + 1);
      trace?.(`${kind}: ${request.method} ${request.path}`);
      try {
        return await fault(request, next);
      } finally {
        if (request.method !== 'GET') onFault?.({ path: request.path, body: request.body });
      }
    },
  };
}

const responseFaults: Record<string, Fault> = {
  'cut before': () => Promise.reject(cut('exchange', 'ECONNRESET')),
  'cut after': async (request, next) => {
    await next(request);
    throw cut('exchange', 'ECONNRESET');
  },
  refused: () => Promise.reject(cut('connect', 'ECONNREFUSED')),
  '595': () => Promise.resolve(failure(595, 'No route to host', '')),
  '596 before': () => Promise.resolve(failure(596, 'Connection timed out', '')),
  '596 after': async (request, next) => {
    await next(request);
    return failure(596, 'Connection timed out', '');
  },
  'worker not started': () => Promise.resolve(failure(500, 'got no worker upid - start worker failed')),
  'lock timeout': ({ path }) => {
    const vmid = /\/(?:qemu|lxc)\/(\d+)/.exec(path)?.[1] ?? '100';
    const message = `can't lock file '/var/lock/qemu-server/lock-${vmid}.conf' - got timeout`;
    return Promise.resolve(failure(500, message));
  },
  locked: () => Promise.resolve(failure(500, 'VM is locked (backup)')),
  'server error': () =>
    Promise.resolve(failure(500, 'malformed JSON string at /usr/share/perl5/PVE/RPCEnvironment.pm line 9.')),
  'broken body': async (request, next) => {
    const response = await next(request);
    return { ...response, body: response.body.slice(0, Math.floor(response.body.length / 2)) };
  },
};

const taskTypes: TaskTypes = [
  [/^DELETE /, 'qmdestroy'],
  [/\/clone$/, 'qmclone'],
  [/\/migrate$/, 'qmigrate'],
  [/\/template$/, 'qmtemplate'],
];

interface TaskFaultOptions extends Pick<FaultInjectorOptions, 'cluster' | 'control' | 'random' | 'tasks'> {}

/**
 * Lists the possible faults of the task that a request starts, such as a failure, a killed worker or a VMID
 * conflict.
 */
function listTaskFaults(
  { method, path }: TransportRequest,
  options: TaskFaultOptions,
): Record<string, Fault> {
  const { cluster, control, random, tasks = [] } = options;
  const type = [...tasks, ...taskTypes].find(([pattern]) => pattern.test(`${method} ${path}`))?.[1];
  if (type === undefined || method === 'GET') return {};
  const prepared =
    (fault: Extract<ControlStepInput, { do: 'fault-on' }>['fault']): Fault =>
    async (request, next) => {
      await control({ do: 'fault-on', cluster, fault });
      return next(request);
    };
  const common = {
    'task fails': prepared({ kind: 'task-fails', type, message: 'interrupted by signal', times: 1 }),
    'task fails after': prepared({
      kind: 'task-fails',
      type,
      message: 'unable to write log',
      when: 'end',
      times: 1,
    }),
    'worker killed': prepared({
      kind: 'worker-killed',
      type,
      afterMs: Math.floor(random() * 3_000),
      times: 1,
    }),
  };
  if (type === 'qmclone')
    return { ...common, 'vmid taken': prepared({ kind: 'vmid-taken', where: 'other-node', times: 1 }) };
  if (type !== 'qmigrate') return common;
  return {
    ...common,
    'migration aborted': prepared({ kind: 'migration-breaks', when: 'early', times: 1 }),
    'migration problems': prepared({ kind: 'migration-breaks', when: 'late', times: 1 }),
  };
}

function cut(phase: 'connect' | 'exchange', code: string): TransportError {
  return new TransportError({ phase, code, message: `${code} (injected)` });
}

function failure(
  status: number,
  reason: string,
  body = JSON.stringify({ data: null, message: `${reason}\n` }),
): TransportResponse {
  return { status, reason, body };
}
