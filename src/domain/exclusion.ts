/** Says what a removal with `excludeSources` does to the policy. */
export function describeExclusion(names: readonly string[]): string {
  if (names.length === 0) return 'Nothing is excluded, because these copies follow no original.';
  return `Excluded by name: ${names.join(', ')}. Rebuilds are not copied either. This saves a replication policy, which overrides the policy in the clusters file.`;
}
