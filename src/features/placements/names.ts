import type { Template } from '../../../prisma/types.ts';
import { getTemplateRole, type RoleColumns } from '../../domain/template-role.ts';
import { getProxmoxName } from '../../inventory/assigned-name.ts';
import { findUnusableReason } from '../../inventory/cloneable.ts';
/**
 * Decides the names of templates in Proxmox, so that tools which select by name agree with the lookups.
 *
 * Proxmox shows a template's regular name, such as `deb-1`, unless Template Hub has assigned it another one: a
 * channel's alias, such as `deb`, or a name that contains its VMID, such as `revoked-900-deb-1`. A template that
 * has an alias is its holder.
 *
 * `computeNames` asks three questions about each template. Each has a table, whose first matching row decides.
 * 1. `findWithdrawalReason`: must it give up its name, so that nobody clones it?
 * 2. `chooseName`: which name should it have in the end?
 * 3. `decideTiming`: does it get that name now, or keep its current name until a later call?
 *
 * The examples are about VMID 900, a replica that Template Hub made with the regular name `deb-1`.
 */
import { hasVmidSuffix } from '../../inventory/earlier-forms.ts';
import { isIntactCopy } from '../../inventory/images.ts';
import { expandAlias } from './aliases/alias.ts';
import { formatReplicaName, type NameParts } from './policy/replica-name.ts';

/** A template as it is now. `name` is its regular name, and its current name is `assignedName ?? name`. */
export interface NamedGuest extends Pick<
  Template,
  | 'vmid'
  | 'kind'
  | 'pool'
  | 'name'
  | 'assignedName'
  | 'isReplica'
  | 'state'
  | 'integrity'
  | 'versionId'
  | 'onSharedStorage'
> {
  readonly node: string;
  /** Template Hub, the legacy application, or `other` for users' originals and class templates. */
  readonly creator: 'hub' | 'legacy' | 'other';
  /** The regular name that the policy gives a replica, or that a link gives its copy. It applies only if the creator is `hub`. */
  readonly policyName?: string;
  readonly isRevoked: boolean;
  /** The aliases of the channels that point to the template's version. */
  readonly aliases: readonly string[];
  /** Whether the template is outdated, and its update or replacement is running or about to start. */
  readonly isUpdating?: boolean;
  /** Whether an orphan, a link copy or a base's replica must yield its name. For other replicas, `policyName` says so. */
  readonly mustYield?: boolean;
  /** Whether `shared-names.ts` or `link-names.ts` has decided both `policyName` and when to rename. */
  readonly hasSharedName?: boolean;
  /** Whether this database has set the template's name or tags. */
  readonly isRecorded: boolean;
}

export interface DesiredName {
  readonly regular: string;
  /** The name that replaces the regular one in Proxmox, if any. */
  readonly assigned: string | null;
  /** `kept` means that the template keeps its current name for now. */
  readonly role: 'regular' | 'alias' | 'withdrawn' | 'kept';
  /** Whether it is withdrawn because it is revoked or not intact. It then never waits (see `names/handover.ts`). */
  readonly isUrgent?: boolean;
}

export interface NameContext {
  /** The names of the cluster's aliases on all nodes. */
  readonly reserved: ReadonlySet<string>;
  /** The `reserved` names, except those of aliases whose channel someone has removed. */
  readonly activeAliases: ReadonlySet<string>;
  /** Returns whether a node needs no holder of its own for a name, because it clones from shared storage. */
  readonly isShared: (name: string, node: string) => boolean;
  /** Whether a replication run is in progress. */
  readonly isReplicating: boolean;
}

interface NamePlan {
  readonly guest: NamedGuest;
  /** Why the template is withdrawn, if it is. */
  readonly reason: string | undefined;
  readonly wanted: DesiredName;
  readonly current: string;
}

interface TimingContext extends NameContext {
  /** The aliases that are already on the right template, if that template is on shared storage. */
  readonly sharedAliases: ReadonlySet<string>;
}

type Timing = 'rename' | 'keep';

/**
 * Computes the names that a cluster's templates should have now, by VMID.
 *
 * Moving an alias takes two calls, so that a node is never without the alias. The first call gives the alias to the
 * new holder while the old holder keeps it. Once that rename is recorded, the second call renames the old holder.
 */
