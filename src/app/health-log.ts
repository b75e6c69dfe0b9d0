import type { ClusterScanned, JobEvents, RunRow } from '../jobs/index.ts';
import type { Clock } from '../lib/clock.ts';

/** A trouble that was told and is not over. */
interface ActiveFailure {
  readonly code: string;
  /** Epoch milliseconds. */
  readonly since: number;
}

/** What is told of a cluster, by the code of its last scan. */
const messagesByCode: Readonly<Record<string, string>> = {
  TLS_UNTRUSTED: 'Cluster shows another certificate: nothing is sent to it',
  UNAUTHENTICATED: 'Cluster refuses the login',
  SAME_CLUSTER: 'Cluster is the same as that of another entry: nothing is done for this one',
};

/** Codes of a run that failed because of its cluster, which is told already. */
const clusterErrorCodes = new Set([
  'UNREACHABLE',
  'TLS_UNTRUSTED',
  'SAME_CLUSTER',
  'UNAUTHENTICATED',
  'TIMEOUT',
]);

/** Where troubles are told; a pino logger fits. */
export interface HealthLogger {
  info(fields: object, message: string): void;
  warn(fields: object, message: string): void;
}

/** Tells each trouble of a cluster once, however often it is met, and once that it is over. */
export class HealthLog {
  readonly #logger: HealthLogger;
  readonly #clock: Clock;
  readonly #scans = new Map<string, ActiveFailure>();
  readonly #runs = new Map<string, ActiveFailure>();

  constructor(logger: HealthLogger, clock: Clock) {
    this.#logger = logger;
    this.#clock = clock;
  }

  /** Listens to what a replicator meets. */
  listen(events: JobEvents): void {
    events.on('scan', (scan) => this.#takeScan(scan));
    events.on('run', (run) => this.#takeRun(run));
  }

  #takeScan({ clusterId, reached, errorCode, errorMessage }: ClusterScanned): void {
    const code = errorCode ?? (reached ? undefined : 'UNREACHABLE');
    const text = reached
      ? 'Cluster answers in part only'
      : 'Cluster cannot be scanned: its rows stay as they were';
    this.#take(this.#scans, {
      clusterId,
      code,
      reason: errorMessage,
      text: messagesByCode[code ?? ''] ?? text,
      over: 'Cluster is scanned again',
    });
  }

  #takeRun({ id, clusterId, status, outcome, errorCode }: RunRow): void {
    if (status !== 'FINISHED' || outcome === 'CANCELLED') return;
    if (outcome === 'FAILED' && clusterErrorCodes.has(errorCode ?? '')) return;
    const code = outcome === 'SUCCEEDED' ? undefined : (errorCode ?? outcome ?? 'FAILED');
    const text = `Run ${id} failed, or a part of it`;
    this.#take(this.#runs, { clusterId, code, text, over: 'Runs of the cluster succeed again' });
  }

  #take(
    troubles: Map<string, ActiveFailure>,
    {
      clusterId,
      code,
      reason,
      text,
      over,
    }: { clusterId: string; code: string | undefined; reason?: string; text: string; over: string },
  ): void {
    const known = troubles.get(clusterId);
    if (known?.code === code) return;
    const now = this.#clock.now();
    if (code === undefined) {
      troubles.delete(clusterId);
      const seconds = known ? Math.round((now - known.since) / 1000) : 0;
      this.#logger.info({ clusterId, code: known?.code, seconds }, over);
      return;
    }
    troubles.set(clusterId, { code, since: known?.since ?? now });
    this.#logger.warn({ clusterId, code, reason }, text);
  }
}
