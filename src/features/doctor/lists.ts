/** Joins names with "and". Those after the first `max` are only counted. */
export function formatList(names: readonly string[], max: number): string {
  const more = names.length - max;
  return new Intl.ListFormat('en-GB').format(more > 0 ? [...names.slice(0, max), `${more} more`] : names);
}
