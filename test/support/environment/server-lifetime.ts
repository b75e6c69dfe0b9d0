import type { Clock } from '../../../src/lib/clock.ts';
import type { Transport } from '../../../src/proxmox/http/transport.ts';
import type { Store } from '../../../src/store/store.ts';
import { watchStore } from './watched-store.ts';

/** Thrown inside a transaction of a killed server, so that the database rolls it back. */
class Killed extends Error {}

/**
 * Simulates crashes and stalls of an in-process server. Every database operation, Proxmox request and sleep
 * passes a checkpoint. After a kill, pending operations never return and new operations never start.
 */
export class ServerLifetime {
  /** Number of checkpoints passed. */
  passed = 0;
  /** Names of the checkpoints passed. */
  readonly points: string[] = [];
  /** Call stack of each checkpoint, innermost frame first. Recorded only if `locate` is set. */
  readonly sites: string[] = [];
  locate = false;
  /** Number of database operations in progress. */
  pending = 0;
  readonly #operations = new Set<Promise<unknown>>();
  #killed = false;
  #stalledUntil: number | undefined;
  readonly #killAt: KillPoint | undefined;
  #stall: Stall | undefined;

  constructor(killAt?: KillPoint, stall?: Stall) {
    this.#killAt = killAt;
    this.#stall = stall;
  }

  get killed(): boolean {
    return this.#killed;
  }

  /** Resolves when the database operations now in progress have finished. */
  async waitForStore(): Promise<void> {
    await Promise.allSettled(this.#operations);
  }

  kill(): void {
    this.#killed = true;
  }

  /** Stalls the server at its next checkpoint. */
  suspend(stall: Omit<Stall, 'from'>): void {
    this.#stall = { ...stall, from: 0 };
  }

  /** Passes a checkpoint, at which the server may be killed or stalled. */
  async pass(name: string): Promise<void> {
    if (!this.#killed) this.#count(name);
    if (this.#killed) await never();
    if (this.#stall !== undefined && this.passed >= this.#stall.from) await this.#awaitStall(this.#stall);
  }

  /** Simulates a suspended host by blocking every checkpoint until the stall ends. */
  async #awaitStall({ clock, ms }: Stall): Promise<void> {
    this.#stalledUntil ??= clock.now() + ms;
    const left = this.#stalledUntil - clock.now();
    if (left > 0) await clock.sleep(left);
  }

  watchStore(store: Store): Store {
    const watched = watchStore(store, {
      run: (name, operation, inside) =>
        inside ? this.#runInside(name, operation) : this.#run(name, operation),
    });
    // SQLite answers before the clock can advance.
    if (store.provider === 'sqlite') return watched;
    // Reading the change feed bypasses `prisma`. It is no checkpoint, but the clock must wait for it.
    const changes: Store['changes'] = {
      findEnd: (previous) => this.#track(store.changes.findEnd(previous)),
      read: (range) => this.#track(store.changes.read(range)),
    };
    return { ...watched, changes };
  }

  watchTransport(transport: Transport): Transport {
    return async (request) => {
      const name = `${request.method} ${request.path.replace(/\?.*/, '')}`;
      await this.pass(`before ${name}`);
      try {
        return await transport(request);
      } finally {
        await this.pass(`after ${name}`);
      }
    };
  }

  watchClock(clock: Clock): Clock {
    return {
      now: () => clock.now(),
      sleep: async (ms, signal) => {
        if (this.#killed) await never();
        try {
          await clock.sleep(ms, signal);
        } finally {
          await this.pass('sleep');
        }
      },
    };
  }

  async #run<Result>(name: string, operation: () => Promise<Result>): Promise<Result> {
    await this.pass(`before ${name}`);
    this.pending += 1;
    const running = operation();
    this.#operations.add(running);
    try {
      return await running;
    } finally {
      this.#operations.delete(running);
      this.pending -= 1;
      await this.pass(`after ${name}`);
    }
  }

  /** Counts a read as in progress. `passed` stays the same, so kill points are the same on both databases. */
  async #track<Result>(running: Promise<Result>): Promise<Result> {
    this.pending += 1;
    this.#operations.add(running);
    try {
      return await running;
    } finally {
      this.#operations.delete(running);
      this.pending -= 1;
    }
  }

  /** Throws after a kill, because hanging inside a transaction would lock the database forever. */
  async #runInside<Result>(name: string, operation: () => Promise<Result>): Promise<Result> {
    if (!this.#killed) this.#count(`inside ${name}`);
    if (this.#killed) throw new Killed(name);
    return operation();
  }

  #count(name: string): void {
    this.passed += 1;
    this.points.push(name);
    const kill = this.#killAt;
    // Stack traces are slow, so capture them only for checkpoints of the matching kind.
    const matchesKind = kill?.site?.startsWith(kindOf(name)) === true;
    const site = this.locate || matchesKind ? describeSite(name) : '';
    if (this.locate) this.sites.push(site);
    if (kill === undefined) return;
    const isKillPoint = this.passed >= (kill.point ?? 1) && (kill.site ?? site) === site;
    if (isKillPoint || this.passed >= (kill.latest ?? Number.POSITIVE_INFINITY)) this.#killed = true;
  }
}

/**
 * Kills the server at checkpoint `point` (1-based) or, if `site` is set, at the first match from there on.
 */
export interface KillPoint {
  point?: number;
  /** An entry of `ServerLifetime.sites`. */
  site?: string;
  /** Fallback checkpoint, in case injected faults prevent the server from reaching `site`. */
  latest?: number;
}

/** Stalls the server at checkpoint `from` for `ms` simulated milliseconds. */
export interface Stall {
  from: number;
  ms: number;
  clock: Clock;
}

/** `before`, `after`, `inside` or `sleep`. */
function kindOf(name: string): string {
  return name.replace(/ .*/, '');
}

/** Identifies a call site by the source lines in its async stack trace. */
function describeSite(name: string): string {
  const limit = Error.stackTraceLimit;
  Error.stackTraceLimit = 60;
  const stack = new Error('where').stack ?? '';
  Error.stackTraceLimit = limit;
  const lines = stack.matchAll(/\/src\/((?:jobs|guests|features|inventory)\/[\w/.-]+:\d+)/g);
  return [kindOf(name), ...[...lines].map(([, line]) => line)].join(' < ');
}

function never(): Promise<never> {
  return new Promise(() => undefined);
}
