/** Finds the closest candidate within `maxDistance` edits, ignoring case. */
export function findSimilar(
  input: string,
  candidates: Iterable<string>,
  maxDistance = Math.floor(input.length / 3),
): string | undefined {
  const limit = Math.max(1, maxDistance);
  let best: { word: string; distance: number } | undefined;
  for (const word of candidates) {
    // The distance is at least the difference in length. Comparing a very long input would block the server for seconds.
    if (Math.abs(input.length - word.length) > limit) continue;
    const distance = editDistance(input.toLowerCase(), word.toLowerCase());
    if (distance <= limit && distance < (best?.distance ?? Infinity)) best = { word, distance };
  }
  return best?.word;
}

/** Returns a message suffix such as `; did you mean "host"?`, or an empty string. */
export function didYouMean(input: string, candidates: Iterable<string>): string {
  const similar = findSimilar(input, candidates);
  return similar === undefined ? '' : `; did you mean "${similar}"?`;
}

/** Counts the insertions, deletions, substitutions and adjacent transpositions between two strings. */
function editDistance(a: string, b: string): number {
  let before: number[] = [];
  let last = Array.from({ length: b.length + 1 }, (_, index) => index);
  for (let row = 1; row <= a.length; row += 1) {
    const current = [row];
    for (let column = 1; column <= b.length; column += 1) {
      const replaced = at(last, column - 1) + (a[row - 1] === b[column - 1] ? 0 : 1);
      const isSwap = row > 1 && a[row - 1] === b[column - 2] && a[row - 2] === b[column - 1];
      const swapped = isSwap ? at(before, column - 2) + 1 : Infinity;
      current[column] = Math.min(replaced, swapped, at(last, column) + 1, at(current, column - 1) + 1);
    }
    before = last;
    last = current;
  }
  return at(last, b.length);
}

function at(row: readonly number[], index: number): number {
  return row[index] ?? Infinity;
}

/** Returns a message suffix that suggests the closest candidate or lists all candidates. */
export function suggestAlternatives(input: string, candidates: readonly string[]): string {
  return (
    didYouMean(input, candidates) || (candidates.length > 0 ? `; available: ${candidates.join(', ')}` : '')
  );
}
