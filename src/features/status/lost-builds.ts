/** Advises on an original that Template Hub built and that is lost or damaged. */
import type { Problem } from '../../domain/problem.ts';
import { createRemedy, mutationStep, type Remedy } from '../../domain/remedy.ts';
import { latestChannel, type Evaluation } from '../placements/index.ts';

/** What to do about a problem. `note` is a sentence for its summary, without a final period. */
export interface Suggestion extends Partial<Pick<Problem, 'severity' | 'remedies'>> {
  readonly note?: string;
}

export function createBuildRemedy(family: string): Remedy {
  return createRemedy('Build again', mutationStep('buildFamily', { family }));
}

/**
 * The next check replaces the build of `latest`, and a build without a channel needs no replacement. Returns undefined
 * if a person must act, because the build is a user's or remains promoted.
 *
 * @param cleanup - Deletes what is left of the build.
 */
export function suggestForLostBuild(
  buildId: string | null,
  { built, families, clusters }: Evaluation,
  cleanup: Remedy,
): Suggestion | undefined {
  if (!built.has(buildId ?? '')) return undefined;
  const versionIds = clusters
    .flatMap(({ originals, carriers }) => [...originals, ...carriers])
    .flatMap((row) => (row.buildId === buildId ? (row.versionId ?? []) : []));
  const channels = families.flatMap((family) =>
    family.channels.flatMap(({ name, versionId }) =>
      versionIds.includes(versionId ?? 0) ? { name, family } : [],
    ),
  );
  if (channels.length === 0)
    return { severity: 'INFO', note: 'No channel needs this version', remedies: [cleanup] };
  const family = channels.find(({ name }) => name === latestChannel)?.family;
  if (family?.buildCluster === undefined || family.dormant) return undefined;
  return {
    severity: 'INFO',
    note: 'The next check builds the image again',
    remedies: [createBuildRemedy(family.name)],
  };
}
