import type { Cluster } from '../engine/cluster.ts';
import type { Task } from '../engine/tasks.ts';
import { ApiError, serverError, TunnelClosed, WorkerStopped } from '../errors.ts';
import type { Fault } from '../faults.ts';
import type { StorageCall } from '../storage/storage-lock.ts';
import type { Network } from './network.ts';
import type { Tunnel, TunnelCommand } from './tunnel.ts';

/** Per-command response timeouts in milliseconds. Other commands use `defaultTimeout`. */
const responseTimeouts: Readonly<Partial<Record<TunnelCommand, number>>> = {
  'disk-import': 600_000,
  config: 120_000,
  quit: 30_000,
};
const defaultTimeout = 10_000;
/** Milliseconds that the tunnel client takes to exit. */
const closingTime = 1_000;
const retryPause = 500;

export interface TunnelEndpoints {
  /** The VMID of the migrating guest on the source cluster. */
  readonly vmid: number;
  readonly network: Network;
  readonly tunnel: Tunnel;
  readonly cluster: Cluster;
}

/** The source side of a migration tunnel. */
export class TunnelClient {
  readonly cluster: Cluster;
  readonly tunnel: Tunnel;
  readonly vmid: number;
  /** Whether the tunnel can no longer carry commands. */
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
    return this.#network.findCut(this.#source.cluster, this.cluster) !== undefined;
  }

  /** Executes a command on the target. `parameters` are used only in error messages. */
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
      const response = await this.tunnel.handle(command, work);
      signal?.throwIfAborted();
      return response;
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      throw serverError(`error - tunnel command '${this.#command}' failed - ${error.message}`);
    }
  }

  /** Records the pending command for use in error messages. */
  expect(command: TunnelCommand, parameters: Readonly<Record<string, unknown>> = {}): void {
    this.#command = JSON.stringify({ ...parameters, cmd: command });
  }

  /**
   * Translates a tunnel failure into the log lines and error that Proxmox produces on the source. Other
   * errors are returned unchanged.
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
    const location = (line: number): string =>
      `at /usr/share/perl5/PVE/Tunnel.pm line ${line}, <GEN3929> line 4.`;
    worker.log(`Use of uninitialized value $res in concatenation (.) or string ${location(117)}`);
    const reason = 'malformed JSON string, neither tag, array, object, number, string or atom';
    const offset = `at character offset 0 (before "(end of string)") ${location(116)}`;
    return serverError(
      `failed to decode tunnel reply '' (command '${this.#command}') - ${reason}, ${offset}`,
    );
  }

  /** Runs `cleanUp` on the target cluster to remove imported data, then sends the `quit` command. */
  async quit(cleanUp?: (call: StorageCall) => Promise<void>): Promise<void> {
    if (this.isBroken) throw serverError('writing to tunnel failed: broken pipe');
    await this.send('quit', { cleanup: cleanUp ? 1 : 0 }, async (call) => {
      await cleanUp?.(call);
      this.tunnel.quit();
    });
  }

  /** Closes the tunnel. If the network is down, the target is disconnected once the network recovers. */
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

/** Triggers a `transfer-breaks` fault if one matches this guest and migration stage. */
export function breakTransfer(
  { cluster, worker, node }: StorageCall,
  connection: TunnelClient,
  stage: Break['at'],
): void {
  const fault = cluster.faults.trigger(
    'transfer-breaks',
    ({ at, vmid }) => at === stage && (vmid === undefined || vmid === connection.vmid),
  );
  if (!fault) return;
  const [end, how] = fault.by.split('-');
  if (end === 'source')
    findTask(cluster, /migrate$/, connection.vmid)?.stop(how === 'killed' ? 'kill' : 'term');
  if (end === 'tunnel')
    findTask(connection.cluster, /tunnel$/, connection.tunnel.guest.vmid)?.stop(
      how === 'killed' ? 'kill' : 'term',
    );
  if (end === 'network')
    enableTemporarily(cluster, { kind: 'clusters-apart', other: connection.cluster.id }, fault.ms);
  if (end === 'storage') {
    for (const storage of connection.cluster.storages.keys())
      enableTemporarily(connection.cluster, { kind: 'storage-full', storage }, fault.ms);
  }
  worker.signal?.throwIfAborted();

  function findTask(owner: Cluster, type: RegExp, vmid: number): Task | undefined {
    const running = owner.tasks.running(owner === cluster ? node : undefined);
    return running.find(({ parts }) => type.test(parts.type) && parts.id === String(vmid));
  }
}

function enableTemporarily({ faults, clock }: Cluster, fault: Fault, ms: number): void {
  const id = faults.enable(fault);
  void clock.sleep(ms).then(() => faults.disable({ id }));
}
