/** How the command line and the dashboard present the effects of saving a policy or family. */

export const noEffects = 'No template would be deleted, renamed or retagged, and no channel would move.';

/** Returns whether an effect destroys something, and is therefore shown as a warning. */
export function isHarmful({ kind }: { readonly kind: string }): boolean {
  return kind === 'DELETION' || kind === 'LOST_CHANNEL';
}
