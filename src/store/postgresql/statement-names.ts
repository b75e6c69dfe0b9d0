/**
 * Chooses the statements that PostgreSQL keeps prepared. Parsing and planning a small read costs it several times as
 * much as running it.
 */
import { hash } from 'node:crypto';
import type { SqlQuery } from '@prisma/driver-adapter-utils';
import { LRUCache } from 'lru-cache';

/** A connection keeps each named statement until it closes, and filters can produce any number of statements. */
export const maxNames = 200;

/** A statement gets a name when it has run this often, with few other unnamed statements in between. */
export const minUses = 20;
const maxCandidates = 50;

/** A long list of values makes a large statement, and the next list usually has another length. */
const maxParameters = 30;

/**
 * Matches the reads that Prisma builds. Raw SQL is left out, because PostgreSQL may plan a named statement without its
 * values, and would then read the whole change feed to find its end.
 */
const modelRead = /^SELECT .* OFFSET \$\d/;

/** Returns a function that gives each frequent read a name. Other statements get the empty name, and are not kept. */
export function createStatementNamer(): (query: Pick<SqlQuery, 'sql' | 'args'>) => string {
  const names = new Map<string, string>();
  const uses = new LRUCache<string, number>({ max: maxCandidates });
  return ({ sql, args }) => {
    const known = names.get(sql);
    if (known !== undefined) return known;
    if (names.size === maxNames || args.length > maxParameters || !modelRead.test(sql)) return '';
    const count = (uses.get(sql) ?? 0) + 1;
    uses.set(sql, count);
    if (count < minUses) return '';
    const name = `hub_${hash('sha256', sql).slice(0, 32)}`;
    names.set(sql, name);
    return name;
  };
}
