import type { FamilySpec } from './family-spec.ts';

/** An original that is to go, as it was when that was settled. */
export interface Notice {
  readonly name: string;
  readonly generation: string;
  readonly since: Date;
}

/** An original of a family and the version that it is. */
export interface Member {
  readonly original: { readonly id: number; readonly name: string; readonly generation: string | null };
  readonly version: string | undefined;
}

interface LeavingSearch {
  readonly family: Pick<FamilySpec, 'removeOriginals'>;
  readonly members: readonly Member[];
  /** Versions that retention has given up. */
  readonly retired: ReadonlySet<string>;
  /** What was settled before, by the numbers of the originals' rows. */
  readonly notices: ReadonlyMap<number, Notice>;
  /** Epoch milliseconds. */
  readonly now: number;
}

/**
 * The originals that a family gives up, by the numbers of their rows: those of retired versions, where the family says
 * `removeOriginals`. The days of grace begin when that is first so: also for one that comes late to an old version, is
 * rebuilt or renamed, or whose family said so only now.
 */
export function findLeaving({ family, members, retired, notices, now }: LeavingSearch): Map<number, Notice> {
  if (!family.removeOriginals) return new Map();
  return new Map(
    members.flatMap(({ original: { id, name, generation }, version }) => {
      if (version === undefined || !retired.has(version) || generation === null) return [];
      const known = notices.get(id);
      const isSame = known?.name === name && known.generation === generation;
      return [[id, isSame ? known : { name, generation, since: new Date(now) }] as const];
    }),
  );
}

const dayMs = 24 * 60 * 60 * 1000;

/** From when on an original goes. */
export function findLastDay(
  { graceDays }: Pick<FamilySpec, 'graceDays'>,
  { since }: Pick<Notice, 'since'>,
): Date {
  return new Date(since.getTime() + graceDays * dayMs);
}
