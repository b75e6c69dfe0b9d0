import type { KillPoint } from '../../../features/replication/support/life.ts';
import { createRandom } from '../../../features/replication/support/random.ts';
import type { RunPlan } from '../support/plan-runs.ts';
import { runFamilies } from './run.ts';
import { weeks } from './world.ts';

/** What the first server of a week came by in a quarter without crashes. */
interface Week {
  readonly sites: ReadonlySet<string>;
  readonly points: number;
}

/**
 * Plans quarters in which a server is killed each week: at each place at which the product waits once, as far as there are
 * weeks for it, and anywhere in those that are left.
 */
export async function planFamilyRuns({ runs, seed }: { runs: number; seed: number }): Promise<RunPlan> {
  const random = createRandom(seed);
  const passed = await findAwaitSites(seed);
  const places = new Map<string, number[]>();
  for (const [week, { sites }] of passed.entries())
    for (const site of sites) places.set(site, [...(places.get(site) ?? []), week]);
  const slots = Array.from({ length: runs }, () =>
    Array.from({ length: weeks }, (): KillPoint | undefined => undefined),
  );
  // Those that few weeks have come first.
  for (const [site, itsWeeks] of [...places].sort(([, a], [, b]) => a.length - b.length)) {
    const free = slots.flatMap((slot) => itsWeeks.flatMap((week) => (slot[week] ? [] : [{ slot, week }])));
    const chosen = free[Math.floor(random() * free.length)];
    if (chosen) chosen.slot[chosen.week] = { site };
  }
  const anywhere = (week: number) => ({ point: 1 + Math.floor(random() * (passed[week]?.points ?? 1)) });
  return {
    sites: [...places.keys()],
    runs: slots.map((slot, index) => ({
      kind: 'quarter',
      seed: seed * 100_000 + index,
      killAt: slot.map((point, week) => point ?? anywhere(week)),
    })),
  };
}

async function findAwaitSites(seed: number): Promise<Week[]> {
  const first = new Map<number, { sites: readonly string[]; points: readonly string[] }>();
  await runFamilies({
    seed,
    killAt: [],
    observe: ({ life }, week) => {
      if (first.has(week)) return;
      life.locate = true;
      first.set(week, life);
    },
  });
  return Array.from({ length: weeks }, (_, index) => {
    const { sites = [], points = [] } = first.get(index + 1) ?? {};
    return { sites: new Set(sites), points: points.length };
  });
}
