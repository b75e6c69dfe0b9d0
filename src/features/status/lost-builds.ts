/** Advises on an original that Template Hub built and that is lost or damaged. */
import type { Problem, Remedy } from '../../domain/problem.ts';
import { latestChannel, type Evaluation } from '../placements/index.ts';
import { createRemedy } from './causes.ts';

/** What to do about a problem. `advice` is a sentence without a final period. */
export interface Suggestion extends Partial<Pick<Problem, 'severity' | 'remedy'>> {
  readonly advice?: string;
}

export function createBuildRemedy(family: string): Remedy {
  const action = { label: 'Build again', mutation: 'buildFamily', input: { family } };
  return createRemedy(`template-hub family build ${family}`, action);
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
    return {
      severity: 'INFO',
      advice: 'No channel needs this version, so even its last copies can be deleted',
      remedy: cleanup,
    };
  const family = channels.find(({ name }) => name === latestChannel)?.family;
  if (family?.buildCluster === undefined || family.dormant) return undefined;
  return {
    severity: 'INFO',
    advice: 'The next check builds the image again',
    remedy: createBuildRemedy(family.name),
  };
}
