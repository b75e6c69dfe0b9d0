/**
 * Returns the version to roll a channel back to: the most recent usable version in its history. Moves that
 * were already undone are skipped, so repeated rollbacks go further back.
 */
export function findPreviousVersion(
  moves: readonly { readonly toVersion: string | null }[],
  isUsable: (version: string) => boolean,
): string | undefined {
  const history: string[] = [];
  for (const { toVersion } of moves) {
    if (toVersion === null) continue;
    const before = history.indexOf(toVersion);
    if (before < 0) history.push(toVersion);
    else history.length = before + 1;
  }
  return history.slice(0, -1).findLast(isUsable);
}
