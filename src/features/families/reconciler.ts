import { readRevokedBuilds } from '../../inventory/revocations.ts';
import type { Clock } from '../../lib/clock.ts';
import type { Database } from '../../store/database.ts';
import type { Store } from '../../store/store.ts';
import { readEvaluation, type Evaluation } from '../placements/index.ts';
import { assignBuilds, assignDetachedReplicas } from './plan/builds.ts';
import {
  computeCoverage,
  computeDesiredFamily,
  type Coverage,
  type DesiredFamily,
} from './plan/desired-state.ts';
import {
  findKeptForRollback,
  findNewlyKept,
  findOriginalsToRemove,
  fingerprintRules,
  rollbackWindowMs,
} from './plan/retention.ts';
import {
  canJoinFamily,
  countLocks,
  lockFamilies,
  readDetachedReplicas,
  readFamilies,
  readOriginals,
  type StoredOriginal,
} from './repository.ts';
import { updateScheduledRevocations, writePendingRevocations } from './revocation-writer.ts';
import {
  diffRemovalNotices,
  isChanged,
  readRemovalNotices,
  writeFamilies,
  writeMembers,
  writeRemovalNotices,
  type Membership,
  type RemovalNoticeChanges,
} from './state-writer.ts';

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

/** The difference between the stored and the desired state of all families. */
interface FamilyDiff {
  readonly changed: readonly DesiredFamily[];
  /** Originals whose version changed. `version` is undefined if the original no longer has a version. */
  readonly moved: readonly { original: StoredOriginal; family?: string; version?: string }[];
  /** Replicas whose version changed. */
  readonly replicas: readonly Membership[];
  readonly removals: RemovalNoticeChanges;
  /** The versions to record as kept by the current rules of their family. */
  readonly kept: readonly { familyId: number; keptByRules: string; names: string[] }[];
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
  const diff = await computeDiff(store.prisma, coverage, { now, replacing });
  if (isEmptyDiff(diff)) return false;
  await store.transaction(async (database) => {
    const isDiffCurrent = (await lockFamilies(database)) === locks + 1;
    const { changed, moved, replicas, kept, removals } = isDiffCurrent
      ? diff
      : await computeDiff(database, coverage, { now, replacing });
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

function isEmptyDiff({ changed, moved, replicas, kept, removals: { added, removed } }: FamilyDiff): boolean {
  return [changed, moved, replicas, kept, added, removed].every(({ length }) => length === 0);
}

async function computeDiff(
  database: Database,
  coverage: Coverage,
  { now, replacing }: { now: number; replacing: number | undefined },
): Promise<FamilyDiff> {
  const families = await readFamilies(database);
  const originals = await readOriginals(database, coverage.merged);
  const decisions = assignBuilds({
    families,
    originals: originals.filter(canJoinFamily),
    now,
    replacing,
    checkStandIn: coverage.checkStandIn,
  });
  const byFamily = Map.groupBy(decisions, ({ family }) => family);
  const assigned = decisions.flatMap((decision) => decision.members);
  const withTrustRule = await database.cluster.findMany({
    where: { trust: { not: null } },
    select: { id: true },
  });
  // An original is never removed by family rules that no longer match it, or from a cluster without a trust rule
  // unless Template Hub built it.
  const members = Map.groupBy(
    assigned.filter(
      ({ heldAs, family, original }) =>
        !heldAs &&
        (original.builtAs?.family === family || withTrustRule.some(({ id }) => id === original.clusterId)),
    ),
    ({ family }) => family,
  );
  const revocations = await readRevokedBuilds(database);
  const detached = await readDetachedReplicas(database);
  const orphanedBuilds = new Set(
    detached.flatMap(({ state, buildId }) => (state === 'ORPHANED' ? buildId : [])),
  );
  const facts = { coverage, orphanedBuilds, revocations, now };
  const recentMoves = await database.channelMove.findMany({
    where: { at: { gt: new Date(now - rollbackWindowMs) } },
    orderBy: { id: 'asc' },
  });
  const moves = Map.groupBy(recentMoves, ({ familyId }) => familyId);
  const desired = families.map((family) => {
    const keptForRollback = findKeptForRollback(moves.get(family.id) ?? [], now);
    return computeDesiredFamily(family, {
      ...facts,
      keptForRollback,
      decisions: byFamily.get(family.name) ?? [],
    });
  });
  const idOf = new Map(
    families.flatMap(({ name, versions }) => versions.map((item) => [`${name} ${item.name}`, item.id])),
  );
  const assignments = new Map(assigned.map((item) => [item.original.id, item]));
  const latest = new Map(
    desired.filter(({ family }) => family.spec.source).map((item) => [item.family.name, item.latest]),
  );
  const notices = await readRemovalNotices(database);
  const removals = desired.flatMap(({ family: { name, spec: family }, versions }) => {
    const retired = new Set(versions.flatMap((item) => (item.retiredAt === null ? [] : item.name)));
    return [...findOriginalsToRemove({ family, members: members.get(name) ?? [], retired, notices, now })];
  });
  return {
    changed: desired.filter(isChanged),
    moved: originals.flatMap((original) => {
      const { family, version } = assignments.get(original.id) ?? {};
      const isSame = (version === undefined ? null : idOf.get(`${family} ${version}`)) === original.versionId;
      return isSame ? [] : [{ original, family, version }];
    }),
    replicas: assignDetachedReplicas(detached, families, decisions, latest),
    removals: diffRemovalNotices(notices, new Map(removals)),
    kept: desired.flatMap(({ family, versions }) => {
      const names = findNewlyKept({ family, versions }, now);
      return names.length === 0
        ? []
        : { familyId: family.id, keptByRules: fingerprintRules(family.spec), names };
    }),
  };
}
