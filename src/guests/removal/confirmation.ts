/** Maximum number of guests that one request may remove without confirmation. */
export const maxUnconfirmedRemovals = 5;

export interface RemovalConfirmation {
  /** Number of guests to remove. */
  count: number;
  /** The name that `confirm` must match. */
  name: string;
  confirm: string | undefined;
}

/** Returns an error message if `confirm` does not match `name`, or if a required confirmation is missing. */
export function findConfirmationError({ count, name, confirm }: RemovalConfirmation): string | undefined {
  if (confirm === name || (confirm === undefined && count <= maxUnconfirmedRemovals)) return undefined;
  if (confirm === undefined)
    return `This would remove ${count} guests. Review a dry run, then repeat the request with confirm: "${name}".`;
  return `Nothing was removed: confirm is "${confirm}" but must be "${name}".`;
}
