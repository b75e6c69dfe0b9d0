import { z } from 'zod';
import type { Cut } from './sql/sight.ts';

const where = z.looseObject({ AND: z.unknown().optional() });

/** A restriction that Prisma can apply. An empty list of values matches no row. */
export type RowFilter = Exclude<Cut, 'none'>;

/** Adds a restriction to the `where` of a Prisma operation. */
export function narrow<Args extends object>(args: Args, cut: RowFilter): Args {
  if (cut === 'all') return args;
  const given = where.parse(Reflect.get(args, 'where') ?? {});
  const also = { [cut.column]: { in: [...cut.values] } };
  const before = given.AND === undefined ? [] : [given.AND].flat();
  return { ...args, where: { ...given, AND: [...before, also] } };
}