export function computeNames(guests: readonly NamedGuest[], context: NameContext): Map<number, DesiredName> {
  const plansByNode = [...Map.groupBy(guests, ({ node }) => node).values()].map((onNode) =>
    planNames(onNode, context),
  );
  const sharedHolders = plansByNode
    .flat()
    .filter((plan) => plan.guest.onSharedStorage && plan.wanted.role === 'alias' && hasWantedName(plan));
  const timingContext = { ...context, sharedAliases: new Set(sharedHolders.map(({ current }) => current)) };
  return new Map(
    plansByNode.flatMap((onNode) =>
      onNode.map((plan): [number, DesiredName] => {
        const { vmid, name, assignedName } = plan.guest;
        const isKept = !hasWantedName(plan) && decideTiming(plan, onNode, timingContext) === 'keep';
        return [vmid, isKept ? { regular: name, assigned: assignedName, role: 'kept' } : plan.wanted];
      }),
    ),
  );
}

/**
 * Answers questions 1 and 2 for the templates on one node. Each alias goes to only one template, so the order
 * matters: first the templates that already have an alias of their version, then originals, then replicas. Lookups
 * also prefer originals to replicas. Within each group, the lower VMID comes first.
 */
function planNames(onNode: readonly NamedGuest[], { reserved }: NameContext): NamePlan[] {
  const taken = new Set<string>();
  const rank = (guest: NamedGuest) => {
    if (listNodeAliases(guest).includes(getProxmoxName(guest))) return 0;
    return guest.isReplica ? 2 : 1;
  };
  return onNode
    .toSorted((a, b) => rank(a) - rank(b) || a.vmid - b.vmid)
    .map((guest) => {
      const reason = findWithdrawalReason(guest, onNode);
      const wanted = chooseName(guest, reason, { taken, reserved });
      if (wanted.role === 'alias') taken.add(toProxmoxName(wanted));
      return { guest, reason, wanted, current: getProxmoxName(guest) };
    });
}

/**
 * Question 1: returns why a template must give up its name, or undefined if it need not. The reason is a word that
 * starts the new name, such as `revoked` in `revoked-900-deb-1`.
 * A carrier is a replica with its own `versionId`: it stands in for an original that was rebuilt or lost.
 *
 * | Case       | Condition                                 | Example                        | Reason     |
 * | ---------- | ----------------------------------------- | ------------------------------ | ---------- |
 * | Not ours   | The creator is `other`                    | A user has adopted 900         | none       |
 * | Revoked    | `isRevoked`                               | Its version was revoked        | `revoked`  |
 * | Legacy     | `legacy`, no `assignedName`, no `aliases` | A script clones it by name     | none       |
 * | Unusable   | Integrity DISK_MISSING                    | Its disk was deleted           | `damaged`  |
 * |            | State PREVIOUS                            | It is kept after a rebuild     | `previous` |
 * |            | Integrity UNVERIFIED                      | It came from a backup          | `restored` |
 * |            | Integrity MODIFIED                        | Someone added memory to it     | `modified` |
 * |            | Integrity OUTDATED                        | Its original got more memory   | `outdated` |
 * |            | An OUTDATED replica that is no carrier    | Its original was rebuilt       | `outdated` |
 * | Displaced  | `mustYield`                               | Its original was a bad build   | `namesake` |
 * | Old orphan | `hasLostName`                             | Its rebuild is a new version   | `outdated` |
 * | Too late   | `wasReplacedWhileDamaged`                 | Its storage was added again    | `damaged`  |
 * | Current    | The state is not OUTDATED                 | Its original is unchanged      | none       |
 * | In channel | A carrier with `aliases`                  | `stable` points to its version | none       |
 * | Replaced   | A template on its node `replaces` it      | A new `deb-1` has arrived      | `outdated` |
 * | Last copy  | Any other OUTDATED carrier or link copy   | No new `deb-1` has arrived     | none       |
 */
function findWithdrawalReason(guest: NamedGuest, onNode: readonly NamedGuest[]): string | undefined {
  if (guest.creator === 'other') return undefined; // Not ours
  const hasOwnVersion = guest.isReplica && guest.versionId !== null;
  const hasAliases = guest.aliases.length > 0;
  const unusableReason = findUnusableReason({ ...guest, allowOutdated: hasOwnVersion });
  if (unusableReason === 'REVOKED') return 'revoked'; // Revoked
  if (guest.creator === 'legacy' && guest.assignedName === null && !hasAliases) return undefined; // Legacy
  if (unusableReason) return withdrawalPrefixes[unusableReason]; // Unusable
  if (guest.mustYield) return 'namesake'; // Displaced
  if (guest.state === 'ORPHANED' && !hasAliases && hasLostName(guest, onNode)) return 'outdated'; // Old orphan
  if (!hasAliases && wasReplacedWhileDamaged(guest, onNode)) return 'damaged'; // Too late
  if (guest.state !== 'OUTDATED') return undefined; // Current
  if (hasOwnVersion && hasAliases) return undefined; // In channel
  if (onNode.some((other) => replaces(other, guest))) return 'outdated'; // Replaced
  return undefined; // Last copy
}

