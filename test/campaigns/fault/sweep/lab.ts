/** A server, its clusters, and the passing of time. */
import { z } from 'zod';
import type { Clock } from '../../../../src/lib/clock.ts';
import { createSimulator, type Simulator } from '../../../../src/simulator/simulator.ts';
import type { WorldInput } from '../../../../src/simulator/world/schema.ts';
import type { Store } from '../../../../src/store/store.ts';
import type { Mirror } from '../../../features/builds/support/mirror.ts';
import { createRandom } from '../../../features/replication/support/random.ts';
import { watchStore } from '../../../support/environment/watched-store.ts';
import type { ManualClock } from '../../../support/manual-clock.ts';
import { Installation } from '../support/installation.ts';
import { slowPolls } from '../support/slow-polls.ts';
import { hourMs } from '../year/server.ts';
import { Interceptor } from './faults.ts';
import { locations } from './world.ts';

export type Log = (line: string) => void;

/** After a skip, a worker may sleep for another five seconds before it runs its timers. */
const idleChecks = 4;
const checkMs = 2000;
const maxPollMs = 60_000;

/** Ends a case whose server has been killed because it would never stop. */
export class Unbounded extends Error {}

interface LabOptions {
  readonly world: WorldInput;
  readonly buildClustersFile: (mirror: Mirror) => object;
  readonly hasDefaultIntervals?: boolean;
  readonly mirror: Mirror;
  readonly clock: ManualClock;
  readonly log?: Log;
}

export class Lab {
  readonly simulator: Simulator;
  readonly interceptor: Interceptor;
  readonly mirror: Mirror;
  readonly clock: ManualClock;
  /** Called while the server works, soon after it has recorded a change of a template or step. */
  onChange: (() => Promise<void>) | undefined;
  /** How long a run may take before it must say what it waits for. */
  maxRunMs = 6 * hourMs;
  readonly #installation: Installation;
  #hasChanged = false;
  #loop: string | undefined;

  constructor({ world, buildClustersFile, hasDefaultIntervals, mirror, clock, log }: LabOptions) {
    const random = createRandom(1);
    this.mirror = mirror;
    this.clock = clock;
    // Only the lab may advance the clock.
    const passive = { now: () => clock.now(), sleep: clock.sleep.bind(clock) };
    this.simulator = createSimulator({ world, clock: passive, random, download: mirror.fetch });
    const onLoop = (description: string) => {
      this.#loop = description;
      this.#installation.kill();
    };
    this.interceptor = new Interceptor({ simulator: this.simulator, clock, onLoop, log });
    this.#installation = new Installation({
      proxmox: this.interceptor,
      clock,
      random,
      locations,
      download: mirror.download,
      // Without periodic scans and the watch, every wait is still long enough for a run, which scans, too.
      environment: hasDefaultIntervals ? {} : { SCAN_INTERVAL: '0' },
      wrapStore: (store) => intercept(store, this.interceptor),
      ...slowPolls,
      // Announcing problems to webhooks takes a quarter of the time, and `problems` does not need it.
      tracksProblems: false,
      buildClustersFile: () => buildClustersFile(mirror),
      wrapClock: () => this.#stretch(clock),
      observe: ({ jobs }) => {
        if (!jobs) throw new Error('The server is offline');
        this.interceptor.follow(jobs.events);
        jobs.events.on('template', () => (this.#hasChanged = true));
        jobs.events.on('step', ({ finishedAt }) => (this.#hasChanged ||= finishedAt !== null));
      },
    });
  }

  async start(): Promise<void> {
    this.interceptor.changedAt = this.clock.now();
    await this.#installation.start();
    await this.settle();
  }

  /** Executes a GraphQL operation whose only field has the alias `result`. */
  async query<Result>(source: string, shape: z.ZodType<Result>): Promise<Result> {
    const result = await this.#installation.query(source, {}, z.unknown());
    this.#requireNoLoop();
    return shape.parse(result);
  }

  /** Skips ahead, and lets the server do what has become due. Only its own timers prompt it. */
  async wait(ms: number): Promise<void> {
    this.clock.skip(ms);
    await this.settle();
  }

  /** Lets time pass normally until the server has nothing to do, or has had `maxRunMs`. */
  async settle(): Promise<void> {
    const latest = this.clock.now() + this.maxRunMs;
    this.interceptor.changedAt = this.clock.now();
    for (let idle = 0; idle < idleChecks && this.clock.now() < latest;) {
      await this.#installation.wait(Math.max(checkMs, this.#getPollMs()));
      this.#requireNoLoop();
      if (this.#hasChanged) {
        this.#hasChanged = false;
        await this.onChange?.();
      }
      idle = this.interceptor.openRuns.size > 0 ? 0 : idle + 1;
    }
  }

  close(): Promise<void> {
    return this.#installation.close();
  }

  #requireNoLoop(): void {
    if (this.#loop !== undefined) throw new Unbounded(this.#loop);
  }

  /** Lengthens the server's sleeps while nothing changes, so that hours of polling cost little. */
  #stretch(clock: Clock): Clock {
    return {
      now: () => clock.now(),
      sleep: (ms, signal) => clock.sleep(Math.max(ms, this.#getPollMs()), signal),
    };
  }

  #getPollMs(): number {
    return Math.min(maxPollMs, Math.floor((this.clock.now() - this.interceptor.changedAt) / 4));
  }
}

/** Shows the interceptor the result of each database operation. */
function intercept(store: Store, interceptor: Interceptor): Store {
  return watchStore(store, {
    run: async (name, operation) => {
      const result = await operation();
      interceptor.afterQuery(name, result);
      return result;
    },
  });
}
