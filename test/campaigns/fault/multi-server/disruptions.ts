import type { ChildProcess } from 'node:child_process';
import { setTimeout as delay } from 'node:timers/promises';
import type { Clock } from '../../../../src/lib/clock.ts';
import type { Store } from '../../../../src/store/store.ts';
import type { TcpProxy } from '../../../support/tcp-proxy.ts';
import type { WriteMonitor } from './write-monitor.ts';

/**
 * The signals kill, suspend or gracefully stop one server. `CUT` terminates its database connections.
 * `RESTART` restarts PostgreSQL. `DEAF` repeatedly terminates all LISTEN connections, so that notifications
 * are lost. `ADDRESS` takes down the first endpoint of every cluster.
 */
export const disruptions = ['SIGKILL', 'SIGSTOP', 'SIGTERM', 'CUT', 'RESTART', 'DEAF', 'ADDRESS'] as const;
export type Disruption = (typeof disruptions)[number];

export interface Victim {
  readonly name: string;
  readonly child: ChildProcess;
}

export interface DisruptionContext {
  readonly store: Store;
  readonly monitor: WriteMonitor;
  readonly clock: Clock;
  readonly proxies: readonly TcpProxy[];
  /** Stops PostgreSQL and returns a function that restarts it. */
  pausePostgres(): Promise<() => Promise<void>>;
}

/** Maximum real time to wait for a takeover. */
const longestMs = 60_000;
/** Simulated time for which notifications are lost. */
const deafMs = 32_000;

/** Applies a disruption. Returns the takeover time in seconds for each lease that the server held. */
export async function disrupt(
  { name, child }: Victim,
  disruption: Disruption,
  context: DisruptionContext,
): Promise<number[]> {
  const { store, monitor, clock, proxies } = context;
  if (disruption === 'CUT') await monitor.cutConnections(name);
  if (disruption === 'RESTART') await restart(context);
  if (disruption === 'DEAF')
    for (const until = clock.now() + deafMs; clock.now() < until;) {
      await monitor.cutListening();
      await delay(100);
    }
  if (disruption === 'ADDRESS') await Promise.all(proxies.map((proxy) => proxy.die()));
  if (disruption !== 'SIGKILL' && disruption !== 'SIGSTOP' && disruption !== 'SIGTERM') return [];
  child.kill(disruption);
  const takeovers = await watchTakeovers({ name, disruptedAt: clock.now() }, { store, clock });
  // Resume the suspended server after the others have taken over its work.
  if (disruption === 'SIGSTOP') {
    if (takeovers.length === 0) await clock.sleep(40_000);
    child.kill('SIGCONT');
  }
  return takeovers;
}

async function restart({ clock, pausePostgres }: DisruptionContext): Promise<void> {
  const resume = await pausePostgres();
  await clock.sleep(10_000);
  await resume();
}

async function watchTakeovers(
  { name, disruptedAt }: { name: string; disruptedAt: number },
  { store, clock }: Pick<DisruptionContext, 'store' | 'clock'>,
): Promise<number[]> {
  const left = await store.prisma.lease.findMany({
    where: { owner: name, expiresAt: { gt: new Date(disruptedAt) } },
  });
  return Promise.all(
    left.map(async (lease) => {
      const isLeft = { name: lease.name, fence: lease.fence, expiresAt: { gt: new Date(0) } };
      const deadline = Date.now() + longestMs;
      while (Date.now() < deadline && (await store.prisma.lease.count({ where: isLeft })) > 0)
        await delay(50);
      return (clock.now() - disruptedAt) / 1000;
    }),
  );
}
