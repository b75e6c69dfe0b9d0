/**
 * Finds the misplaced replicas: those that are open to more users than their original, or closed to a user who may
 * clone it. A copy does not inherit the ACL entries of its original (`clone_vm` in qemu-server), and stays in its pool
 * when the original moves. This module is pure.
 */
import type { GuestAccess, GuestLocation, HeldPrivilege } from '../proxmox/guest-access.ts';
import { requiredTo } from '../proxmox/privileges.ts';
import { mayHaveChangedSinceCopy } from './lineage/generation.ts';
import type { Lineage, PolicyRules } from './lineage/lineage.ts';
import type { ClusterObservation, ObservedAccess, ObservedTemplate } from './observation.ts';
import type { TemplateRow } from './template-rows.ts';

export interface LocatedOriginal extends GuestLocation {
  vmid: number;
  name: string;
}

interface OriginalSource extends Omit<LocatedOriginal, 'pool'> {
  pool?: string | null;
  sourceClusterId?: string | null;
}

/**
 * Returns the VMID and pool whose permissions define who is meant to use an original.
 *
 * A link copy acts as an original in its cluster, and belongs in the policy's pool. It may still be in no pool, because
 * adding it to one needs a further privilege (`PUT /pools`). Nobody has then chosen to hide it from the pool's users,
 * so it is treated as a member of the policy's pool.
 */
export function locateOriginal(
  { vmid, name, pool, sourceClusterId }: OriginalSource,
  policy: { pool?: string },
): LocatedOriginal {
  return { vmid, name, pool: pool ?? (sourceClusterId ? policy.pool : undefined) };
}

type CodedRow = Partial<Pick<TemplateRow, 'integrityCode'>>;

/** Returns whether a replica must be removed, whether or not another one can take its place. */
export function isExposed({ integrityCode }: CodedRow): boolean {
  return integrityCode === 'EXPOSED';
}

/** The codes of the replicas that are replaced because of their access. */
export const misplacedCodes = ['EXPOSED', 'LACKS_GRANT'] as const;

export function isMisplaced({ integrityCode }: CodedRow): boolean {
  return misplacedCodes.some((code) => code === integrityCode);
}

/** Lists what accounts can do with a copy only because of the entries on its own VMID. That is someone's decision. */
export function listOwnGrants(access: GuestAccess, copy: GuestLocation): readonly HeldPrivilege[] {
  return access.listExcess(copy, { pool: copy.pool });
}

/** Lists what accounts that may not clone an original can do with its copy, although nobody has decided that. */
export function listExposure(
  access: GuestAccess,
  copy: GuestLocation,
  original: GuestLocation,
): HeldPrivilege[] {
  const excess = access.listExcess(copy, original);
  const decided = [
    ...listOwnGrants(access, copy),
    ...excess.filter(({ entry }) => entry.path === `/vms/${copy.vmid}`),
  ];
  const byAccount = Map.groupBy(decided, ({ account }) => account);
  return excess.filter(
    ({ account, privilege }) =>
      !byAccount.get(account)?.some((own) => [privilege, requiredTo.cloneGuests].includes(own.privilege)),
  );
}

const maxAccounts = 5;

export function formatAccounts(held: readonly HeldPrivilege[]): string {
  const accounts = [...new Set(held.map(({ account }) => account))];
  const more = accounts.length - maxAccounts;
  return accounts.slice(0, maxAccounts).join(', ') + (more > 0 ? ` and ${more} more` : '');
}

type ExposureRow = Partial<
  Pick<
    TemplateRow,
    | 'integrity'
    | 'integrityCode'
    | 'integrityDetail'
    | 'editDecision'
    | 'sourceClusterId'
    | 'reopenedAt'
    | 'copiedAt'
    | 'createdAt'
  >
>;

/** The maps are keyed by VMID. */
export interface ExposureContext {
  observation: Pick<ClusterObservation, 'access'>;
  templatesByVmid: ReadonlyMap<number, ObservedTemplate>;
  rows: ReadonlyMap<number, ExposureRow>;
  lineages: ReadonlyMap<number, Lineage>;
  policyRules?: Pick<PolicyRules, 'pool' | 'placement'>;
}

type Misplacement = Pick<TemplateRow, 'integrity' | 'integrityCode' | 'integrityDetail'>;

