/** How the command line and the dashboard present the effects of saving a policy or family. */

export const noEffects = 'Saving deletes, renames and retags no template, and changes no channel.';

/** Returns whether an effect destroys something, and is therefore shown as a warning. */
export function isHarmful({ kind }: { readonly kind: string }): boolean {
  return kind === 'DELETION' || kind === 'LOST_CHANNEL';
}
