import type { ManualClock } from '../manual-clock.ts';
import type { ServerLifetime } from './server-lifetime.ts';

const maxHours = 72;
/** Maximum event loop ticks without a pending timer, to allow for real I/O. */
const maxIdleTicks = 100_000;

/**
 * Advances a manual clock until the promise settles or `over` returns true. The clock does not advance during
 * database operations, so results do not depend on the speed of the host.
 */
export async function driveUntil<Result>(
  clock: ManualClock,
  lifetimes: readonly ServerLifetime[],
  { promise, over = () => false }: { promise: Promise<Result>; over?: () => boolean },
): Promise<Result | undefined> {
  let settled = false;
  const watched = promise.finally(() => {
    settled = true;
  });
  watched.catch(() => undefined);
  const latest = clock.now() + maxHours * 3_600_000;
  for (let idle = 0; ;) {
    await waitUntilIdle(lifetimes);
    if (settled) return watched;
    if (over()) return undefined;
    if (clock.now() > latest)
      throw new Error(`The promise did not settle within ${maxHours} simulated hours`);
    idle = (await clock.advanceToNext()) ? 0 : idle + 1;
    if (idle > maxIdleTicks) throw new Error('The promise did not settle and no timers are pending');
  }
}

/** Waits until no server can make progress without the clock advancing. */
async function waitUntilIdle(lifetimes: readonly ServerLifetime[]): Promise<void> {
  let seen = -1;
  for (let quiet = 0; quiet < 2;) {
    await new Promise((resolve) => setImmediate(resolve));
    const now = lifetimes.reduce((sum, lifetime) => sum + lifetime.passed, 0);
    const pending = lifetimes.some((lifetime) => lifetime.pending > 0);
    // Spinning here would take the CPU away from PostgreSQL.
    if (pending) await Promise.all(lifetimes.map((lifetime) => lifetime.waitForStore()));
    quiet = pending || now !== seen ? 0 : quiet + 1;
    seen = now;
  }
}
