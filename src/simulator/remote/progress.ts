import type { Worker } from '../engine/tasks.ts';

/** Writes progress updates to a task log, separated by newlines or by carriage returns. */
export class Progress {
  readonly #worker: Worker;
  readonly #isInLines: boolean;
  #hasStarted = false;

  constructor(worker: Worker, isInLines: boolean) {
    this.#worker = worker;
    this.#isInLines = isInLines;
  }

  report(text: string): void {
    // The first carriage return produces an empty line.
    if (!this.#hasStarted) this.#worker.log('');
    this.#hasStarted = true;
    if (this.#isInLines) this.#worker.log(text);
    else this.#worker.amend(`\r${text}`);
  }

  /** Writes the final message after the last progress update. */
  end(text: string): void {
    if (this.#hasStarted && !this.#isInLines) this.#worker.amend(text);
    else this.#worker.log(text);
  }
}

/** Formats `dd` progress: `4521984 bytes (4.5 MB, 4.3 MiB) copied, 0.07546 s, 59.9 MB/s`. */
export function describeCopied(bytes: number, seconds: number): string {
  const whole = Math.round(bytes);
  const rate = bytes / Math.max(seconds, 1e-6);
  const sizes = `${render(whole, 1000, 10)}B, ${render(whole, 1024, 10)}B`;
  return `${whole} bytes (${sizes}) copied, ${Number(seconds.toPrecision(6))} s, ${render(rate, 1000, 100)}B/s`;
}

const prefixes = { 1000: ['', 'k', 'M', 'G', 'T'], 1024: ['', 'Ki', 'Mi', 'Gi', 'Ti'] } as const;

/** Formats a value with a unit prefix. Scaled values less than `exact` get one decimal place. */
function render(value: number, base: 1000 | 1024, exact: number): string {
  const step = Math.min(4, Math.max(0, Math.floor(Math.log(Math.max(value, 1)) / Math.log(base))));
  const scaled = value / base ** step;
  return `${scaled < exact && step > 0 ? scaled.toFixed(1) : Math.round(scaled)} ${prefixes[base][step] ?? ''}`;
}

/** Formats the `dd` summary. `block` is in bytes. `isPiecewise` simulates partial reads from a socket. */
export function describeTotals(
  bytes: number,
  {
    seconds,
    block,
    isPiecewise,
  }: { readonly seconds: number; readonly block: number; readonly isPiecewise: boolean },
): string[] {
  const full = Math.floor(bytes / block);
  const records = isPiecewise
    ? `${Math.floor(full * 0.8)}+${Math.ceil(full * 0.4)}`
    : `${Math.ceil(bytes / block)}+0`;
  return [`${records} records in`, `${records} records out`, describeCopied(bytes, seconds)];
}