/**
 * Returns whether an orphan has lost its regular name to another replica on its node. Only a current replica can take
 * the name from it. Once withdrawn, the orphan stays withdrawn while any replica has the name.
 */
function hasLostName(orphan: NamedGuest, onNode: readonly NamedGuest[]): boolean {
  const { vmid, name, assignedName } = orphan;
  const wasWithdrawn = assignedName !== null && !isAliasName(assignedName, vmid);
  return onNode
    .filter((other) => other.isReplica && getProxmoxName(other) === name)
    .some((other) => wasWithdrawn || isCurrentHolder(other, orphan));
}

/**
 * Returns whether `other` is a current replica that should have a template's regular name. A replica in another pool
 * does not count, because it may belong to another tenant.
 */
function isCurrentHolder(other: NamedGuest, { name, kind, pool }: NamedGuest): boolean {
  const isCurrent = other.state === 'PRESENT' && !findUnusableReason(other);
  return isCurrent && other.policyName === name && other.kind === kind && (other.pool ?? pool) === pool;
}

/** Returns whether a replica was replaced while its disk was missing. It stays withdrawn even if the disk reappears. */
function wasReplacedWhileDamaged(guest: NamedGuest, onNode: readonly NamedGuest[]): boolean {
  return (
    hasDamagedName(guest) &&
    onNode.some((other) => other.assignedName === null && isCurrentHolder(other, guest))
  );
}

/** Returns whether a template still has the name that it got when it lost a disk. */
export function hasDamagedName({
  vmid,
  assignedName,
}: {
  vmid: number;
  assignedName?: string | null;
}): boolean {
  return assignedName?.startsWith(`${withdrawalPrefixes.DISK_MISSING}-${vmid}-`) ?? false;
}

const withdrawalPrefixes: Record<NonNullable<ReturnType<typeof findUnusableReason>>, string> = {
  MISSING: 'missing',
  PREVIOUS: 'previous',
  REVOKED: 'revoked',
  MODIFIED: 'modified',
  UNTRUSTED: 'untrusted',
  OUTDATED: 'outdated',
  DISK_MISSING: 'damaged',
  UNVERIFIED: 'restored',
};

/**
 * Returns whether `other` is a current template that can take over the name of an outdated copy. It must be in
 * every channel that the outdated copy is in, because lookups for any other channel would still return the outdated
 * copy.
 */
function replaces(other: NamedGuest, outdated: NamedGuest): boolean {
  return (
    other.name === outdated.name &&
    other.state === 'PRESENT' &&
    outdated.aliases.every((alias) => other.aliases.includes(alias))
  );
}

/**
 * Question 2: chooses the name that a template should have in the end. If several aliases of its version are not
 * yet taken on the node, the template keeps the alias that it already has, or else gets the first one.
 *
 * | Case       | Condition                               | Example                  | Name                |
 * | ---------- | --------------------------------------- | ------------------------ | ------------------- |
 * | Withdrawn  | Question 1 gave a reason                | `damaged`                | `damaged-900-deb-1` |
 * | Holder     | Not `other`, and an alias is not taken  | `deb-<node>`, on pve3    | `deb-pve3`          |
 * | In the way | `hub`, and its regular name is reserved | `deb-1` is also an alias | `deb-1-copy-900`    |
 * | Regular    | Otherwise                               | 901 has taken its alias  | `deb-1`             |
 */
function chooseName(
  guest: NamedGuest,
  reason: string | undefined,
  { taken, reserved }: Record<'taken' | 'reserved', ReadonlySet<string>>,
): DesiredName {
  const { name, creator } = guest;
  const regular = creator === 'hub' ? (guest.policyName ?? name) : name;
  if (reason) {
    // The reason comes first, so that a pattern such as `deb-.*` no longer selects the template.
    const parts = { ...guest, name: guest.state === 'PREVIOUS' ? regular : name };
    const assigned = formatReplicaName(`${reason}-<vmid>-<name>`, parts);
    const isUrgent = guest.isRevoked || !isIntactCopy(guest);
    return { regular: parts.name, assigned, role: 'withdrawn', isUrgent }; // Withdrawn
  }
  const free = listNodeAliases(guest).filter((candidate) => !taken.has(candidate));
  const alias = free.find((candidate) => candidate === guest.assignedName) ?? free[0];
  if (alias !== undefined) return { regular, assigned: alias, role: 'alias' }; // Holder
  // The name with the suffix becomes the assigned name. The regular name must stay as it is, because a link copy's
  // regular name determines its family.
  if (creator === 'hub' && reserved.has(regular))
    return { regular, assigned: avoidAliases('<name>', guest, reserved), role: 'regular' }; // In the way
  return { regular, assigned: null, role: 'regular' }; // Regular
}

