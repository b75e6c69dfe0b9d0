import type { ProxmoxClient } from '../client.ts';
import { getTaskLog } from '../endpoints/tasks.ts';
import { ignoreProxmoxError, isProxmoxError } from '../errors.ts';
import { withRetries } from '../http/retry.ts';
import { createProgressReader, type TaskProgress } from './progress.ts';

export interface LogOptions {
  upid: string;
  signal?: AbortSignal;
  /** Called when the log reports new progress. */
  onProgress?: (progress: TaskProgress) => void;
  /**
   * Called when the log gains a line that shows work: other progress than before, or new text. The lines that it
   * already had when it was first read do not count. Requires `onProgress`.
   */
  onActivity?: () => void;
}

const tailLength = 40;
const pageLength = 500;

interface LogPage {
  /** Whether more lines may follow. */
  isFull: boolean;
  /** Whether the page holds the last line of the log, and that line reports progress. */
  endsInProgress: boolean;
}

/** Reads a task log incrementally, keeps its last lines and reports progress. */
export class LogReader {
  /** Whether the log is readable, and ended in a progress report when it was last read. */
  showsProgress = false;
  readonly #client: ProxmoxClient;
  readonly #options: LogOptions;
  #read = 0;
  #tail: string[] = [];
  #lastReported = '';
  #hasCaughtUp = false;
  readonly #progress = createProgressReader();

  constructor(client: ProxmoxClient, options: LogOptions) {
    this.#client = client;
    this.#options = options;
  }

  /** Reads new lines from the task log if an `onProgress` callback was provided. */
  async follow(): Promise<LogPage | undefined> {
    return this.#options.onProgress && this.#readPage(1);
  }

  /** Reads the rest of the log and returns its last lines. */
  async readRest(attempts = 1): Promise<string[]> {
    let page = await this.#readPage(attempts);
    while (page?.isFull) page = await this.#readPage(attempts);
    return this.#tail;
  }

  /** Reads one page of the task log. Returns undefined after a Proxmox error. */
  async #readPage(attempts: number): Promise<LogPage | undefined> {
    const { upid, signal } = this.#options;
    const { clock, random } = this.#client;
    const repeatable = (error: unknown) => isProxmoxError(error) && error.retryable === 'safe';
    const page = withRetries({ clock, random, signal, attempts, repeatable }, () =>
      getTaskLog(this.#client, upid, { start: this.#read, limit: pageLength, signal }),
    );
    const lines = await ignoreProxmoxError(page);
    if (lines === undefined) {
      this.showsProgress = false;
      return undefined;
    }
    this.#read += lines.length;
    const reports = lines.map((line) => this.#progress.read(line));
    const known = new Set(this.#tail.map(omitTime));
    const hasNewText = lines.some((line, index) => !reports[index] && !known.has(omitTime(line)));
    const hasNewProgress = this.#reportProgress(reports.findLast((report) => report !== undefined));
    if (this.#hasCaughtUp && (hasNewText || hasNewProgress)) this.#options.onActivity?.();
    this.#tail = [...this.#tail, ...lines].slice(-tailLength);
    const isFull = lines.length >= pageLength;
    this.#hasCaughtUp ||= !isFull;
    const endsInProgress = !isFull && reports.at(-1) !== undefined;
    if (lines.length > 0) this.showsProgress = endsInProgress;
    return { isFull, endsInProgress };
  }

  /** Returns whether the progress differs from the last report. */
  #reportProgress(progress: TaskProgress | undefined): boolean {
    const key = JSON.stringify(progress);
    if (progress === undefined || key === this.#lastReported) return false;
    this.#lastReported = key;
    this.#options.onProgress?.(progress);
    return true;
  }
}

function omitTime(line: string): string {
  return line.replaceAll(/(?:\d{4}-\d\d-\d\d )?\d\d:\d\d:\d\d/g, '');
}
