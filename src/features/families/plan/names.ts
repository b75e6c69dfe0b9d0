/** Decides the names of templates in Proxmox, so that tools which select by name agree with the lookups. */
import type { Template } from '../../../../prisma/generated/sqlite/client.ts';
import { findCloneRefusal } from '../../../inventory/cloneable.ts';
import { formatReplicaName } from '../../replication/index.ts';
import { expandAlias } from '../spec.ts';

export interface NamedGuest extends Pick<
  Template,
  'vmid' | 'name' | 'assignedName' | 'isReplica' | 'state' | 'integrity' | 'versionId'
> {
  readonly node: string;
  /** Who created the template. Users' originals and class templates are `other`. */
  readonly creator: 'hub' | 'legacy' | 'other';
  /** The name that the policy gives a replica. */
  readonly policyName?: string;
  readonly isRevoked: boolean;
  /** The aliases of the channels that point to the template's version. */
  readonly aliases: readonly string[];
  /** Whether the database has a record of an earlier reconciliation. */
  readonly isRecorded: boolean;
}

export interface DesiredName {
  readonly regular: string;
  /** The name that replaces the regular one in Proxmox, if any. */
  readonly assigned: string | null;
  /** `kept` means that the template keeps its current name for now. */
  readonly role: 'regular' | 'alias' | 'withdrawn' | 'kept';
}

/**
 * Computes the names of a cluster's templates by VMID. A template keeps its name until its successor on the node
 * has that name or, if there is none yet, until the replication run ends. Unsafe templates lose it at once.
 */
export function computeNames(
  guests: readonly NamedGuest[],
  isReplicating: boolean,
): Map<number, DesiredName> {
  const nodes = [...Map.groupBy(guests, ({ node }) => node).values()];
  const known = [...new Set(guests.flatMap(({ aliases }) => aliases))];
  return new Map(nodes.flatMap((onNode) => computeNodeNames(onNode, known, isReplicating)));
}

/** @param known - The aliases whose channels point to a version in the cluster. */
function computeNodeNames(
  guests: readonly NamedGuest[],
  known: readonly string[],
  isReplicating: boolean,
): [number, DesiredName][] {
  const taken = new Set<string>();
  // Current holders keep their aliases. Otherwise, this is the lookup's order of preference.
  const rank = (guest: NamedGuest) => (holdsAlias(guest) ? 0 : 1 + Number(guest.isReplica));
  const plans = guests
    .toSorted((a, b) => rank(a) - rank(b) || a.vmid - b.vmid)
    .map((guest) => {
      const reason = findWithdrawalReason(guest, guests);
      const wanted = chooseName(guest, reason, taken);
      if (wanted.role === 'alias') taken.add(toShown(wanted));
      return { guest, reason, wanted, current: guest.assignedName ?? guest.name };
    });
  return plans.map(({ guest, reason, wanted, current }) => {
    const isUrgent = reason !== undefined && reason !== 'outdated';
    const wasWithdrawn = guest.assignedName?.endsWith(`-${guest.vmid}`);
    if (isUrgent || wasWithdrawn || wanted.role === 'alias' || current === toShown(wanted))
      return [guest.vmid, wanted];
    const successor = plans.find((other) => toShown(other.wanted) === current);
    // After the loss of the database, an alias stays where it is until its channel is known again.
    const isLastHolder = plans.findLast((other) => other.current === current)?.guest === guest;
    const isKnown = guest.isRecorded || known.some((alias) => expandAlias(alias, guest.node) === current);
    const isUnknownAlias = !reason && guest.assignedName !== null && !isKnown && isLastHolder;
    // The channel's version is on the node, but needs another replica to carry this alias.
    const isAwaited = plans.some((other) => !other.reason && listAliases(other.guest).includes(current));
    const isKept = successor ? successor.current !== current : isReplicating || isUnknownAlias || isAwaited;
    return [
      guest.vmid,
      isKept ? { regular: guest.name, assigned: guest.assignedName, role: 'kept' } : wanted,
    ];
  });
}

function listAliases({ creator, aliases, node }: NamedGuest): string[] {
  return creator === 'other' ? [] : aliases.map((alias) => expandAlias(alias, node));
}

function holdsAlias(guest: NamedGuest): boolean {
  return listAliases(guest).includes(guest.assignedName ?? guest.name);
}

function chooseName(guest: NamedGuest, reason: string | undefined, taken: ReadonlySet<string>): DesiredName {
  const { vmid, node, name, creator } = guest;
  if (reason) {
    const assigned = formatReplicaName(`<name>-${reason}-<vmid>`, { name, node, vmid });
    return { regular: name, assigned, role: 'withdrawn' };
  }
  const regular = (creator === 'hub' ? guest.policyName : undefined) ?? name;
  const free = listAliases(guest).filter((candidate) => !taken.has(candidate));
  const alias = free.find((candidate) => candidate === guest.assignedName) ?? free[0];
  if (alias === undefined) return { regular, assigned: null, role: 'regular' };
  return { regular, assigned: alias === regular ? null : alias, role: 'alias' };
}

/** Returns the word that tells why a copy must not be cloned, if it must not. */
function findWithdrawalReason(guest: NamedGuest, onNode: readonly NamedGuest[]): string | undefined {
  const { creator, state, name } = guest;
  if (creator === 'other') return undefined;
  const isCarrier = guest.isReplica && guest.versionId !== null;
  const refusal = findCloneRefusal({ ...guest, isCarrier });
  // Scripts may depend on a legacy replica's name, so it changes only to give up an alias.
  const keepsName = creator === 'legacy' && guest.assignedName === null && guest.aliases.length === 0;
  if (keepsName && refusal !== 'REVOKED') return undefined;
  if (refusal === 'DISK_MISSING') return 'damaged';
  if (refusal) return refusal === 'DRIFTED' ? 'outdated' : refusal.toLowerCase();
  if (isCarrier && guest.aliases.length > 0) return undefined;
  // Without an alias a carrier keeps its name, like an outdated link copy, until a replacement needs that name.
  // A namesake outside the channel's version replaces nothing, because the lookup still returns this copy.
  const isReplaced = onNode.some(
    (other) =>
      other.name === name &&
      other.state === 'PRESENT' &&
      guest.aliases.every((alias) => other.aliases.includes(alias)),
  );
  return state === 'OUTDATED' && isReplaced ? 'outdated' : undefined;
}

/** Returns the name that Proxmox should show. */
export function toShown({ regular, assigned }: DesiredName): string {
  return assigned ?? regular;
}
