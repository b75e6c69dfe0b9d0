/** Reports for each alias and node whether the alias already names its channel's version, and why not otherwise. */

import type { ClusterEvaluation } from '../evaluate.ts';
import { expandAlias, type AliasPlacement } from './alias.ts';

export interface AliasStatus extends Pick<AliasPlacement, 'family' | 'channel' | 'name' | 'node' | 'holder'> {
  readonly clusterId: string;
  readonly status: 'CURRENT' | 'RENAMING' | 'PENDING' | 'BLOCKED' | 'OFFLINE';
  /** Why the alias is not current. */
  readonly reason: string | undefined;
}

/**
 * Lists the status of each alias on the nodes of a cluster. An alias that is withheld, because a user's template
 * had the name first, is BLOCKED on every node.
 */
export function listAliasStatuses({ id, nodes, aliases, aliasPlacements }: ClusterEvaluation): AliasStatus[] {
  const online = new Set(nodes.flatMap(({ name, state }) => (state === 'ONLINE' ? name : [])));
  const withheld = aliases.flatMap(({ family, channel, pattern, conflictingGuests, isWithheld }) => {
    if (!isWithheld) return [];
    const guests = conflictingGuests.map(({ vmid, node }) => `${vmid} on ${node}`).join(', ');
    const reason = `Guest ${guests} had the name first. Rename it, or give the channel another alias`;
    const state = { family: family.name, channel, holder: undefined, status: 'BLOCKED', reason } as const;
    return nodes.map(({ name: node }) => ({
      ...state,
      clusterId: id,
      node,
      name: expandAlias(pattern, node),
    }));
  });
  const placed = aliasPlacements.map((placement): AliasStatus => {
    const { isCurrent, hasSuccessor, blocker, node } = placement;
    const located = { ...placement, clusterId: id };
    if (isCurrent) return { ...located, status: 'CURRENT', reason: undefined };
    if (!online.has(node)) return { ...located, status: 'OFFLINE', reason: 'The node is not online' };
    const status = hasSuccessor ? 'RENAMING' : blocker ? 'BLOCKED' : 'PENDING';
    return { ...located, status, reason: explainAliasDelay(placement) };
  });
  return [...placed, ...withheld];
}

/** Says why an alias does not serve its channel's version on a node, without a final period. */
export function explainAliasDelay({ hasSuccessor, blocker }: AliasPlacement): string {
  const waiting = hasSuccessor ? 'The new template is about to be renamed' : 'The copy is pending';
  return blocker?.message.replace(/\.$/, '') ?? waiting;
}
