import { createRandom } from '../../../features/replication/support/random.ts';
import type { KillPoint } from '../../../support/environment/server-lifetime.ts';
import type { BaseRun } from '../bases/plan.ts';
import type { BuildRun } from '../builds/run.ts';
import type { LinkRun } from '../links/link-run.ts';
import type { PublishingRun } from '../publishing/run.ts';
import { findScenario, listVariants } from '../scenarios.ts';
import type { SourceRun } from '../sources/run.ts';
import { runInProcess } from './run-in-process.ts';
import { sampleEvenly } from './sampling.ts';

/** A serializable description of a run, sent to a worker and printed on failure. */
export type PlannedRun =
  | { kind: 'in-process'; scenario: string; seed: number; share: number; killAt: readonly KillPoint[] }
  | { kind: 'two-servers'; scenario: string; seed: number }
  | ({ kind: 'links' } & Omit<LinkRun, 'observe' | 'trace'>)
  | SourceRun
  | BaseRun
  | BuildRun
  | PublishingRun
  | { kind: 'quarter'; seed: number; killAt: readonly KillPoint[] }
  | { kind: 'process'; scenario: string; seed: number; share: number; killAfterMs: number };

export interface RunPlan {
  runs: PlannedRun[];
  /** Source locations at which the server awaited in a run without faults. */
  sites: string[];
}

export interface PlanOptions {
  scenario: string;
  runs: number;
  seed: number;
  share: number;
}

/** A tenth of the runs use real processes, up to this limit. */
const maxProcesses = 50;
/** Approximate real time that a server process needs for its work, from its first request. */
const processLifeMs = 4_000;

/**
 * Plans runs that kill real processes at random times, then one in-process run per await site. The remaining
 * runs use random kill points, and every third of them kills twice. Runs alternate between the storages.
 */
export async function planRuns({ scenario, runs, seed, share }: PlanOptions): Promise<RunPlan> {
  const random = createRandom(seed);
  const variants: Variant[] = [];
  for (const name of listVariants(scenario)) variants.push(await findAwaitSites(name, seed));
  const sites = [...new Set(variants.flatMap((variant) => variant.sites))];
  const processes = Math.min(maxProcesses, Math.ceil(runs / 10));
  // Even a short campaign must reach the code that only one storage uses.
  const specific = sampleEvenly(
    sites.filter((site) => variants.some((variant) => !variant.sites.includes(site))),
    Math.floor((runs - processes) / 3),
  );
  const others = sites.filter((site) => !specific.includes(site));
  const chosen = [...specific, ...sampleEvenly(others, runs - processes - specific.length)];
  const planned = Array.from({ length: runs }, (_, index): PlannedRun => {
    const site = chosen[index - processes];
    const suitable = variants.filter((variant) => site === undefined || variant.sites.includes(site));
    const { name = scenario, points = 0 } = suitable[index % suitable.length] ?? {};
    const common = { scenario: name, share, seed: seed * 100_000 + index };
    if (index < processes) {
      return { kind: 'process', ...common, killAfterMs: Math.floor(random() * processLifeMs) };
    }
    if (site !== undefined) return { kind: 'in-process', ...common, killAt: [{ site }] };
    const anywhere = () => ({ point: 1 + Math.floor(random() * points) });
    return {
      kind: 'in-process',
      ...common,
      killAt: index % 3 === 0 ? [anywhere(), anywhere()] : [anywhere()],
    };
  });
  return { runs: planned, sites };
}

/** Plans runs in which two servers share a database and a cluster. */
export function planTwoServers({ scenario, runs, seed }: Omit<PlanOptions, 'share'>): PlannedRun[] {
  const variants = listVariants(scenario);
  return Array.from({ length: runs }, (_, index) => ({
    kind: 'two-servers',
    scenario: variants[index % variants.length] ?? scenario,
    seed: seed * 100_000 + index,
  }));
}

interface Variant {
  name: string;
  sites: string[];
  /** Number of kill points. */
  points: number;
}

/** Discovers the await sites in a run without faults. */
async function findAwaitSites(scenario: string, seed: number): Promise<Variant> {
  const seen: string[][] = [];
  const { points } = await runInProcess({
    scenario: findScenario(scenario),
    seed,
    share: 0,
    killAt: [{ point: Number.MAX_SAFE_INTEGER }],
    observe: ({ lifetime }) => {
      lifetime.locate = true;
      seen.push(lifetime.sites);
    },
  });
  return { name: scenario, sites: [...new Set(seen[0] ?? [])], points: points.length };
}
