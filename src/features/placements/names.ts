import type { Template } from '../../../prisma/generated/sqlite/client.ts';
/** Decides the names of templates in Proxmox, so that tools which select by name agree with the lookups. */
import { getProxmoxName } from '../../inventory/assigned-name.ts';
import { findCloneRefusal } from '../../inventory/cloneable.ts';
import { expandAlias } from './aliases.ts';
import { formatReplicaName, type NameParts } from './policy/replica-name.ts';

export interface NamedGuest extends Pick<
  Template,
  'vmid' | 'name' | 'assignedName' | 'isReplica' | 'state' | 'integrity' | 'versionId' | 'onSharedStorage'
> {
  readonly node: string;
  /** Who created the template. Users' originals and class templates are `other`. */
  readonly creator: 'hub' | 'legacy' | 'other';
  /** The name that the policy gives a replica. */
  readonly policyName?: string;
  readonly isRevoked: boolean;
  /** The aliases of the channels that point to the template's version. */
  readonly aliases: readonly string[];
  /** Whether this database has set the template's name or tags. */
  readonly isRecorded: boolean;
}

export interface DesiredName {
  readonly regular: string;
  /** The name that replaces the regular one in Proxmox, if any. */
  readonly assigned: string | null;
  /** `kept` means that the template keeps its current name for now. */
  readonly role: 'regular' | 'alias' | 'withdrawn' | 'kept';
}

export interface NameContext {
  /** The names of the cluster's aliases on all nodes. */
  readonly reserved: ReadonlySet<string>;
  /** Those of them whose channel nobody has removed. */
  readonly followed: ReadonlySet<string>;
  /** Returns whether a node needs no holder of its own for a name, because it clones from shared storage. */
  readonly isShared: (name: string, node: string) => boolean;
  readonly isReplicating: boolean;
}

/** Returns who created a template. `built` holds the build IDs of the cloud images that Template Hub built. */
export function findCreator(
  row: Pick<
    Template,
    | 'isReplica'
    | 'isClassTemplate'
    | 'classId'
    | 'sourceClusterId'
    | 'sourceGeneration'
    | 'buildId'
    | 'integrity'
    | 'integrityCode'
  >,
  built: ReadonlySet<string>,
): NamedGuest['creator'] {
  if (row.integrityCode === 'RESTORED') return 'hub';
  if (row.isClassTemplate || row.classId !== null || row.integrity === 'UNVERIFIED') return 'other';
  if (row.isReplica) return row.sourceGeneration === null ? 'legacy' : 'hub';
  return row.sourceClusterId !== null || built.has(row.buildId ?? '') ? 'hub' : 'other';
}

/** Expands a pattern for a copy's name. Adds a suffix if the result is an alias, which only a channel's version gets. */
export function avoidAliases(
  pattern: string,
  parts: NameParts,
  reserved: ReadonlySet<string> | undefined,
): string {
  const name = formatReplicaName(pattern, parts);
  return reserved?.has(name) ? formatReplicaName('<name>-copy-<vmid>', { ...parts, name }) : name;
}

/** Returns whether an assigned name is an alias. All others end with the template's VMID. */
export function isAliasName(assigned: string, vmid: number): boolean {
  return !assigned.endsWith(`-${vmid}`);
}

/** Lists the names that tools clone and that nodes lose with some replicas: aliases, and their originals' names. */
export function listLostNames(
  templates: readonly Pick<Template, 'vmid' | 'node' | 'name' | 'assignedName' | 'sourceVmid'>[],
  removed: ReadonlySet<number>,
): { name: string; nodes: string[] }[] {
  const names = new Map(templates.map((row) => [row.vmid, getProxmoxName(row)]));
  const kept = new Set(
    templates.flatMap(({ vmid, node }) => (removed.has(vmid) ? [] : `${node} ${names.get(vmid)}`)),
  );
  const lost = templates
    .filter(({ vmid, node }) => !kept.has(`${node} ${names.get(vmid)}`))
    .filter(({ vmid, name, assignedName, sourceVmid }) =>
      assignedName === null ? name === names.get(sourceVmid ?? 0) : isAliasName(assignedName, vmid),
    );
  return [...Map.groupBy(lost, getProxmoxName)].map(([name, rows]) => ({
    name,
    nodes: [...new Set(rows.flatMap(({ node }) => node ?? []))].sort(),
  }));
}

interface NamePlan {
  readonly guest: NamedGuest;
  /** The word that tells why the template must not be cloned. */
  readonly reason: string | undefined;
  readonly wanted: DesiredName;
  readonly current: string;
}

/** Computes the names of a cluster's templates by VMID. */
export function computeNames(guests: readonly NamedGuest[], context: NameContext): Map<number, DesiredName> {
  const nodes = [...Map.groupBy(guests, ({ node }) => node).values()].map((onNode) =>
    planNames(onNode, context),
  );
  const held = new Set(
    nodes
      .flat()
      .flatMap(({ guest, wanted, current }) =>
        guest.onSharedStorage && wanted.role === 'alias' && toShown(wanted) === current ? current : [],
      ),
  );
  return new Map(
    nodes.flatMap((plans) =>
      plans.map((plan): [number, DesiredName] => {
        const { vmid, name, assignedName } = plan.guest;
        const isKept = mustWait(plan, plans, { ...context, held });
        return [vmid, isKept ? { regular: name, assigned: assignedName, role: 'kept' } : plan.wanted];
      }),
    ),
  );
}

