import type { LinkState } from '../../../prisma/generated/sqlite/client.ts';
import { JobError } from '../../jobs/index.ts';
import { describeUnknownCluster } from '../../lib/suggestions.ts';
import type { LinkContext } from './context.ts';
import { linkRulesSchema, parseLinkRules, type Link, type LinkRules } from './link.ts';

type ReadContext = Pick<LinkContext, 'links' | 'store' | 'logger'>;

/** The links as they hold now: rules that were set through the API stand over the clusters file's, as a whole. */
export async function readLinks({ links, store, logger }: ReadContext): Promise<Link[]> {
  const states = await store.prisma.linkState.findMany({ where: { rules: { not: null } } });
  return links.map((link) => {
    const state = states.find(({ fromId, toId }) => fromId === link.from && toId === link.to);
    const rules = state && parseStored(state, logger);
    return rules ? { ...applyRules(link, rules), storedAt: state.storedAt ?? undefined } : link;
  });
}

/** The same way with other rules. Pure. */
function applyRules({ from, to, token, fingerprint, entries }: Link, rules: LinkRules): Link {
  return { from, to, token, fingerprint, entries, ...rules };
}

function parseStored(
  { fromId, toId, rules }: LinkState,
  logger: ReadContext['logger'],
): LinkRules | undefined {
  const parsed = linkRulesSchema.safeParse(JSON.parse(rules ?? '{}'));
  if (parsed.success) return parsed.data;
  const faults = parsed.error.issues;
  logger.warn(
    { from: fromId, to: toId, faults },
    'stored rules of a link are not valid; those of the clusters file hold',
  );
  return undefined;
}

/** A link's row. */
export function toLinkStateKey({ from: fromId, to: toId }: Pick<Link, 'from' | 'to'>): {
  fromId_toId: { fromId: string; toId: string };
} {
  return { fromId_toId: { fromId, toId } };
}

/** The ends of links; undefined for any. */
export interface LinkFilter {
  readonly from?: string;
  readonly to?: string;
}

/** The links between these ends. @throws ReplicationError CLUSTER_NOT_FOUND */
export function filterLinks(links: readonly Link[], { from, to }: LinkFilter): Link[] {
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
  throw new JobError('CLUSTER_NOT_FOUND', message, { field: [field] });
}

/** Which link is meant. */
export interface LinkKey {
  readonly from: string;
  readonly to: string;
}

/**
 * Stores the rules of a link: from the next pass on they stand over the clusters file's, as a whole. How its target is
 * entered stays there.
 * @throws InvalidPolicyError
 * @throws ReplicationError CLUSTER_NOT_FOUND
 */
export async function setRules(tools: LinkContext, name: LinkKey, written: unknown): Promise<Link> {
  const changed = await previewRules(tools, name, written);
  const storedAt = new Date(tools.clock.now());
  const { from: fromId, to: toId } = name;
  const rules = JSON.stringify(parseLinkRules(written));
  await tools.store.prisma.linkState.upsert({
    where: toLinkStateKey(name),
    create: { fromId, toId, rules, storedAt },
    update: { rules, storedAt },
  });
  tools.logger.info({ from: fromId, to: toId, rules }, 'rules of a link stored');
  return { ...changed, storedAt };
}

/** The link as it would be. @throws as `setRules` does */
export async function previewRules(tools: LinkContext, name: LinkKey, written: unknown): Promise<Link> {
  return applyRules(await findLink(tools, name), parseLinkRules(written));
}

/** Takes stored rules away: the clusters file's hold again. @throws ReplicationError CLUSTER_NOT_FOUND */
export async function resetRules(tools: LinkContext, name: LinkKey): Promise<Link> {
  await findLink(tools, name);
  const { count } = await tools.store.prisma.linkState.updateMany({
    where: { fromId: name.from, toId: name.to, rules: { not: null } },
    data: { rules: null, storedAt: null },
  });
  if (count > 0) tools.logger.info({ ...name }, 'stored rules of a link taken away');
  return findLink(tools, name);
}

async function findLink(tools: LinkContext, name: LinkKey): Promise<Link> {
  const [link] = filterLinks(await readLinks(tools), name);
  if (link) return link;
  throw new TypeError(`no link was chosen from ${name.from} to ${name.to}`);
}
