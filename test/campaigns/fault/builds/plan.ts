import type { Random } from '../../../../src/lib/clock.ts';
import { createRandom } from '../../../features/replication/support/random.ts';
import type { KillPoint, ServerLifetime } from '../../../support/environment/server-lifetime.ts';
import type { PlanOptions, RunPlan } from '../support/plan-runs.ts';
import { disruptionKinds } from './disruption.ts';
import { runBuilds, type BuildRun, type Stage } from './run.ts';

/** The checkpoints that a server passes in a stage without faults. */
interface Profile {
  /** The await sites in the build feature, by the first checkpoint that reaches them. */
  readonly sites: ReadonlyMap<string, number>;
  readonly points: number;
}

/** Stands for the stages that are not profiled, because they skip the boot test or build nothing. */
const shortProfile: Profile = { sites: new Map(), points: 500 };

const secondImages = ['good', 'tampered', 'hanging', 'older', 'unchanged'] as const;

/**
 * Plans runs that build a good image and then meet a second image. In each stage, one server is killed at an
 * await site of the build, and sometimes its successor is killed during the recovery.
 */
export async function planBuildRuns({ runs, seed, share }: Omit<PlanOptions, 'scenario'>): Promise<RunPlan> {
  const random = createRandom(seed);
  const customized = await findAwaitSites(seed, { customize: true });
  const plain = await findAwaitSites(seed, { customize: false });
  const sites = [...new Set([...customized, ...plain].flatMap((profile) => [...profile.sites.keys()]))];
  const unused = new Set(sites);
  const aim = ({ sites: reached, points }: Profile): KillPoint => {
    const site = pick(random, [...unused.intersection(reached)]);
    if (site === undefined) return { point: 1 + Math.floor(random() * points) };
    unused.delete(site);
    return { site, latest: (reached.get(site) ?? 0) + points / 2 };
  };
  const planned = Array.from({ length: runs }, (_, index): BuildRun => {
    const second = secondImages[index % secondImages.length] ?? 'good';
    const customize = random() < 0.5;
    // Only a boot can reveal an image that hangs.
    const bootTest = random() < 0.85 || (second === 'hanging' && !customize);
    const planStage = (image: Stage['image']): Stage => {
      const isImported = image === 'good' || image === 'hanging';
      const profile = (customize ? customized : plain)[image === 'hanging' ? 1 : 0];
      const killAt = [aim(profile && isImported && bootTest ? profile : shortProfile)];
      if (random() < 0.3) killAt.push({ point: 1 + Math.floor(random() * 200) });
      const kind = isImported && random() < 0.7 ? pick(random, disruptionKinds) : undefined;
      const disruption = kind && { kind, at: Math.floor(random() * 100) / 100 };
      return { image, killAt, downtimeMs: pick(random, [0, 300_000]), disruption };
    };
    const losesDatabase = second === 'unchanged' || random() < 0.2;
    return {
      kind: 'builds',
      seed: seed * 100_000 + index,
      nodes: random() < 0.8 ? 2 : 3,
      share: share * (pick(random, [0.25, 0.5, 1]) ?? 1),
      customize,
      bootTest,
      stages: [planStage('good'), { ...planStage(second), losesDatabase }],
    };
  });
  return { runs: planned, sites };
}

function pick<Item>(random: Random, items: readonly Item[]): Item | undefined {
  return items[Math.floor(random() * items.length)];
}

/** Profiles a successful build and a build that is rolled back. */
async function findAwaitSites(seed: number, { customize }: { customize: boolean }): Promise<Profile[]> {
  const lifetimes: ServerLifetime[] = [];
  const stages = (['good', 'hanging'] as const).map((image) => ({ image, killAt: [] }));
  await runBuilds(
    { kind: 'builds', seed, nodes: 2, share: 0, customize, bootTest: true, stages },
    {
      observe: ({ lifetime }) => {
        lifetime.locate = true;
        lifetimes.push(lifetime);
      },
    },
  );
  return lifetimes.map(({ sites }) => ({
    points: sites.length,
    sites: new Map(
      [...new Set(sites)]
        .filter((site) => site.includes('features/builds/') && !site.includes('builds/check.ts'))
        .map((site) => [site, sites.indexOf(site) + 1]),
    ),
  }));
}
