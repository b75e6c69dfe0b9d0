import { createRandom } from '../../../features/replication/support/random.ts';
import { runPublishing, type PublishingRun } from './run.ts';

const storages = ['local-lvm', 'local-zfs', 'shared'] as const;
const cancellable = ['shutdown', 'capture', 'restart', 'conversion', 'copy'];
/** Each run crashes in every fourth phase, so four runs cover all phases. */
const stride = 4;

/** Measures the phases in a run without faults, and plans runs that crash somewhere in each of them. */
export async function planPublishingRuns(options: {
  runs: number;
  seed: number;
  share: number;
}): Promise<PublishingRun[]> {
  const { runs, seed, share } = options;
  if (runs === 0) return [];
  const random = createRandom(seed);
  const calm = { seed, share: 0, running: [true, true, true], crashes: {} };
  const { points } = await runPublishing({ kind: 'publishing', storage: 'local-lvm', ...calm });
  const phases = [...Map.groupBy(points, (phase) => phase)].filter(([phase]) => phase !== '');
  return Array.from({ length: runs }, (_, index): PublishingRun => {
    // The first checkpoint of a phase is the hardest: Proxmox has accepted a request, and nothing is recorded.
    const crashes = Object.fromEntries(
      phases
        .filter((_phase, position) => (position + index) % stride === 0)
        .map(([phase, { length }]) => [phase, random() < 1 / 3 ? 1 : 1 + Math.floor(random() * length)]),
    );
    const phase = cancellable[Math.floor(index / 2) % cancellable.length];
    const cancelIn = index % 2 === 1 ? `publication ${1 + Math.floor(random() * 3)}: ${phase}` : undefined;
    const needsRunning = (target: string) => target in crashes || target === cancelIn;
    const running = [1, 2, 3].map(
      (n) =>
        [`publication ${n}: shutdown`, `publication ${n}: restart`].some(needsRunning) || random() < 1 / 3,
    );
    return {
      kind: 'publishing',
      storage: storages[index % storages.length] ?? 'shared',
      seed: seed * 100_000 + index,
      share,
      running,
      crashes,
      cancelIn,
      ...(index % 5 === 2 && { hangsIn: `publication ${running.indexOf(true) + 1}` }),
    };
  });
}

/** Counts the crashes in each phase of publishing, as in `capture=4 conversion=3`. */
export function describeCrashes(killedAt: readonly string[]): string {
  const phases = killedAt.flatMap((text) => /^publication \d: (\w+)/.exec(text)?.[1] ?? []).toSorted();
  return [...Map.groupBy(phases, (phase) => phase)]
    .map(([phase, { length }]) => `${phase}=${length}`)
    .join(' ');
}
