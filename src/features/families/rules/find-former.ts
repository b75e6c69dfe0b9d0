/** A move of a channel as far as the way back needs to know it. */
export interface PastMove {
  readonly toVersion: string | null;
}

/**
 * The version that a channel goes back to: what it pointed to before it came to where it is, further back where that may
 * not be used. A version that it went back to does not count as a step forward, so that the next one goes further.
 */
export function findFormer(
  moves: readonly PastMove[],
  isUsable: (version: string) => boolean,
): string | undefined {
  const way: string[] = [];
  for (const { toVersion } of moves) {
    if (toVersion === null) continue;
    const before = way.indexOf(toVersion);
    if (before < 0) way.push(toVersion);
    else way.length = before + 1;
  }
  return way.slice(0, -1).findLast(isUsable);
}
