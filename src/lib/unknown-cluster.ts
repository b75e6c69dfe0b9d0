import { suggest } from './did-you-mean.ts';

/** Says of a cluster that it is not there, and which was probably meant. `known` are those that there are for the reader. */
export function describeUnknownCluster(clusterId: string, known: readonly string[]): string {
  return `There is no cluster "${clusterId}"${tellKnown(clusterId, known)}`;
}

/** `; did you mean "lab"?`, or `; there are lab, west`, or nothing where nothing is known. */
export function tellKnown(written: string, known: readonly string[]): string {
  return suggest(written, known) || (known.length > 0 ? `; there are ${known.join(', ')}` : '');
}