/** Lists the aliases that a template may be given, with `<node>` replaced. */
function listNodeAliases({ creator, aliases, node }: NamedGuest): string[] {
  return creator === 'other' ? [] : aliases.map((alias) => expandAlias(alias, node));
}

/**
 * Question 3: decides whether a template that does not have its wanted name is renamed now, or keeps its current
 * name until a later call. The same rules apply to every creator. A template's successor is the template on the
 * same node that should take over its current name.
 *
 * | Case        | Condition                                   | Example                       | Timing     |
 * | ----------- | ------------------------------------------- | ----------------------------- | ---------- |
 * | Unsafe      | Revoked, or any reason except `outdated`    | `deb` has lost its disk       | rename     |
 * | Disposable  | Its current name is `disposable`            | `damaged-900-deb-1`, repaired | rename     |
 * | Shared name | `hasSharedName`, and not withdrawn          | Its original is current again | rename     |
 * | Promoted    | From a regular name to an alias             | `deb-1` becomes `deb`         | rename     |
 * | Handed over | Its successor already has the name          | 900 and 901 are both `deb`    | rename     |
 * | Swap        | The chain of successors leads back to it    | `deb` and `deb-qa` swap       | rename     |
 * | Handover    | It has a successor                          | 901 has yet to become `deb`   | keep       |
 * | Updating    | `isUpdating`                                | Its original was just rebuilt | keep       |
 * | Last holder | Its current name is an alias                | No other `deb` is on the node | next table |
 * | During run  | `isReplicating`: a successor may yet arrive | `deb-1` is being copied again | keep       |
 * | After run   | Otherwise                                   | That copy has failed          | rename     |
 */
function decideTiming(plan: NamePlan, onNode: readonly NamePlan[], context: TimingContext): Timing {
  const { guest, reason, wanted } = plan;
  if (guest.isRevoked || (reason !== undefined && reason !== 'outdated')) return 'rename'; // Unsafe
  const kind = classifyCurrentName(guest, context);
  if (kind === 'disposable') return 'rename'; // Disposable
  if (kind === 'regular' && guest.hasSharedName && !reason) return 'rename'; // Shared name
  if (kind === 'regular' && wanted.role === 'alias') return 'rename'; // Promoted
  const successor = findSuccessor(plan, onNode);
  if (successor && hasWantedName(successor)) return 'rename'; // Handed over
  if (successor && isSwap(plan, onNode)) return 'rename'; // Swap
  if (successor) return 'keep'; // Handover
  if (guest.isUpdating) return 'keep'; // Updating
  if (kind === 'alias') return decideLastHolderTiming(plan, context); // Last holder
  return context.isReplicating ? 'keep' : 'rename'; // During run, After run
}

/**
 * Decides whether a holder without a successor gives up its alias.
 *
 * | Case       | Condition                                    | Example                                | Timing |
 * | ---------- | -------------------------------------------- | -------------------------------------- | ------ |
 * | Shared     | Its node gets the alias from shared storage  | The new `deb` is on Ceph               | rename |
 * | Behind     | The alias is in `activeAliases`              | The node has no room for the new `deb` | keep   |
 * | New alias  | It should have another alias                 | `deb` was changed to `debian`          | rename |
 * | Unrecorded | Not `isRecorded`, so its channel may be lost | The database was deleted               | keep   |
 * | Removed    | Otherwise                                    | Someone removed the channel of `deb`   | rename |
 */
function decideLastHolderTiming({ guest, wanted, current }: NamePlan, context: TimingContext): Timing {
  if (context.sharedAliases.has(current) && context.isShared(current, guest.node)) return 'rename'; // Shared
  if (context.activeAliases.has(current)) return 'keep'; // Behind
  if (wanted.role === 'alias') return 'rename'; // New alias
  if (!guest.isRecorded) return 'keep'; // Unrecorded
  return 'rename'; // Removed
}

/**
 * Classifies a template's current name. Tools may clone by an alias or by a regular name, so those names are given
 * up with care. A name is `disposable`, and can change at once, if it is a regular name that collides with an
 * alias, or an assigned name that is not an alias, such as `damaged-900-deb-1`.
 */
