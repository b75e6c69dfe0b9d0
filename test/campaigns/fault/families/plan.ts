import { createRandom } from '../../../features/replication/support/random.ts';
import type { KillPoint } from '../../../support/environment/server-lifetime.ts';
import type { RunPlan } from '../support/plan-runs.ts';
import { runFamilies } from './run.ts';
import { weeks } from './world.ts';

/** Await sites and number of kill points that a week's first server reaches in a run without crashes. */
interface Week {
  readonly sites: ReadonlySet<string>;
  readonly points: number;
}

/**
 * Plans 13-week runs that kill one server per week. Each await site is targeted once if there are enough
 * weeks. The remaining weeks use random kill points.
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
  // Assign the rarest sites first.
  for (const [site, siteWeeks] of [...places].sort(([, a], [, b]) => a.length - b.length)) {
    const free = slots.flatMap((slot) => siteWeeks.flatMap((week) => (slot[week] ? [] : [{ slot, week }])));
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
    observe: ({ lifetime }, week) => {
      if (first.has(week)) return;
      lifetime.locate = true;
      first.set(week, lifetime);
    },
  });
  return Array.from({ length: weeks }, (_, index) => {
    const { sites = [], points = [] } = first.get(index + 1) ?? {};
    return { sites: new Set(sites), points: points.length };
  });
}
