import type { LinkState } from '../../../prisma/generated/sqlite/client.ts';
import type { Link } from './link.ts';
import { linkRulesSchema, type LinkRules } from './link-rules.ts';
import type { LinkTools } from './links-options.ts';

type Reading = Pick<LinkTools, 'links' | 'store' | 'logger'>;

/** The links as they hold now: rules that were set through the API stand over the clusters file's, as a whole. */
export async function readLinks({ links, store, logger }: Reading): Promise<Link[]> {
  const states = await store.prisma.linkState.findMany({ where: { rules: { not: null } } });
  return links.map((link) => {
    const state = states.find(({ fromId, toId }) => fromId === link.from && toId === link.to);
    const rules = state && parseStored(state, logger);
    return rules ? { ...applyRules(link, rules), storedAt: state.storedAt ?? undefined } : link;
  });
}

/** The same way with other rules. Pure. */
export function applyRules({ from, to, token, fingerprint, entries }: Link, rules: LinkRules): Link {
  return { from, to, token, fingerprint, entries, ...rules };
}

function parseStored({ fromId, toId, rules }: LinkState, logger: Reading['logger']): LinkRules | undefined {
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
export function keyOf({ from: fromId, to: toId }: Pick<Link, 'from' | 'to'>): {
  fromId_toId: { fromId: string; toId: string };
} {
  return { fromId_toId: { fromId, toId } };
}
