import type { Clock } from '../../lib/clock.ts';
import type { Store } from '../../store/store.ts';
import { readEvaluation, type Evaluation } from '../placements/index.ts';
import { computeDiff, isEmptyDiff, readFamilyRecords } from './difference.ts';
import { computeCoverage } from './plan/desired-state.ts';
import { countLocks, lockFamilies, readFamilies } from './repository.ts';
import { updateScheduledRevocations, writePendingRevocations } from './revocation-writer.ts';
import { writeFamilies, writeMembers, writeRemovalNotices, type Membership } from './state-writer.ts';

/** Returns a function that calls `reconcileFamilies`, unless nothing has changed since it last succeeded. */
export function createFamilyReconciler(context: { store: Store; clock: Clock }): () => Promise<void> {
  let isStale = createChangeDetector(context);
  return async () => {
    try {
      if (await isStale()) await reconcileFamilies(context);
    } catch (error) {
      isStale = createChangeDetector(context);
      throw error;
    }
  };
}

/** The maximum time between reconciliations, so that time-based rules such as retention take effect. */
const maxIdleMs = 10 * 60_000;

/** Returns whether any data that families depend on may have changed since the previous call. */
export type ChangeDetector = () => Promise<boolean>;

/** Creates a change detector whose first call always returns true. */
export function createChangeDetector({ store, clock }: { store: Store; clock: Clock }): ChangeDetector {
  let seen: WeakRef<Evaluation> | undefined;
  let lastChangeAt = 0;
  return async () => {
    const evaluation = await readEvaluation({ store, clock });
    if (evaluation === seen?.deref() && Math.abs(clock.now() - lastChangeAt) < maxIdleMs) return false;
    [seen, lastChangeAt] = [new WeakRef(evaluation), clock.now()];
    return true;
  };
}

/**
 * Updates version membership, version states and the `latest` channel of all families. Writes nothing if
 * nothing changed.
 *
 * @param replacing - The ID of a promoted version that may accept a new build.
 */
export async function reconcileFamilies(
  context: { store: Store; clock: Clock },
  replacing?: number,
): Promise<void> {
  // The evaluation depends on what a pass writes: once `latest` has moved, its previous version may be retired.
  for (let pass = 0; pass < maxPasses; pass += 1) if (!(await reconcileOnce(context, replacing))) return;
}

const maxPasses = 4;

/** Returns whether anything changed. */
async function reconcileOnce(
  { store, clock }: { store: Store; clock: Clock },
  replacing?: number,
): Promise<boolean> {
  const now = clock.now();
  await updateScheduledRevocations(store.prisma, new Date(now));
  const coverage = computeCoverage(await readEvaluation({ store, clock }));
  const locks = await countLocks(store.prisma);
  const diff = computeDiff(await readFamilyRecords(store.prisma, now), coverage, { now, replacing });
  if (isEmptyDiff(diff)) return false;
  await store.transaction(async (database) => {
    const isDiffCurrent = (await lockFamilies(database)) === locks + 1;
    const { changed, moved, replicas, kept, removals } = isDiffCurrent
      ? diff
      : computeDiff(await readFamilyRecords(database, now), coverage, { now, replacing });
    const changedByName = new Map(changed.map(({ family }) => [family.name, family]));
    const findVersion = await writeFamilies(database, changed, new Date(now));
    const others = await readFamilies(
      database,
      moved.flatMap(({ family }) => (family === undefined || changedByName.has(family) ? [] : family)),
    );
    const find = (family: string, version: string) =>
      findVersion(family, version) ??
      others.find(({ name }) => name === family)?.versions.find(({ name }) => name === version)?.id;
    await writeMembers(
      database,
      moved.map(({ original, family, version }): Membership => {
        const versionId = family === undefined || version === undefined ? undefined : find(family, version);
        return { id: original.id, versionId: versionId ?? null };
      }),
    );
    await writeMembers(database, replicas);
    await writePendingRevocations(database, changed, now);
    await writeRemovalNotices(database, removals);
    for (const { familyId, keptByRules, names } of kept)
      await database.familyVersion.updateMany({
        where: { familyId, name: { in: names } },
        data: { keptByRules },
      });
  });
  return true;
}
