import { join, raw, sql, type Sql } from '../../../store/sql/sql.ts';

/** JSON text as a sequence of literal strings and non-NULL SQL expressions. */
export type JsonParts = readonly (string | Sql)[];

/** Maximum arguments per `concat` call. PostgreSQL allows 100. */
const maxArguments = 90;

/** Concatenates literal strings and SQL expressions into one SQL expression. */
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

/** Quotes a SQL literal. Use only for constants and GraphQL names, never for arbitrary input. */
function quote(text: string): Sql {
  return raw(`'${text.replaceAll("'", "''")}'`);
}

/**
 * Marks the start and end of a placeholder in a SQL result. A placeholder holds a raw value, such as a row
 * ID, that JavaScript must format after the query. The control character cannot occur unescaped in JSON.
 */
const placeholderDelimiter = '\u0001';
const placeholderSeparator = '\u0002';

/** Converts the raw content of a placeholder into its final text. `now` returns epoch milliseconds. */
export type PlaceholderFormatter = (content: string, now: () => number) => string;

/** Stores the functions that format raw values (placeholders) in the SQL result of a compiled query. */
export class Placeholders {
  readonly #formatters: PlaceholderFormatter[] = [];
  readonly #indexes = new Map<unknown, number>();

  /** Wraps parts in a placeholder that `finish` will format. Calls with the same `key` share a formatter. */
  add(key: unknown, content: JsonParts, finish: PlaceholderFormatter): JsonParts {
    let index = this.#indexes.get(key);
    if (index === undefined) {
      index = this.#formatters.push(finish) - 1;
      this.#indexes.set(key, index);
    }
    return [`${placeholderDelimiter}${index}${placeholderSeparator}`, ...content, placeholderDelimiter];
  }

  /** Wraps a SQL expression in a placeholder and returns the result as a single SQL expression. */
  addSql(key: unknown, content: Sql, finish: PlaceholderFormatter): Sql {
    return joinParts(this.add(key, [content], finish));
  }

  /** Replaces every placeholder in the text with its formatted value. */
  finish(text: string, now: () => number): string {
    if (!text.includes(placeholderDelimiter)) return text;
    const pieces = text.split(placeholderDelimiter);
    for (let index = 1; index < pieces.length; index += 2) {
      const piece = pieces[index] ?? '';
      const end = piece.indexOf(placeholderSeparator);
      const format = this.#formatters[Number(piece.slice(0, end))];
      if (!format) throw new TypeError('No formatter is registered for a placeholder in the SQL result');
      pieces[index] = format(piece.slice(end + 1), now);
    }
    return pieces.join('');
  }
}

/**
 * Signals that the SQL planner cannot complete a query and that the resolvers must execute it instead,
 * usually to produce the correct GraphQL error.
 */
export class ResolverFallback extends Error {}
