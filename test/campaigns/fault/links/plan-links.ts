import { createRandom } from '../../../features/replication/support/random.ts';
import type { PlannedRun, RunPlan } from '../support/plan-runs.ts';
import { sampleEvenly } from '../support/sampling.ts';
import type { Break } from './link-run.ts';
import { runLinks } from './run-links.ts';

const breakPoints: readonly Break['at'][] = [
  'opened',
  'sending',
  'imported',
  'configured',
  'unlocked',
  'deleting',
  'deleted',
];
const causes: readonly Break['by'][] = [
  'source-stopped',
  'source-killed',
  'tunnel-stopped',
  'tunnel-killed',
  'network-cut',
  'storage-full',
];
const allBreaks = breakPoints.flatMap((at) => causes.map((by): Break => ({ at, by })));

/**
 * Plans one run per await site and uses random kill points for the rest. Two thirds of the runs break a
 * transfer, rotating through all failure modes. A quarter lose the database, and a fifth have a temporary
 * network partition.
 */
export async function planLinks(options: { runs: number; seed: number; share: number }): Promise<RunPlan> {
  const { runs, seed, share } = options;
  const random = createRandom(seed);
  const { sites, points } = await findAwaitSites(seed);
  const chosen = sampleEvenly(sites, runs);
  const anywhere = () => ({ point: 1 + Math.floor(random() * points) });
  const planned = Array.from({ length: runs }, (_, index): PlannedRun => {
    const site = chosen[index];
    const broken = allBreaks[(index - Math.floor(index / 3)) % allBreaks.length];
    return {
      kind: 'links',
      seed: seed * 100_000 + index,
      share,
      killAt: site === undefined ? [anywhere(), anywhere()] : [{ site: site.name, latest: site.latest }],
      losesDatabase: random() < 1 / 4,
      breaks: index % 3 === 2 || broken === undefined ? [] : [broken],
      partitionAfter: random() < 1 / 5 ? Math.floor(random() * 400) : undefined,
    };
  });
  return { runs: planned, sites: sites.map(({ name }) => name) };
}

/** An await site, and the fallback kill point for a server that never reaches it. */
interface Site {
  name: string;
  latest: number;
}

/** Maximum number of kill points by which faults can delay a site. */
const detour = 400;

/** Discovers the await sites in a run without faults. */
async function findAwaitSites(seed: number): Promise<{ sites: Site[]; points: number }> {
  const seen: string[][] = [];
  const { points } = await runLinks({
    seed,
    share: 0,
    killAt: [{ point: Number.MAX_SAFE_INTEGER }],
    losesDatabase: false,
    breaks: [],
    observe: ({ lifetime }) => {
      lifetime.locate = true;
      seen.push(lifetime.sites);
    },
  });
  const [first = []] = seen;
  const sites = [...new Set(first)].map((name) => ({ name, latest: first.indexOf(name) + detour }));
  return { sites, points: points.length };
}
