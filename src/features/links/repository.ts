import type { LinkState } from '../../../prisma/generated/sqlite/client.ts';
import { JobError } from '../../jobs/index.ts';
import { describeUnknownCluster } from '../../lib/suggestions.ts';
import type { Database } from '../../store/database.ts';
import { parseRules } from '../replication/index.ts';
import type { LinkContext } from './context.ts';
import { linkRulesSchema, type Link, type LinkRules } from './link.ts';

type ReadContext = Pick<LinkContext, 'links' | 'store' | 'logger'>;

/**
 * Returns the links with their effective rules. Rules set through the API replace those from the clusters
 * file, except that a pause in either place applies.
 */
export async function readLinks({ links, store, logger }: ReadContext): Promise<Link[]> {
  const states = await store.prisma.linkState.findMany({ where: { rules: { not: null } } });
  return links.map((link) => {
    const state = states.find(({ fromId, toId }) => fromId === link.from && toId === link.to);
    const rules = state && parseStored(state, logger);
    return rules ? { ...applyRules(link, rules), storedAt: state.storedAt ?? undefined } : link;
  });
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
    const fileRules = JSON.stringify(parseRules(linkRulesSchema, link.rules));
    const stored = [...obsolete].find(({ fromId, toId }) => fromId === link.from && toId === link.to);
    if (stored) obsolete.delete(stored);
    if (stored?.fileRules === fileRules) continue;
    const where = toLinkStateKey(link);
    await linkState.upsert({ where, create: { ...where.fromId_toId, fileRules }, update: { fileRules } });
  }
  for (const { fromId, toId } of obsolete)
    await linkState.updateMany({ where: { fromId, toId }, data: { fileRules: null } });
}

/** Replaces the rules of a configured link, keeping its connection settings and paused state. */
function applyRules({ from, to, token, fingerprint, endpoints, paused }: Link, rules: LinkRules): Link {
  return { from, to, token, fingerprint, endpoints, ...rules, paused: paused || rules.paused };
}

function parseStored(
  { fromId, toId, rules }: LinkState,
  logger: ReadContext['logger'],
): LinkRules | undefined {
  const parsed = linkRulesSchema.safeParse(JSON.parse(rules ?? '{}'));
  if (parsed.success) return parsed.data;
  const issues = parsed.error.issues;
  logger.warn(
    { from: fromId, to: toId, issues },
    'The stored link rules are invalid; using the rules from the clusters file',
  );
  return undefined;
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
 * Stores link rules that override the clusters file from the next run onwards. Connection settings are
 * unaffected.
 *
 * @throws {InvalidPolicyError} If the rules are invalid.
 * @throws {JobError} `CLUSTER_NOT_FOUND`
 */
export async function setRules(context: LinkContext, key: LinkKey, input: unknown): Promise<Link> {
  const changed = await previewRules(context, key, input);
  const storedAt = new Date(context.clock.now());
  const { from: fromId, to: toId } = key;
  const rules = JSON.stringify(parseRules(linkRulesSchema, input));
  await context.store.prisma.linkState.upsert({
    where: toLinkStateKey(key),
    create: { fromId, toId, rules, storedAt },
    update: { rules, storedAt },
  });
  context.logger.info({ from: fromId, to: toId, rules }, 'Saved link rules');
  return { ...changed, storedAt };
}

/** Returns the link with the rules applied, without storing them. Throws the same errors as `setRules`. */
export async function previewRules(context: LinkContext, key: LinkKey, input: unknown): Promise<Link> {
  return applyRules(findLink(context.links, key), parseRules(linkRulesSchema, input));
}

/**
 * Deletes the stored rules, so that those from the clusters file apply again.
 *
 * @throws {JobError} `CLUSTER_NOT_FOUND`
 */
export async function resetRules(context: LinkContext, key: LinkKey): Promise<Link> {
  const configured = findLink(context.links, key);
  const { count } = await context.store.prisma.linkState.updateMany({
    where: { fromId: key.from, toId: key.to, rules: { not: null } },
    data: { rules: null, storedAt: null },
  });
  if (count > 0) context.logger.info({ ...key }, 'Reset the link rules to the values in the clusters file');
  return configured;
}

function findLink(links: readonly Link[], key: LinkKey): Link {
  const [link] = filterLinks(links, key);
  if (link) return link;
  throw new TypeError(`filterLinks returned no link from ${key.from} to ${key.to}`);
}
