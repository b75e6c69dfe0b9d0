import type { Worker } from '../engine/tasks.ts';
import { describeCopied } from '../remote/progress.ts';
import type { StorageCall } from '../storage/storage-lock.ts';

/** A migration task log, in which each line starts with a UTC timestamp. */
export class MigrationLog {
  readonly #call: StorageCall;
  readonly #started: number;

  constructor(call: StorageCall) {
    this.#call = call;
    this.#started = call.cluster.clock.now();
  }

  write(line: string): void {
    const time = new Date(this.#call.cluster.clock.now()).toISOString().slice(0, 19).replace('T', ' ');
    this.#call.worker.log(`${time} ${line}`);
  }

  /** Logs each line of an error message. */
  fail(text: string): void {
    for (const line of text.split('\n').filter((item) => item !== '')) this.write(`ERROR: ${line}`);
  }

  /** Logs the `dd` summaries of the sender and receiver. */
  writeTotals(bytes: number, ms: number): void {
    const records = Math.ceil(bytes / 4096);
    for (const full of [`${records}+0`, `${Math.floor(records / 32)}+${records % 32}`]) {
      this.write(`${full} records in`);
      this.write(`${full} records out`);
      this.write(describeCopied(bytes, ms / 1000));
    }
  }

  /** Formats the elapsed time as `HH:MM:SS`. */
  duration(): string {
    const seconds = Math.round((this.#call.cluster.clock.now() - this.#started) / 1000);
    const parts = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60, seconds % 60];
    return parts.map((part) => String(part).padStart(2, '0')).join(':');
  }

  /** Wraps a worker so that its log lines are also timestamped. */
  prefix(worker: Worker): Worker {
    return { ...worker, log: (line) => this.write(line) };
  }
}
