/** Finds the actors of the audit log by the names that people know. */

/**
 * Returns whether a name means an actor, in any letter case. A user who signed in with single sign-on is recorded as
 * `ann.smith (subject)`, and either part is enough.
 */
export function isActorNamed(actor: string, name: string): boolean {
  const [whole, part] = [foldName(actor), foldName(name)];
  const isUser = whole.startsWith(`${part} (`) && whole.endsWith(')');
  return whole === part || isUser || whole.endsWith(` (${part})`);
}

export function actorContains(actor: string, text: string): boolean {
  return foldName(actor).includes(foldName(text));
}

/** Far above any actor. The time to normalize text can grow with the square of its length. */
const maxComparedLength = 1000;

/** The databases ignore the case of ASCII letters only, which is not enough for the names of people. */
function foldName(name: string): string {
  return name.slice(0, maxComparedLength).normalize().toLowerCase();
}
