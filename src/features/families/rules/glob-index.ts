import { matchesGlob } from '../../replication/policy/glob.ts';

/** Finds what patterns stand for that a text fits, without trying all of them. */
export type GlobIndex<Value> = (text: string) => readonly Value[];

/** Orders patterns by what stands before their first `*` or `?`: only those are tried that begin as the text does. */
export function createGlobIndex<Value>(
  patterns: readonly { readonly pattern: string; readonly value: Value }[],
): GlobIndex<Value> {
  const byStart = Map.groupBy(patterns, ({ pattern }) => /^[^*?]*/.exec(pattern)?.[0] ?? '');
  const lengths = [...new Set([...byStart.keys()].map(({ length }) => length))];
  return (text) =>
    lengths
      .flatMap((length) => (length > text.length ? [] : (byStart.get(text.slice(0, length)) ?? [])))
      .filter(({ pattern }) => matchesGlob(pattern, text))
      .map(({ value }) => value);
}
