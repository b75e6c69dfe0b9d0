/** Applies the rule for rolling upgrades to a class's plan, in which each guest has its own source. */
import type { Reason } from '../../../domain/reason.ts';
import { findVersionBlocker } from '../../../guests/index.ts';
import { ClassError } from '../errors.ts';
import type { ClassFacts } from './facts.ts';
import type { PlannedGuest } from './types.ts';

/** Returns why Proxmox would refuse to send a clone from one node to another, if it would. */
export function findRefusal({ cluster: facts }: ClassFacts, from: string, to: string): Reason | undefined {
  return findVersionBlocker({ node: from, facts }, { node: to, facts });
}

/** Lists the nodes that are too old to receive their planned guests, each with the reason. */
export function listOldNodes(facts: ClassFacts, create: readonly PlannedGuest[]): Map<string, Reason> {
  const planned = new Map(create.map((guest) => [guest.key, guest]));
  const entries = create.flatMap(({ node, baseKey = '', copy, source }) => {
    const origin = planned.get(baseKey) ?? copy ?? source;
    const reason = origin && findRefusal(facts, origin.node, node);
    return reason ? [[node, reason] as const] : [];
  });
  return new Map(entries);
}

/** Throws `COPY_NOT_POSSIBLE` if a node is too old to receive its planned guests. */
export function assertNoOldNodes(facts: ClassFacts, create: readonly PlannedGuest[]): void {
  const messages = [...listOldNodes(facts, create).values()].map(({ message }) => `${message}.`);
  if (messages.length > 0) throw new ClassError('COPY_NOT_POSSIBLE', messages.join(' '));
}
