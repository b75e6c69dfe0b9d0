import type { Store } from '../../../store/store.ts';
import type { Clock } from '../../../lib/clock.ts';
import { assignOriginals } from '../rules/assign-originals.ts';
import { findLeaving } from '../rules/find-leaving.ts';
import { judgeFamily, type JudgedFamily } from './judge-family.ts';
import { countLocks, lockFamilies } from './lock-families.ts';
import { readCoverage, type Coverage } from './read-coverage.ts';
import { readFamilies } from './read-families.ts';
import { readOriginals, type KnownOriginal } from './read-originals.ts';
import { isChanged, writeFamilies } from './write-families.ts';
import { compareNotices, readNotices, writeNotices, type LeavingChanges } from './write-leaving.ts';
import { writeMembers, type Membership } from './write-members.ts';
import type { Database } from '../../../store/database.ts';

/** What the originals that are there make of the families. */
interface Findings {
  readonly changed: readonly JudgedFamily[];
  /** Originals that belong elsewhere than is written down. `version` is undefined for none. */
  readonly moved: readonly { original: KnownOriginal; family?: string; version?: string }[];
  /** Originals that are to go, or stay after all. */
  readonly leaving: LeavingChanges;
}

/**
 * Writes down which originals belong to which versions of families, how the versions are, and where `latest` points.
 * Where nothing has changed nothing is written.
 */
export async function recordFamilies({ store, clock }: { store: Store; clock: Clock }): Promise<void> {
  const now = clock.now();
  const coverage = await readCoverage(store);
  const locks = await countLocks(store.prisma);
  const seen = await examine(store.prisma, coverage, now);
  if (isNothing(seen)) return;
  await store.transaction(async (database) => {
    const isTrue = (await lockFamilies(database)) === locks + 1;
    const { changed, moved, leaving } = isTrue ? seen : await examine(database, coverage, now);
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
    await writeNotices(database, leaving);
  });
}

function isNothing({ changed, moved, leaving: { begun, ended } }: Findings): boolean {
  return [changed, moved, begun, ended].every(({ length }) => length === 0);
}

async function examine(
  database: Pick<Database, 'family' | 'template' | 'leavingOriginal'>,
  coverage: Coverage,
  now: number,
): Promise<Findings> {
  const families = await readFamilies(database);
  const originals = await readOriginals(database);
  const assigned = assignOriginals(
    families.map(({ spec }) => spec),
    originals,
  );
  const members = Map.groupBy(assigned, ({ family }) => family);
  const judged = families.map((family) =>
    judgeFamily(family, { members: members.get(family.name) ?? [], coverage, now }),
  );
  const idOf = new Map(
    families.flatMap(({ name, versions }) => versions.map((one) => [`${name} ${one.name}`, one.id])),
  );
  const wanted = new Map(assigned.map((one) => [one.original.id, one]));
  const notices = await readNotices(database);
  const leaving = judged.flatMap(({ family: { name, spec: family }, versions }) => {
    const retired = new Set(versions.flatMap((one) => (one.retiredAt === null ? [] : one.name)));
    return [...findLeaving({ family, members: members.get(name) ?? [], retired, notices, now })];
  });
  return {
    changed: judged.filter(isChanged),
    moved: originals.flatMap((original) => {
      const { family, version } = wanted.get(original.id) ?? {};
      const isSame = (version === undefined ? null : idOf.get(`${family} ${version}`)) === original.versionId;
      return isSame ? [] : [{ original, family, version }];
    }),
    leaving: compareNotices(notices, new Map(leaving)),
  };
}