/** Chooses the names that the templates on a node should have in the end. */
function planNames(guests: readonly NamedGuest[], { reserved }: NameContext): NamePlan[] {
  const taken = new Set<string>();
  // Current holders keep their aliases. Otherwise, this is the lookup's order of preference.
  const rank = (guest: NamedGuest) => (holdsAlias(guest) ? 0 : 1 + Number(guest.isReplica));
  return guests
    .toSorted((a, b) => rank(a) - rank(b) || a.vmid - b.vmid)
    .map((guest) => {
      const reason = findWithdrawalReason(guest, guests);
      const wanted = chooseName(guest, reason, { taken, reserved });
      if (wanted.role === 'alias') taken.add(toShown(wanted));
      return { guest, reason, wanted, current: getProxmoxName(guest) };
    });
}

/**
 * Returns whether a template keeps its current name for now. An unsafe one never does. Otherwise it keeps an alias until
 * its successor has it, however long that takes, and a regular name until then or until the replication run ends.
 *
 * @param context.held - The aliases that an up-to-date template on shared storage has.
 */
function mustWait(
  plan: NamePlan,
  onNode: readonly NamePlan[],
  { reserved, followed, held, isShared, isReplicating }: NameContext & { held: ReadonlySet<string> },
): boolean {
  const { guest, reason, wanted, current } = plan;
  const isUnsafe = guest.isRevoked || (reason !== undefined && reason !== 'outdated');
  if (current === toShown(wanted) || isUnsafe) return false;
  // Of the reserved names, a template may wait only with one that it got as an alias.
  const isAlias = guest.assignedName !== null && (reserved.has(current) || isAliasName(current, guest.vmid));
  if (!isAlias && (guest.assignedName !== null || reserved.has(current) || wanted.role === 'alias'))
    return false;
  const successor = findSuccessor(plan, onNode);
  if (successor) return successor.current !== current && !isSwap(plan, onNode);
  if (!isAlias) return isReplicating;
  if (held.has(current) && isShared(current, guest.node)) return false;
  // Until a channel claims the template, an alias that this database did not assign may be that of a lost channel.
  return followed.has(current) || (!guest.isRecorded && wanted.role !== 'alias');
}

/** Finds the template that is to get another one's name. A user's template of that name succeeds nothing. */
function findSuccessor({ current }: NamePlan, onNode: readonly NamePlan[]): NamePlan | undefined {
  return onNode.find(
    ({ guest, wanted }) =>
      toShown(wanted) === current && (wanted.role === 'alias' || guest.creator === 'hub'),
  );
}

/** Returns whether holders wait for each other's aliases, so that one of them has to go first. */
function isSwap(plan: NamePlan, onNode: readonly NamePlan[]): boolean {
  let next = findSuccessor(plan, onNode);
  for (let hops = 0; next && next !== plan && hops < onNode.length; hops += 1)
    next = findSuccessor(next, onNode);
  return next === plan;
}

function listNodeAliases({ creator, aliases, node }: NamedGuest): string[] {
  return creator === 'other' ? [] : aliases.map((alias) => expandAlias(alias, node));
}

function holdsAlias(guest: NamedGuest): boolean {
  return listNodeAliases(guest).includes(getProxmoxName(guest));
}

function chooseName(
  guest: NamedGuest,
  reason: string | undefined,
  { taken, reserved }: Record<'taken' | 'reserved', ReadonlySet<string>>,
): DesiredName {
  const { name, creator } = guest;
  if (reason)
    return {
      regular: name,
      assigned: formatReplicaName(`<name>-${reason}-<vmid>`, guest),
      role: 'withdrawn',
    };
  const regular = (creator === 'hub' ? guest.policyName : undefined) ?? name;
  const free = listNodeAliases(guest).filter((candidate) => !taken.has(candidate));
  const alias = free.find((candidate) => candidate === guest.assignedName) ?? free[0];
  if (alias !== undefined) return { regular, assigned: alias, role: 'alias' };
  // A link copy's regular name is that of its original, and determines its family.
  const isInTheWay = creator === 'hub' && reserved.has(regular);
  return { regular, assigned: isInTheWay ? avoidAliases('<name>', guest, reserved) : null, role: 'regular' };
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
  if (refusal === 'UNVERIFIED') return 'restored';
  if (refusal) return refusal === 'DRIFTED' ? 'outdated' : refusal.toLowerCase();
  if (state !== 'OUTDATED' || (isCarrier && guest.aliases.length > 0)) return undefined;
  // Without an alias a carrier keeps its name, like an outdated link copy, until a replacement needs that name.
  // A namesake outside the channel's version replaces nothing, because the lookup still returns this copy.
  const isReplaced = onNode.some(
    (other) =>
      other.name === name &&
      other.state === 'PRESENT' &&
      guest.aliases.every((alias) => other.aliases.includes(alias)),
  );
  return isReplaced ? 'outdated' : undefined;
}

/** Returns the name that Proxmox should show. */
export function toShown({ regular, assigned }: DesiredName): string {
  return assigned ?? regular;
}
