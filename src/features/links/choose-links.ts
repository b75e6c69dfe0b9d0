import { describeUnknownCluster } from '../../lib/unknown-cluster.ts';
import { ReplicationError } from '../replication/replication-error.ts';
import type { Link } from './link.ts';

/** The ends of links; undefined for any. */
export interface LinkEnds {
  readonly from?: string;
  readonly to?: string;
}

/** The links between these ends. @throws ReplicationError CLUSTER_NOT_FOUND */
export function chooseLinks(links: readonly Link[], { from, to }: LinkEnds): Link[] {
  const chosen = links.filter(
    (link) => (from === undefined || link.from === from) && (to === undefined || link.to === to),
  );
  if (chosen.length > 0 || (from === undefined && to === undefined)) return chosen;
  const ids = [...new Set(links.flatMap((link) => [link.from, link.to]))];
  const unknown = [from, to].find((id) => id !== undefined && !ids.includes(id));
  const message =
    unknown === undefined
      ? `No link leads from ${from ?? 'any cluster'} to ${to ?? 'any cluster'}`
      : describeUnknownCluster(unknown, ids);
  const field = unknown === undefined || unknown === to ? 'toClusterId' : 'fromClusterId';
  throw new ReplicationError('CLUSTER_NOT_FOUND', message, { field: [field] });
}
