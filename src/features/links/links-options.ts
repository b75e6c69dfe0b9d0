import { createTemplateCache, type TemplateCache } from '../../inventory/observe/template-cache.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import type { ReplicationLogger } from '../replication/replication-logger.ts';
import type { Retention } from '../replication/retention.ts';
import type { Store } from '../../store/store.ts';
import type { Clock, Random } from '../../lib/clock.ts';
import type { Entry, Link } from './link.ts';

export interface LinksOptions {
  readonly links: readonly Link[];
  /** With the accounts of the clusters' own entries, by cluster id. */
  readonly clients: ReadonlyMap<string, ProxmoxClient>;
  /** Opens a client of the target as the link's token; whoever asked closes it. */
  connect(link: Link, entry: Entry): ProxmoxClient;
  readonly retention?: Pick<Retention, 'loadFamilyLookup'>;
  readonly store: Store;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: ReplicationLogger;
}

/** What the parts of links work with. */
export interface LinkTools extends LinksOptions {
  /** What was read of each cluster's templates; theirs alone, as several look at once. */
  readonly caches: ReadonlyMap<string, TemplateCache>;
}

export function equip(options: LinksOptions): LinkTools {
  const ids = [...options.clients.keys()];
  return { ...options, caches: new Map(ids.map((id) => [id, createTemplateCache()])) };
}