function classifyCurrentName(
  { name, assignedName, vmid }: NamedGuest,
  { reserved }: NameContext,
): 'alias' | 'regular' | 'disposable' {
  if (assignedName === null) return reserved.has(name) ? 'disposable' : 'regular';
  return reserved.has(assignedName) || isAliasName(assignedName, vmid) ? 'alias' : 'disposable';
}

function hasWantedName({ current, wanted }: NamePlan): boolean {
  return current === toProxmoxName(wanted);
}

/**
 * Finds the template on the node that should take over a template's current name. A template qualifies if it should
 * get that name as an alias, or if it should have that name and Template Hub created it.
 */
function findSuccessor({ current }: NamePlan, onNode: readonly NamePlan[]): NamePlan | undefined {
  return onNode.find(
    ({ guest, wanted }) =>
      toProxmoxName(wanted) === current && (wanted.role === 'alias' || guest.creator === 'hub'),
  );
}

/**
 * Returns whether the chain of successors leads back to this template, as when two templates exchange their
 * aliases. Each would wait for the other forever, so they must be renamed without waiting.
 */
function isSwap(plan: NamePlan, onNode: readonly NamePlan[]): boolean {
  let next = findSuccessor(plan, onNode);
  for (let hops = 0; next && next !== plan && hops < onNode.length; hops += 1)
    next = findSuccessor(next, onNode);
  return next === plan;
}

/** Returns the name that Proxmox should show. */
export function toProxmoxName({ regular, assigned }: DesiredName): string {
  return assigned ?? regular;
}

/**
 * Returns who created a template. The first matching row decides.
 *
 * | Case      | Example                                              | Creator  |
 * | --------- | ---------------------------------------------------- | -------- |
 * | Restored  | A backup of 900 was restored                         | `hub`    |
 * | Class     | A class base, or a template that a teacher published | `other`  |
 * | Unproven  | A user's clone has inherited the notes of 900        | `other`  |
 * | Replica   | The legacy application recorded no generation for it | `legacy` |
 * |           | The marker of 900 names its original's generation    | `hub`    |
 * | Link copy | A link brought `deb-1` from another cluster          | `hub`    |
 * | Original  | Template Hub built it from a cloud image             | `hub`    |
 * |           | A user converted a VM                                | `other`  |
 *
 * @param built - The build IDs of the templates that Template Hub built from cloud images. A build ID (`buildId`)
 *   identifies disk content: an original and its copies share one.
 */
export function findCreator(
  row: RoleColumns &
    Pick<Template, 'classId' | 'sourceGeneration' | 'buildId' | 'integrity' | 'integrityCode'>,
  built: ReadonlySet<string>,
): NamedGuest['creator'] {
  const role = getTemplateRole(row);
  if (row.integrityCode === 'RESTORED') return 'hub'; // Restored
  if (role === 'class-base' || row.classId !== null) return 'other'; // Class
  if (row.integrity === 'UNVERIFIED') return 'other'; // Unproven
  if (role === 'replica') return row.sourceGeneration === null ? 'legacy' : 'hub'; // Replica
  if (role === 'link-copy') return 'hub'; // Link copy
  return built.has(row.buildId ?? '') ? 'hub' : 'other'; // Original
}

/**
 * Expands a pattern for a copy's name. If the result is reserved for an alias, appends `-copy-<vmid>`, because only
 * the templates of a channel's version may have that name.
 */
export function avoidAliases(
  pattern: string,
  parts: NameParts,
  reserved: ReadonlySet<string> | undefined,
): string {
  const name = formatReplicaName(pattern, parts);
  return reserved?.has(name) ? formatReplicaName('<name>-copy-<vmid>', { ...parts, name }) : name;
}

/**
 * Returns whether an assigned name is an alias. Any other starts with a reason and the template's VMID, or ends with
 * that VMID, such as `deb-1-copy-900`.
 */
export function isAliasName(assigned: string, vmid: number): boolean {
  return !isWithdrawnName(assigned, vmid) && !hasVmidSuffix(assigned, vmid);
}

/** Returns whether a template got its assigned name because it must not be cloned, such as `damaged-900-deb-1`. */
export function isWithdrawnName(assigned: string, vmid: number): boolean {
  return [...Object.values(withdrawalPrefixes), 'namesake'].some((reason) =>
    assigned.startsWith(`${reason}-${vmid}-`),
  );
}

/**
 * Lists the names that tools can no longer clone on a node once some replicas are removed. A replica's name counts
 * if it is an alias or its original's name, and if no remaining template on the node has it. Removing the only
 * `deb` on pve3 gives `[{ name: 'deb', nodes: ['pve3'] }]`.
 *
 * @param removed - The VMIDs of the replicas.
 */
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
