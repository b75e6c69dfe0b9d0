import { isCode, type ProblemCode } from '../domain/problem-codes.ts';
import type { ClusterScanned, JobEvents, RunRow } from '../jobs/index.ts';
import type { Clock } from '../lib/clock.ts';
import type { Log } from '../lib/log.ts';

/** A scan or run failure that has been logged and from which the cluster has not yet recovered. */
interface ActiveFailure {
  readonly code: string;
  /** When the failure began, in epoch milliseconds. */
  readonly since: number;
}

interface HealthReport {
  readonly clusterId: string;
  /** The error code, or undefined if the scan or run succeeded. */
  readonly code: string | undefined;
  readonly reason?: string;
  readonly text: string;
  readonly recoveryMessage: string;
}

/** The message to log for each scan error code. */
const messagesByCode: Readonly<Record<string, string>> = {
  TLS_UNTRUSTED: 'Cluster certificate is not trusted; no requests will be sent',
  UNAUTHENTICATED: 'Cluster authentication failed',
  SAME_CLUSTER: 'Cluster is configured twice; ignoring the duplicate entry',
} satisfies Partial<Record<ProblemCode, string>>;

/** Error codes that are not logged for runs, because they are already logged as scan failures. */
const clusterErrorCodes: ReadonlySet<string> = new Set<ProblemCode>([
  'UNREACHABLE',
  'TLS_UNTRUSTED',
  'SAME_CLUSTER',
  'UNAUTHENTICATED',
  'TIMEOUT',
]);

/** Logs one message when a cluster starts failing and another when it recovers. */
export class HealthLog {
  readonly #logger: Log<'info' | 'warn'>;
  readonly #clock: Clock;
  readonly #scans = new Map<string, ActiveFailure>();
  readonly #runs = new Map<string, ActiveFailure>();

  constructor(logger: Log<'info' | 'warn'>, clock: Clock) {
    this.#logger = logger;
    this.#clock = clock;
  }

  /** Subscribes to scan and run events. */
  listen(events: JobEvents): void {
    events.on('scan', (scan) => this.#onScan(scan));
    events.on('run', (run) => this.#onRun(run));
  }

  #onScan({ clusterId, reached, errorCode, errorMessage }: ClusterScanned): void {
    const code = errorCode ?? (reached ? undefined : 'UNREACHABLE');
    const text = reached
      ? 'Cluster is degraded; the scan was incomplete'
      : 'Cluster scan failed; keeping the last known state';
    this.#logTransition(this.#scans, {
      clusterId,
      code,
      reason: errorMessage,
      text: messagesByCode[code ?? ''] ?? text,
      recoveryMessage: 'Cluster recovered',
    });
  }

  #onRun({ id, kind, clusterId, family, status, outcome, errorCode }: RunRow): void {
    if (status !== 'FINISHED' || outcome === 'CANCELLED') return;
    if (outcome === 'FAILED' && clusterErrorCodes.has(errorCode ?? '')) return;
    const code = outcome === 'FAILED' || outcome === 'PARTIAL' ? (errorCode ?? outcome) : undefined;
    if (kind === 'BUILD') {
      if (isCode(code, 'IMAGE_REVOKED')) return;
      // A successful check proves nothing about replication or other families, so each family is tracked separately.
      const subject =
        family === null ? 'The cleanup of failed builds' : `The check or build of family ${family}`;
      const messages = {
        text: `${subject} failed in run ${id}`,
        recoveryMessage: `${subject} succeeded again`,
      };
      this.#logTransition(this.#runs, { clusterId, code, ...messages }, `${clusterId}/${family ?? ''}`);
      return;
    }
    const text = `Run ${id} failed or partially failed`;
    this.#logTransition(this.#runs, {
      clusterId,
      code,
      text,
      recoveryMessage: 'Runs on the cluster no longer fail',
    });
  }

  #logTransition(
    failures: Map<string, ActiveFailure>,
    { clusterId, code, reason, text, recoveryMessage }: HealthReport,
    key = clusterId,
  ): void {
    const previous = failures.get(key);
    if (previous?.code === code) return;
    const now = this.#clock.now();
    if (code === undefined) {
      failures.delete(key);
      const seconds = previous ? Math.round((now - previous.since) / 1000) : 0;
      this.#logger.info({ clusterId, code: previous?.code, seconds }, recoveryMessage);
      return;
    }
    failures.set(key, { code, since: previous?.since ?? now });
    this.#logger.warn({ clusterId, code, reason }, text);
  }
}
