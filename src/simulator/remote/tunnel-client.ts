import type { Cluster } from '../engine/cluster.ts';
import type { Task } from '../engine/tasks.ts';
import { ApiError, serverError, TunnelClosed, WorkerStopped } from '../errors.ts';
import type { Fault } from '../faults.ts';
import type { StorageCall } from '../storage/storage-lock.ts';
import type { Network } from './network.ts';
import type { Tunnel, TunnelCommand } from './tunnel.ts';

/** Milliseconds that a command waits for its answer; most of them ten seconds. */
const responseTimeouts: Readonly<Partial<Record<TunnelCommand, number>>> = {
  'disk-import': 600_000,
  config: 120_000,
  quit: 30_000,
};
const defaultTimeout = 10_000;
/** Milliseconds until the tunnel's client has gone. */
const closingTime = 1_000;
const retryPause = 500;

/** What a line leads to, and for which guest. */
export interface TunnelEndpoints {
  /** The source's number. */
  readonly vmid: number;
  readonly network: Network;
  readonly tunnel: Tunnel;
  /** The cluster over there. */
  readonly cluster: Cluster;
}

/** The source's end of a tunnel. */
export class TunnelClient {
  readonly cluster: Cluster;
  readonly tunnel: Tunnel;
  readonly vmid: number;
  /** Nothing can be said over it any more. */
  isBroken = false;
  readonly #network: Network;
  readonly #source: StorageCall;
  #command = '';

  constructor(source: StorageCall, { network, tunnel, cluster, vmid }: TunnelEndpoints) {
    this.vmid = vmid;
    this.#source = source;
    this.#network = network;
    this.tunnel = tunnel;
    this.cluster = cluster;
  }

  get isCut(): boolean {
    return this.#network.isCut(this.#source.cluster, this.cluster);
  }

  /** Has the other end carry out a command; `parameters` are what an error shows of it. */
  async send<T>(
    command: TunnelCommand,
    parameters: Readonly<Record<string, unknown>>,
    work: (call: StorageCall) => T | Promise<T>,
  ): Promise<T> {
    this.expect(command, parameters);
    const { signal } = this.#source.worker;
    if (!this.isBroken) signal?.throwIfAborted();
    await this.#waitForNetwork(responseTimeouts[command] ?? defaultTimeout);
    try {
      const answer = await this.tunnel.handle(command, work);
      signal?.throwIfAborted();
      return answer;
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      throw serverError(`error - tunnel command '${this.#command}' failed - ${error.message}`);
    }
  }

  /** Notes which answer is waited for next. */
  expect(command: TunnelCommand, parameters: Readonly<Record<string, unknown>> = {}): void {
    this.#command = JSON.stringify({ ...parameters, cmd: command });
  }

  /**
   * The error that the source ends with when the tunnel dies under it, after what its log tells then; any other error is
   * given back as it is.
   */
  explain(error: unknown): Error {
    if (!(error instanceof WorkerStopped || error instanceof TunnelClosed))
      return error instanceof Error ? error : new Error(String(error));
    this.isBroken = true;
    const { worker } = this.#source;
    if (error instanceof WorkerStopped) {
      const client = `command 'proxmox-websocket-tunnel' failed: interrupted by signal`;
      worker.log(`CMD websocket tunnel died: ${client}\n`);
    }
    const place = (line: number): string =>
      `at /usr/share/perl5/PVE/Tunnel.pm line ${line}, <GEN3929> line 4.`;
    worker.log(`Use of uninitialized value $res in concatenation (.) or string ${place(117)}`);
    const reason = 'malformed JSON string, neither tag, array, object, number, string or atom';
    const offset = `at character offset 0 (before "(end of string)") ${place(116)}`;
    return serverError(
      `failed to decode tunnel reply '' (command '${this.#command}') - ${reason}, ${offset}`,
    );
  }

  /** Takes leave; `cleanUp` takes back first what came through the tunnel. */
  async quit(cleanUp?: (call: StorageCall) => Promise<void>): Promise<void> {
    if (this.isBroken) throw serverError('writing to tunnel failed: broken pipe');
    await this.send('quit', { cleanup: cleanUp ? 1 : 0 }, async (call) => {
      await cleanUp?.(call);
      this.tunnel.quit();
    });
  }

  /** Ends the connection. A network that is cut lets the other end know later. */
  async close(): Promise<void> {
    const { clock } = this.#source.cluster;
    if (this.isCut) void this.#disconnectLater();
    else this.tunnel.disconnect();
    await clock.sleep(closingTime);
  }

  async #disconnectLater(): Promise<void> {
    while (this.isCut) await this.cluster.clock.sleep(retryPause);
    this.tunnel.disconnect();
  }

  async #waitForNetwork(timeout: number): Promise<void> {
    const { cluster, worker } = this.#source;
    const started = cluster.clock.now();
    while (this.isCut) {
      if (cluster.clock.now() - started >= timeout)
        throw serverError(`no reply to command '${this.#command}': reading from tunnel failed: got timeout`);
      await worker.sleep(retryPause);
    }
  }
}

type Break = Extract<Fault, { kind: 'transfer-breaks' }>;

/** The fault `transfer-breaks`, where it is meant for this place on the way of a guest to another cluster. */
export function breakTransfer(
  { cluster, worker, node }: StorageCall,
  line: TunnelClient,
  place: Break['at'],
): void {
  const fault = cluster.faults.trigger(
    'transfer-breaks',
    ({ at, vmid }) => at === place && (vmid === undefined || vmid === line.vmid),
  );
  if (!fault) return;
  const [end, how] = fault.by.split('-');
  if (end === 'source') findTask(cluster, /migrate$/, line.vmid)?.stop(how === 'killed' ? 'kill' : 'term');
  if (end === 'tunnel')
    findTask(line.cluster, /tunnel$/, line.tunnel.guest.vmid)?.stop(how === 'killed' ? 'kill' : 'term');
  if (end === 'network')
    enableTemporarily(cluster, { kind: 'clusters-apart', other: line.cluster.id }, fault.ms);
  if (end === 'storage') {
    for (const storage of line.cluster.storages.keys())
      enableTemporarily(line.cluster, { kind: 'storage-full', storage }, fault.ms);
  }
  worker.signal?.throwIfAborted();

  function findTask(of: Cluster, type: RegExp, vmid: number): Task | undefined {
    const running = of.tasks.running(of === cluster ? node : undefined);
    return running.find(({ parts }) => type.test(parts.type) && parts.id === String(vmid));
  }
}

function enableTemporarily({ faults, clock }: Cluster, fault: Fault, ms: number): void {
  const id = faults.enable(fault);
  void clock.sleep(ms).then(() => faults.disable({ id }));
}
