/** Applies `findStandInBlocker` to the builds in a family. Everything here is pure. */
import { actsAsOriginal } from '../../../domain/template-role.ts';
import { readProfile } from '../../../inventory/lineage/profile.ts';
import { findStandInBlocker, type StandInBlocker } from '../../../inventory/lineage/successors.ts';
import { getBuildKey } from '../../../inventory/revocations.ts';
import { toCandidate, type Evaluation } from '../../placements/index.ts';

/**
 * Returns why no original or link copy of `builds` can stand in for `others`, or undefined if one can or none is known.
 * Both are lists of build keys. Without a template of `others`, only the faults of `builds` themselves count.
 */
export type StandInCheck = (
  builds: readonly string[],
  others?: readonly string[],
) => StandInBlocker | undefined;

export function createStandInCheck({ clusters }: Evaluation): StandInCheck {
  const originals = Map.groupBy(
    clusters.flatMap((cluster) =>
      cluster.originals.filter(actsAsOriginal).map((row) => ({ row, policy: cluster.policy })),
    ),
    ({ row }) => getBuildKey(row),
  );
  const orphans = new Map(
    clusters.flatMap((cluster) => cluster.orphans).map((row) => [getBuildKey(row), row]),
  );
  const findProfile = (build: string) => {
    const orphan = orphans.get(build);
    // The evaluation lacks the disks of orphans, but a version that needs a data disk and has none is DISK_MISSING.
    return originals.get(build)?.[0]?.row.profile ?? (orphan && readProfile({ ...orphan, dataDisks: 0 }));
  };
  return (builds, others = []) => {
    const [other] = others.flatMap((build) => findProfile(build) ?? []);
    const standInBlockers = builds
      .flatMap((build) => originals.get(build) ?? [])
      .map(({ row, policy }) => findStandInBlocker(toCandidate(row, policy), other ?? row.profile, true));
    return standInBlockers.includes(undefined) ? undefined : standInBlockers[0];
  };
}
