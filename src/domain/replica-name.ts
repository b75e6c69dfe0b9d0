/** Returns the name of the original that a replica with the default name was copied from. */
export function stripReplicaSuffix(name: string): string {
  return name.replace(/-replica(?:-.+)?$/, '');
}