/**
 * Reports a misplaced replica, if deleting it loses nothing: Template Hub has made it from the disks that its original
 * has now, and nobody has edited it. Status warns of all other differences in access.
 *
 * It stays in service until its node no longer needs it (see `classifyReplicas`), or until it is clear that an exposed one
 * gets no successor soon. While the scan cannot tell, the last finding stays, so that an outage does not put the replica
 * back into service in place of its successor.
 */
export function checkAccess(copy: ObservedTemplate, context: ExposureContext): Misplacement | undefined {
  const { observation, rows, policyRules = {} } = context;
  const { access } = observation;
  const source = findDispensableFor(copy, context);
  if (!source) return undefined;
  const row = rows.get(copy.vmid) ?? {};
  const { integrityCode = null, integrityDetail = null } = row;
  const isUnneeded =
    policyRules.placement?.unneeded?.has(copy.vmid) ?? (isMisplaced(row) && row.integrity === 'OUTDATED');
  const integrity = isUnneeded ? 'OUTDATED' : 'VERIFIED';
  const hasUnknownPool = ({ pool, isPoolUnknown }: ObservedTemplate) =>
    isPoolUnknown || (pool === undefined && access?.hidesPools);
  const isChecked = source.isRead && source.details?.missingDisks;
  if (typeof access?.guests !== 'object' || !isChecked || hasUnknownPool(copy) || hasUnknownPool(source))
    return isMisplaced(row) ? { integrity, integrityCode, integrityDetail } : undefined;
  const original = locateOriginal(
    { ...source, sourceClusterId: rows.get(source.vmid)?.sourceClusterId },
    policyRules,
  );
  return compareAccess({ copy, original, integrity }, { ...access, guests: access.guests }, policyRules);
}

/** An empty group replaces no replica, because nobody is affected yet. */
function compareAccess(
  {
    copy,
    original,
    integrity,
  }: { copy: ObservedTemplate; original: LocatedOriginal } & Pick<Misplacement, 'integrity'>,
  access: ObservedAccess & { guests: GuestAccess },
  { placement }: Pick<PolicyRules, 'placement'>,
): Misplacement | undefined {
  const { guests } = access;
  const place = placement?.findSafePlace(access, original);
  const exposed = listExposure(guests, copy, original).filter(({ isEmptyGroup }) => !isEmptyGroup);
  if (exposed.length > 0)
    return {
      integrity: place && !placement?.isDeferred ? integrity : 'OUTDATED',
      integrityCode: 'EXPOSED',
      integrityDetail: `Open to ${formatAccounts(exposed)}, who may not clone the original`,
    };
  const isKept =
    placement?.keepsOutdated || copy.details?.protection || guests.vmidsWithEntries.has(copy.vmid);
  if (!place || isKept) return undefined;
  const lacking = guests
    .listExcess(place, copy)
    .filter(({ privilege, isEmptyGroup }) => privilege === requiredTo.cloneGuests && !isEmptyGroup);
  if (lacking.length === 0) return undefined;
  const integrityDetail = `Closed to ${formatAccounts(lacking)}, who may clone the original`;
  return { integrity, integrityCode: 'LACKS_GRANT', integrityDetail };
}

/** Returns the original from which a replica can be made again, as far as the scan knows. */
function findDispensableFor(
  { vmid }: ObservedTemplate,
  { lineages, templatesByVmid, rows }: ExposureContext,
): ObservedTemplate | undefined {
  const { role, marked, classId, sourceVmid = 0, sourceGeneration, sourceReused } = lineages.get(vmid) ?? {};
  if (role !== 'replica' || !marked || classId !== undefined || sourceReused) return undefined;
  const source = templatesByVmid.get(sourceVmid);
  if (!source || lineages.get(sourceVmid)?.role !== 'original') return undefined;
  const { generation = sourceGeneration, missingDisks } = source.details ?? {};
  const { editDecision, copiedAt = null, createdAt } = rows.get(vmid) ?? {};
  const { reopenedAt = null } = rows.get(sourceVmid) ?? {};
  const hasChanged = mayHaveChangedSinceCopy({ reopenedAt }, createdAt && { copiedAt, createdAt });
  const hasSameDisks = sourceGeneration === generation && !hasChanged;
  return hasSameDisks && !missingDisks?.length && !editDecision ? source : undefined;
}
