import { createHash } from 'node:crypto';
import { compareTexts } from '../../../lib/compare-texts.ts';

/** A server, and the clusters that it could work on. */
export interface Candidate {
  readonly owner: string;
  readonly clusterIds: readonly string[];
}

/**
 * Shares clusters out over servers. Where all are configured for all of them, each gets as many as any other, or one less.
 * Every server comes to the same answer by itself, and where one comes or goes most clusters stay where they are. Pure.
 *
 * @returns which server works on a cluster, by the cluster's id.
 */
export function shareClusters(servers: readonly Candidate[]): Map<string, string> {
  const ids = [...new Set(servers.flatMap(({ clusterIds }) => clusterIds))].toSorted(compareTexts);
  const shares = new Map(servers.map(({ owner }) => [owner, 0]));
  const least = Math.floor(ids.length / servers.length);
  let larger = ids.length % servers.length;
  const shared = new Map<string, string>();
  for (const id of ids) {
    const able = servers.filter(({ clusterIds }) => clusterIds.includes(id)).map(({ owner }) => owner);
    const shareOf = (owner: string) => shares.get(owner) ?? 0;
    const open = able.filter((owner) => shareOf(owner) < least + (larger > 0 ? 1 : 0));
    const smallest = Math.min(...able.map(shareOf));
    const chosen = pickByHash(
      open.length > 0 ? open : able.filter((owner) => shareOf(owner) === smallest),
      id,
    );
    if (chosen === undefined) continue;
    if (shareOf(chosen) === least) larger -= 1;
    shares.set(chosen, shareOf(chosen) + 1);
    shared.set(id, chosen);
  }
  return shared;
}

/**
 * The same one of the same servers for a cluster, whoever asks; another one for another cluster. The machine counts first: a
 * server that is started again gets what it had.
 */
function pickByHash(owners: readonly string[], clusterId: string): string | undefined {
  const hash = (name: string) => createHash('sha256').update(`${name} ${clusterId}`).digest('hex');
  const weigh = (owner: string) => hash(owner.replace(/\/.*/, '')) + hash(owner);
  return owners.toSorted((a, b) => compareTexts(weigh(a), weigh(b)))[0];
}
