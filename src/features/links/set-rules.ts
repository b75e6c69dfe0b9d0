import { chooseLinks } from './choose-links.ts';
import type { Link } from './link.ts';
import { checkLinkRules } from './link-rules.ts';
import type { LinkTools } from './links-options.ts';
import { applyRules, keyOf, readLinks } from './read-links.ts';

/** Which link is meant. */
export interface LinkName {
  readonly from: string;
  readonly to: string;
}

/**
 * Stores the rules of a link: from the next pass on they stand over the clusters file's, as a whole. How its target is
 * entered stays there.
 * @throws InvalidPolicyError
 * @throws ReplicationError CLUSTER_NOT_FOUND
 */
export async function setRules(tools: LinkTools, name: LinkName, written: unknown): Promise<Link> {
  const changed = await tryRules(tools, name, written);
  const storedAt = new Date(tools.clock.now());
  const { from: fromId, to: toId } = name;
  const rules = JSON.stringify(checkLinkRules(written));
  await tools.store.prisma.linkState.upsert({
    where: keyOf(name),
    create: { fromId, toId, rules, storedAt },
    update: { rules, storedAt },
  });
  tools.logger.info({ from: fromId, to: toId, rules }, 'rules of a link stored');
  return { ...changed, storedAt };
}

/** The link as it would be. @throws as `setRules` does */
export async function tryRules(tools: LinkTools, name: LinkName, written: unknown): Promise<Link> {
  return applyRules(await findLink(tools, name), checkLinkRules(written));
}

/** Takes stored rules away: the clusters file's hold again. @throws ReplicationError CLUSTER_NOT_FOUND */
export async function resetRules(tools: LinkTools, name: LinkName): Promise<Link> {
  await findLink(tools, name);
  const { count } = await tools.store.prisma.linkState.updateMany({
    where: { fromId: name.from, toId: name.to, rules: { not: null } },
    data: { rules: null, storedAt: null },
  });
  if (count > 0) tools.logger.info({ ...name }, 'stored rules of a link taken away');
  return findLink(tools, name);
}

async function findLink(tools: LinkTools, name: LinkName): Promise<Link> {
  const [link] = chooseLinks(await readLinks(tools), name);
  if (link) return link;
  throw new TypeError(`no link was chosen from ${name.from} to ${name.to}`);
}
