import type { Clock } from '../../lib/clock.ts';
import type { Database } from '../../store/database.ts';
import type { Store } from '../../store/store.ts';
import { readCoverage, type Coverage } from './coverage.ts';
import { computeDesiredFamily, type DesiredFamily } from './plan/desired-state.ts';
import { assignOriginals } from './plan/membership.ts';
import { findOriginalsToRemove } from './plan/retention.ts';
import { countLocks, lockFamilies, readFamilies, readOriginals, type StoredOriginal } from './repository.ts';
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

/** Keeps families true to what is there. */
export interface FamilyReconciler {
  /** Something may have changed: they are looked at as soon as the last look is over. */
  trigger(): void;
  /** Resolves when nobody looks any more. */
  settled(): Promise<void>;
}

interface FamilyReconcilerOptions {
  readonly store: Store;
  readonly clock: Clock;
  readonly logger: { error(fields: object, message: string): void };
}

/** Makes a keeper; nothing happens until it is nudged. Nudges during a look come to one look more. */
export function createFamilyReconciler({ store, clock, logger }: FamilyReconcilerOptions): FamilyReconciler {
  let isStale = createChangeDetector({ store, clock });
  let isWanted = false;
  let looking: Promise<void> | undefined;
  const look = async () => {
    while (isWanted) {
      isWanted = false;
      try {
        if (await isStale()) await reconcileFamilies({ store, clock });
      } catch (error) {
        isStale = createChangeDetector({ store, clock });
        logger.error({ err: error }, 'Families could not be written down; the next scan tries again');
      }
    }
    looking = undefined;
  };
  return {
    trigger: () => {
      isWanted = true;
      looking ??= look();
    },
    settled: async () => looking,
  };
}

/** What was noted of more things than this is not looked through. */
const maxChanges = 1000;

/** Milliseconds. What follows from the time alone (retention, `latestAfterMinutes`) waits no longer. */
const maxIdleMs = 10 * 60_000;

/** Tells whether anything that families follow from may have changed since it was asked last. */
export type ChangeDetector = () => Promise<boolean>;

/**
 * Makes a watch; asked first, it says yes. Each scan writes its cluster, of which nothing follows; and whoever writes a
 * family has looked.
 */
export function createChangeDetector({ store, clock }: { store: Store; clock: Clock }): ChangeDetector {
  let place: string | undefined;
  let askedAt = 0;
  return async () => {
    const after = place;
    const until = await store.changes.findEnd(after);
    const now = clock.now();
    const isRested = now - askedAt >= maxIdleMs;
    place = until;
    if (after !== undefined && !isRested) {
      if (after === until) return false;
      const changed = await store.changes.read({ after, until, limit: maxChanges });
      if (changed?.every(({ kind }) => kind === 'Cluster' || kind === 'Family')) return false;
    }
    askedAt = now;
    return true;
  };
}

/** What the originals that are there make of the families. */
interface FamilyDiff {
  readonly changed: readonly DesiredFamily[];
  /** Originals that belong elsewhere than is written down. `version` is undefined for none. */
  readonly moved: readonly { original: StoredOriginal; family?: string; version?: string }[];
  /** Originals that are to go, or stay after all. */
  readonly removals: RemovalNoticeChanges;
}

/**
 * Writes down which originals belong to which versions of families, how the versions are, and where `latest` points.
 * Where nothing has changed nothing is written.
 */
export async function reconcileFamilies({ store, clock }: { store: Store; clock: Clock }): Promise<void> {
  const now = clock.now();
  const coverage = await readCoverage(store);
  const locks = await countLocks(store.prisma);
  const seen = await computeDiff(store.prisma, coverage, now);
  if (isEmptyDiff(seen)) return;
  await store.transaction(async (database) => {
    const isTrue = (await lockFamilies(database)) === locks + 1;
    const { changed, moved, removals } = isTrue ? seen : await computeDiff(database, coverage, now);
    const known = new Map(changed.map(({ family }) => [family.name, family]));
    const findVersion = await writeFamilies(database, changed, new Date(now));
    const others = await readFamilies(
      database,
      moved.flatMap(({ family }) => (family === undefined || known.has(family) ? [] : family)),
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
    await writeRemovalNotices(database, removals);
  });
}

function isEmptyDiff({ changed, moved, removals: { added, removed } }: FamilyDiff): boolean {
  return [changed, moved, added, removed].every(({ length }) => length === 0);
}

async function computeDiff(
  database: Pick<Database, 'family' | 'template' | 'leavingOriginal'>,
  coverage: Coverage,
  now: number,
): Promise<FamilyDiff> {
  const families = await readFamilies(database);
  const originals = await readOriginals(database);
  const assigned = assignOriginals(
    families.map(({ spec }) => spec),
    originals,
  );
  const members = Map.groupBy(assigned, ({ family }) => family);
  const judged = families.map((family) =>
    computeDesiredFamily(family, { members: members.get(family.name) ?? [], coverage, now }),
  );
  const idOf = new Map(
    families.flatMap(({ name, versions }) => versions.map((one) => [`${name} ${one.name}`, one.id])),
  );
  const wanted = new Map(assigned.map((one) => [one.original.id, one]));
  const notices = await readRemovalNotices(database);
  const removals = judged.flatMap(({ family: { name, spec: family }, versions }) => {
    const retired = new Set(versions.flatMap((one) => (one.retiredAt === null ? [] : one.name)));
    return [...findOriginalsToRemove({ family, members: members.get(name) ?? [], retired, notices, now })];
  });
  return {
    changed: judged.filter(isChanged),
    moved: originals.flatMap((original) => {
      const { family, version } = wanted.get(original.id) ?? {};
      const isSame = (version === undefined ? null : idOf.get(`${family} ${version}`)) === original.versionId;
      return isSame ? [] : [{ original, family, version }];
    }),
    removals: diffRemovalNotices(notices, new Map(removals)),
  };
}
