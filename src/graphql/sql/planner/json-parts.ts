import { join, raw, sql, type Sql } from '../../../store/sql/sql.ts';

/** A text in pieces: those that are known, and SQL expressions for the others, none of which is NULL. */
export type JsonParts = readonly (string | Sql)[];

/** Most arguments that one call of `concat` is given: PostgreSQL takes 100. */
const maxArguments = 90;

/** Writes pieces as one SQL expression. */
export function joinParts(parts: JsonParts): Sql {
  const pieces = mergeLiterals(parts).map((part) => (typeof part === 'string' ? quote(part) : part));
  const [only] = pieces;
  if (only && pieces.length === 1) return only;
  return concat(pieces);
}

function concat(pieces: readonly Sql[]): Sql {
  if (pieces.length <= maxArguments) return sql`concat(${join([...pieces])})`;
  const calls: Sql[] = [];
  for (let start = 0; start < pieces.length; start += maxArguments)
    calls.push(concat(pieces.slice(start, start + maxArguments)));
  return concat(calls);
}

function mergeLiterals(parts: JsonParts): JsonParts {
  const merged: (string | Sql)[] = [''];
  for (const part of parts) {
    const last = merged.at(-1);
    if (typeof part === 'string' && typeof last === 'string') merged[merged.length - 1] = last + part;
    else merged.push(part);
  }
  return merged.length > 1 ? merged.filter((part) => part !== '') : merged;
}

/** Only for texts of this program and names of a document, which are letters and digits. */
function quote(text: string): Sql {
  return raw(`'${text.replaceAll("'", "''")}'`);
}

/**
 * Values that the database does not write as they are answered, such as global ids and what is worked out by a function.
 * It writes what they are made of, as JSON between marks; what stands between marks is finished afterwards. JSON has no
 * such characters.
 */
const placeholderDelimiter = '\u0001';
const placeholderSeparator = '\u0002';

/** Makes the final text of a value of what the database wrote. `now` gives epoch milliseconds. */
export type PlaceholderFormatter = (written: string, now: () => number) => string;

/** The ways to finish values of one plan. */
export class Placeholders {
  readonly #formatters: PlaceholderFormatter[] = [];
  readonly #indexes = new Map<unknown, number>();

  /** Pieces of a value that is finished by `finish`; the same `key` means the same way. */
  add(key: unknown, written: JsonParts, finish: PlaceholderFormatter): JsonParts {
    let place = this.#indexes.get(key);
    if (place === undefined) {
      place = this.#formatters.push(finish) - 1;
      this.#indexes.set(key, place);
    }
    return [`${placeholderDelimiter}${place}${placeholderSeparator}`, ...written, placeholderDelimiter];
  }

  /** The same as an expression. */
  addSql(key: unknown, written: Sql, finish: PlaceholderFormatter): Sql {
    return joinParts(this.add(key, [written], finish));
  }

  /** Finishes what stands between marks. */
  finish(text: string, now: () => number): string {
    if (!text.includes(placeholderDelimiter)) return text;
    const pieces = text.split(placeholderDelimiter);
    for (let place = 1; place < pieces.length; place += 2) {
      const piece = pieces[place] ?? '';
      const end = piece.indexOf(placeholderSeparator);
      const way = this.#formatters[Number(piece.slice(0, end))];
      if (!way) throw new TypeError('a mark without a way to finish it');
      pieces[place] = way(piece.slice(end + 1), now);
    }
    return pieces.join('');
  }
}

/** What is found in the store is to be told by the resolvers: they make an error of it. */
export class ResolverFallback extends Error {}
