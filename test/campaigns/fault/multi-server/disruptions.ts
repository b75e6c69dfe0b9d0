import type { ChildProcess } from 'node:child_process';
import { setTimeout as delay } from 'node:timers/promises';
import type { Clock } from '../../../../src/lib/clock.ts';
import type { Store } from '../../../../src/store/store.ts';
import type { TcpProxy } from './tcp-proxy.ts';
import type { WriteMonitor } from './write-monitor.ts';

/**
 * What happens: a server is killed, suspended until others have its work, or ended in order; its connections to PostgreSQL are
 * cut; PostgreSQL is restarted; all listening connections are cut again and again, so that hardly a NOTIFY arrives; the first
 * address of every cluster dies.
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
  /** Ends PostgreSQL; the answer starts it again. */
  pausePostgres(): Promise<() => Promise<void>>;
}

/** Real milliseconds in which another server has to take over. */
const longestMs = 60_000;

/** @returns of each cluster that the server worked on: seconds until another one went on with it. */
export async function disrupt(
  { name, child }: Victim,
  fate: Disruption,
  surroundings: DisruptionContext,
): Promise<number[]> {
  const { store, monitor, clock, proxies } = surroundings;
  if (fate === 'CUT') await monitor.cutConnections(name);
  if (fate === 'RESTART') await restart(surroundings);
  if (fate === 'DEAF')
    for (let count = 0; count < 40; count += 1) {
      await monitor.cutListening();
      await delay(100);
    }
  if (fate === 'ADDRESS') await Promise.all(proxies.map((road) => road.die()));
  if (fate !== 'SIGKILL' && fate !== 'SIGSTOP' && fate !== 'SIGTERM') return [];
  child.kill(fate);
  const takeovers = await watchTakeovers({ name, struckAt: clock.now() }, { store, clock });
  // What stood still wakes up when others have its work.
  if (fate === 'SIGSTOP') {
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
  { name, struckAt }: { name: string; struckAt: number },
  { store, clock }: Pick<DisruptionContext, 'store' | 'clock'>,
): Promise<number[]> {
  const left = await store.prisma.lease.findMany({
    where: { owner: name, expiresAt: { gt: new Date(struckAt) } },
  });
  return Promise.all(
    left.map(async (lease) => {
      const isLeft = { name: lease.name, fence: lease.fence, expiresAt: { gt: new Date(0) } };
      const patience = Date.now() + longestMs;
      while (Date.now() < patience && (await store.prisma.lease.count({ where: isLeft })) > 0)
        await delay(50);
      return (clock.now() - struckAt) / 1000;
    }),
  );
}
