/**
 * Matches a case-sensitive glob in which `*` is any sequence and `?` is one character. Patterns are
 * untrusted, so only the last `*` backtracks, which avoids exponential running time.
 */
export function matchesGlob(pattern: string, text: string): boolean {
  const patternChars = Array.from(pattern);
  const textChars = Array.from(text);
  let position = 0;
  let star: { after: number; matchedUntil: number } | undefined;
  for (let index = 0; index < textChars.length;) {
    if (patternChars[position] === '*') {
      position += 1;
      star = { after: position, matchedUntil: index };
    } else if (patternChars[position] === '?' || patternChars[position] === textChars[index]) {
      position += 1;
      index += 1;
    } else if (star !== undefined) {
      // Backtrack: let the last `*` consume one more character.
      star.matchedUntil += 1;
      index = star.matchedUntil;
      position = star.after;
    } else return false;
  }
  return patternChars.slice(position).every((character) => character === '*');
}

export function matchesAnyGlob(patterns: readonly string[], text: string): boolean {
  return patterns.some((pattern) => matchesGlob(pattern, text));
}
