import { suggestAlternatives } from '../lib/suggestions.ts';

/** Formats an unknown-cluster error with suggestions. Pass only the clusters that the caller may see. */
export function describeUnknownCluster(clusterId: string, candidates: readonly string[]): string {
  return `Unknown cluster "${clusterId}"${suggestAlternatives(clusterId, candidates)}`;
}
