interface ButtonRole {
  /** Whether the button deletes or discards something. */
  readonly isDestructive: boolean;
  /** Whether the button is the expected next step. */
  readonly isPreferred: boolean;
}

/** Chooses a button's style. A destructive button is never the primary one, because people press that without reading. */
export function getButtonClass({ isDestructive, isPreferred }: ButtonRole): 'danger' | 'primary' | undefined {
  if (isDestructive) return 'danger';
  return isPreferred ? 'primary' : undefined;
}
