/** Compares the stored state of all families with the state that their rules ask for. */
import { readRevokedBuilds } from '../../inventory/revocations.ts';
import type { Database } from '../../store/database.ts';
import { assignBuilds, assignDetachedReplicas } from './plan/builds.ts';
import { computeDesiredFamily, type Coverage, type DesiredFamily } from './plan/desired-state.ts';
import {
  findKeptForRollback,
  findNewlyKept,
  findOriginalsToRemove,
  fingerprintRules,
  rollbackWindowMs,
} from './plan/retention.ts';
import {
  canJoinFamily,
  readDetachedReplicas,
  readFamilies,
  readOriginals,
  type StoredOriginal,
} from './repository.ts';
import {
  diffRemovalNotices,
  isChanged,
  readRemovalNotices,
  type Membership,
  type RemovalNoticeChanges,
} from './state-writer.ts';

/** The difference between the stored and the desired state of all families. */
export interface FamilyDiff {
  readonly changed: readonly DesiredFamily[];
  /** Originals whose version changed. `version` is undefined if the original no longer has a version. */
  readonly moved: readonly { original: StoredOriginal; family?: string; version?: string }[];
  /** Replicas whose version changed. */
  readonly replicas: readonly Membership[];
  readonly removals: RemovalNoticeChanges;
  /** The versions to record as kept by the current rules of their family. */
  readonly kept: readonly { familyId: number; keptByRules: string; names: string[] }[];
}

export type FamilyRecords = Awaited<ReturnType<typeof readFamilyRecords>>;

/** Reads what `computeDiff` needs at `now` (epoch milliseconds), or at any later time. */
export async function readFamilyRecords(database: Database, now: number) {
  return {
    families: await readFamilies(database),
    originals: await readOriginals(database),
    withTrustRule: await database.cluster.findMany({ where: { trust: { not: null } }, select: { id: true } }),
    revocations: await readRevokedBuilds(database),
    detached: await readDetachedReplicas(database),
    recentMoves: await database.channelMove.findMany({
      where: { at: { gt: new Date(now - rollbackWindowMs) } },
      orderBy: { id: 'asc' },
    }),
    notices: await readRemovalNotices(database),
  };
}

export function isEmptyDiff({
  changed,
  moved,
  replicas,
  kept,
  removals: { added, removed },
}: FamilyDiff): boolean {
  return [changed, moved, replicas, kept, added, removed].every(({ length }) => length === 0);
}

export function computeDiff(
  records: FamilyRecords,
  coverage: Coverage,
  { now, replacing }: { now: number; replacing?: number },
): FamilyDiff {
  const { families, withTrustRule, revocations, detached, recentMoves, notices } = records;
  const originals = records.originals.map((row) => ({ ...row, isMerged: coverage.merged.has(row.id) }));
  const decisions = assignBuilds({
    families,
    originals: originals.filter(canJoinFamily),
    now,
    replacing,
    checkStandIn: coverage.checkStandIn,
  });
  const byFamily = Map.groupBy(decisions, ({ family }) => family);
  const assigned = decisions.flatMap((decision) => decision.members);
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
  const orphanedBuilds = new Set(
    detached.flatMap(({ state, buildId }) => (state === 'ORPHANED' ? buildId : [])),
  );
  const facts = { coverage, orphanedBuilds, revocations, now };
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
