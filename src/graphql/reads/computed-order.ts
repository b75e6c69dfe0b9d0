/** Keyset pagination in an order that the databases cannot express, such as the natural order of names. */
import { z } from 'zod';
import { compareNames } from '../../domain/natural-order.ts';
import { parseJson } from '../../lib/json.ts';
import { invalidCursor } from './cursors.ts';

/** The values by which a row sorts. The last one is its ID. Strings are compared in natural order. */
export type Rank = readonly [...(string | number)[], number];

export interface ComputedOrder {
  /** Ties a cursor to its order. */
  readonly name: string;
  /** How many leading values of a rank sort in descending order. */
  readonly descending: number;
  /** The rank of every row of the list, in any order. */
  readonly ranks: readonly Rank[];
}

/**
 * Returns the IDs and cursors of up to `take` rows beyond a cursor, in reading order.
 * @throws {RequestError} `BAD_USER_INPUT` if the cursor is malformed or belongs to a different order.
 */
export function sliceOrder(
  { name, descending, ranks }: ComputedOrder,
  { cursor, backward, take }: { cursor: string | undefined; backward: boolean; take: number },
): { id: number; cursor: string }[] {
  const compare = (a: Rank, b: Rank) => compareRanks(a, b, descending) * (backward ? -1 : 1);
  const start = cursor === undefined ? undefined : readRank(cursor, name);
  return ranks
    .filter((rank) => start === undefined || compare(rank, start) > 0)
    .sort(compare)
    .slice(0, take)
    .map((rank) => ({
      id: Number(rank.at(-1)),
      cursor: Buffer.from(JSON.stringify([name, rank])).toString('base64'),
    }));
}

function compareRanks(a: Rank, b: Rank, descending: number): number {
  for (let index = 0; index < a.length; index += 1) {
    const [left, right] = [a[index], b[index]];
    if (left === right) continue;
    const areNumbers = typeof left === 'number' && typeof right === 'number';
    const difference = areNumbers ? left - right : compareNames(String(left), String(right));
    if (difference !== 0) return index < descending ? -difference : difference;
  }
  return 0;
}

function readRank(cursor: string, name: string): Rank {
  const schema = z.tuple([z.literal(name), z.array(z.union([z.string(), z.number()]))]);
  const [, values = []] = schema.safeParse(parseJson(Buffer.from(cursor, 'base64').toString())).data ?? [];
  const id = values.at(-1);
  if (typeof id !== 'number') throw invalidCursor();
  return [...values.slice(0, -1), id];
}
