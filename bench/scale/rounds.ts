/** Follows the scans of a deployment in its database, and prints their progress. */
import { setTimeout as delay } from 'node:timers/promises';
import type { Deployment, Requests } from './deployment.ts';

/** A successful scan, with its cluster's requests up to then. Times are in epoch milliseconds. */
interface Scan extends Requests {
  startedAt: number;
  endedAt: number;
}

const progressMs = 15_000;

/** A round is given up if it has not advanced for this long beyond the scan interval. */
const stallSeconds = 300;

export function print(line: string): void {
  process.stdout.write(`${process.uptime().toFixed(0).padStart(5)} s  ${line}\n`);
}

export class ScanWatcher {
  /** The highest values so far. */
  readonly worst = { megabytes: 0, answerSeconds: 0 };
  readonly #deployment: Deployment;
  readonly #scans = new Map<string, Scan[]>();

  constructor(deployment: Deployment) {
    this.#deployment = deployment;
  }

  /** Returns the scan interval in seconds, as the servers have recorded it. */
  async readInterval(): Promise<number> {
    return (await this.#deployment.store.prisma.cluster.findFirstOrThrow()).scanIntervalSeconds ?? 0;
  }

  /** Makes each cluster's latest scan count as its first. */
  keepLatest(): void {
    for (const scans of this.#scans.values()) scans.splice(0, scans.length - 1);
  }

  /** Lists the clusters that have had fewer than `count` scans. */
  #listBelow(count: number): string[] {
    return [...this.#deployment.requests.keys()].filter((id) => (this.#scans.get(id)?.length ?? 0) < count);
  }

  /** Waits until every cluster has had `count` scans. Returns the duration and the highest memory use. */
  async waitFor(label: string, count: number): Promise<{ seconds: number; megabytes: number }> {
    const { requests, signal, readCpu, readMegabytes } = this.#deployment;
    const [startedAt, cpu] = [performance.now(), readCpu()];
    const stallMs = ((await this.readInterval()) + stallSeconds) * 1000;
    let [printedAt, advancedAt, done, megabytes] = [startedAt, startedAt, 0, 0];
    while (done < requests.size) {
      await delay(500, undefined, { signal });
      await this.#poll();
      const [now, before] = [performance.now(), done];
      done = requests.size - this.#listBelow(count).length;
      if (done > before) advancedAt = now;
      if (now - advancedAt > stallMs) throw new Error(`No progress in ${label}`);
      megabytes = Math.max(megabytes, readMegabytes());
      this.worst.megabytes = Math.max(this.worst.megabytes, megabytes);
      if (now - printedAt < progressMs && done < requests.size) continue;
      printedAt = now;
      const usage = `${(readCpu() - cpu).toFixed(1)} s of CPU, ${readMegabytes().toFixed(0)} MB`;
      print(`${label}: ${done}/${requests.size} clusters done, ${usage}`);
      if (done < requests.size) void this.#probe();
    }
    return { seconds: (performance.now() - startedAt) / 1000, megabytes };
  }

  /**
   * Measures `rounds` further scans of every cluster. Requests, statements and CPU time are averages per scan, and
   * include everything that the servers do between scans.
   */
  async measure(label: string, rounds: number) {
    const before = await this.#readSettledCounts();
    this.keepLatest();
    const { megabytes } = await this.waitFor(label, rounds + 1);
    const after = await this.#readSettledCounts();
    // Earlier probes may still be waiting for their timeout.
    await this.#probe();
    const listIncreases = (field: keyof Scan) =>
      [...this.#scans.values()].flatMap((scans) =>
        scans.slice(1).map((scan, index) => scan[field] - (scans[index]?.[field] ?? 0)),
      );
    return {
      megabytes,
      longestGapSeconds: Math.max(...listIncreases('endedAt')) / 1000,
      calls: average(listIncreases('calls')),
      rereads: average(listIncreases('rereads')),
      listings: average(listIncreases('listings')),
      statements: (after.statements - before.statements) / (after.scans - before.scans),
      cpuMs: ((after.cpu - before.cpu) * 1000) / (after.scans - before.scans),
    };
  }

  async #poll(): Promise<void> {
    const { store, requests } = this.#deployment;
    const rows = await store.prisma.cluster.findMany({
      where: { status: 'ONLINE' },
      select: { id: true, lastScanStartedAt: true, lastScanAt: true },
    });
    for (const { id, lastScanStartedAt, lastScanAt } of rows) {
      const [scans, counts] = [this.#scans.get(id) ?? [], requests.get(id)];
      const times = { startedAt: Number(lastScanStartedAt), endedAt: Number(lastScanAt) };
      if (counts && scans.at(-1)?.startedAt !== times.startedAt)
        this.#scans.set(id, [...scans, { ...counts, ...times }]);
    }
  }

  async #probe(): Promise<void> {
    const seconds = (await this.#deployment.timeAnswer()) ?? Infinity;
    this.worst.answerSeconds = Math.max(this.worst.answerSeconds, seconds);
  }

  /**
   * Reads the counters while no scan is writing, to avoid counting part of one. With a thousand clusters a scan
   * is always running, but the error is then negligible.
   */
  async #readSettledCounts() {
    const { readCounts, readCpu } = this.#deployment;
    for (let tries = 0; tries < 10; tries += 1) {
      const { statements } = readCounts();
      await delay(600);
      await this.#poll();
      if (readCounts().statements === statements) break;
    }
    return { ...readCounts(), cpu: readCpu() };
  }
}

function average(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}
