import { describeUnknownCluster } from '../../domain/unknown-cluster.ts';
import { JobError } from '../../jobs/index.ts';
import { HubError } from '../../lib/hub-error.ts';
import type { Database } from '../../store/database.ts';
import type { LinkContext } from './context.ts';
import { linkRulesSchema, type Link } from './link.ts';

/** Returns the links of the clusters file. A link is paused if the file or the database says so. */
export async function readLinks({ links, store }: Pick<LinkContext, 'links' | 'store'>): Promise<Link[]> {
  const paused = await store.prisma.linkState.findMany({ where: { pausedAt: { not: null } } });
  return links.map((link) =>
    paused.some(({ fromId, toId }) => fromId === link.from && toId === link.to)
      ? { ...link, paused: true }
      : link,
  );
}

/**
 * Saves the configured links that start in `clusterIds`, without their credentials. A family version is not
 * ready until it has reached the targets of these links. Writes nothing if the links are unchanged.
 */
export async function recordConfiguredLinks(
  { linkState }: Pick<Database, 'linkState'>,
  clusterIds: readonly string[],
  links: readonly (LinkKey & { readonly rules: unknown })[],
): Promise<void> {
  const obsolete = new Set(
    await linkState.findMany({ where: { fromId: { in: [...clusterIds] }, fileRules: { not: null } } }),
  );
  for (const link of links) {
    const fileRules = JSON.stringify(linkRulesSchema.parse(link.rules));
    const stored = [...obsolete].find(({ fromId, toId }) => fromId === link.from && toId === link.to);
    if (stored) obsolete.delete(stored);
    if (stored?.fileRules === fileRules) continue;
    const where = toLinkStateKey(link);
    await linkState.upsert({ where, create: { ...where.fromId_toId, fileRules }, update: { fileRules } });
  }
  for (const { fromId, toId } of obsolete)
    await linkState.updateMany({ where: { fromId, toId }, data: { fileRules: null } });
}

/** Returns the unique key of the database row that stores a link's state. */
export function toLinkStateKey({ from: fromId, to: toId }: Pick<Link, 'from' | 'to'>) {
  return { fromId_toId: { fromId, toId } };
}

/** Source and target cluster IDs. An omitted ID matches any cluster. */
export type LinkFilter = Partial<LinkKey>;

/**
 * Filters links by source and target cluster.
 *
 * @throws {JobError} `CLUSTER_NOT_FOUND` if a filter is set and no link matches.
 */
export function filterLinks(links: readonly Link[], { from, to }: LinkFilter): Link[] {
  const chosen = links.filter(
    (link) => (from === undefined || link.from === from) && (to === undefined || link.to === to),
  );
  if (chosen.length > 0 || (from === undefined && to === undefined)) return chosen;
  const ids = [...new Set(links.flatMap((link) => [link.from, link.to]))];
  const unknown = [from, to].find((id) => id !== undefined && !ids.includes(id));
  const message =
    unknown === undefined
      ? `No link is configured from ${from ?? 'any cluster'} to ${to ?? 'any cluster'}`
      : describeUnknownCluster(unknown, ids);
  const field = unknown === undefined || unknown === to ? 'toClusterId' : 'fromClusterId';
  throw new JobError('CLUSTER_NOT_FOUND', message, { field: [field] });
}

/** Identifies a link by its source and target cluster IDs. */
export interface LinkKey {
  readonly from: string;
  readonly to: string;
}

/**
 * Pauses or resumes a link from the next run onwards.
 *
 * @throws {HubError} `CLUSTER_NOT_FOUND`, or `INVALID_INPUT` to resume a link that the clusters file pauses.
 */
export async function setPaused(context: LinkContext, key: LinkKey, paused: boolean): Promise<Link> {
  const link = findLink(context.links, key);
  if (link.paused && !paused) {
    const message = `Cannot resume the link from ${key.from} to ${key.to}: it is paused in the clusters file. Remove "paused: true" from the link there.`;
    throw new HubError('INVALID_INPUT', message);
  }
  const where = toLinkStateKey(key);
  const state = { pausedAt: paused ? new Date(context.clock.now()) : null };
  await context.store.prisma.linkState.upsert({
    where,
    create: { ...where.fromId_toId, ...state },
    update: state,
  });
  context.logger.info({ ...key }, paused ? 'Paused the link' : 'Resumed the link');
  return { ...link, paused };
}

function findLink(links: readonly Link[], key: LinkKey): Link {
  const [link] = filterLinks(links, key);
  if (link) return link;
  throw new TypeError(`filterLinks returned no link from ${key.from} to ${key.to}`);
}
