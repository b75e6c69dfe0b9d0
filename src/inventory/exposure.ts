/**
 * Finds the replicas that are open to someone who may not clone their original. A copy does not inherit the ACL entries
 * of its original (`clone_vm` in qemu-server), and stays in its pool when the original leaves it. It is pure.
 */
import type { GuestLocation } from '../proxmox/guest-access.ts';
import { mayHaveChangedSinceCopy } from './lineage/generation.ts';
import type { Lineage, PolicyRules } from './lineage/lineage.ts';
import type { ClusterObservation, ObservedTemplate } from './observation.ts';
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

/** Returns whether a replica must be removed, whether or not another one can take its place. */
export function isExposed({ integrityCode }: Partial<Pick<TemplateRow, 'integrityCode'>>): boolean {
  return integrityCode === 'EXPOSED';
}

type ExposureRow = Partial<
  Pick<
    TemplateRow,
    'integrityCode' | 'editDecision' | 'sourceClusterId' | 'reopenedAt' | 'copiedAt' | 'createdAt'
  >
>;

/** The maps are keyed by VMID. */
export interface ExposureContext {
  observation: Pick<ClusterObservation, 'access'>;
  templatesByVmid: ReadonlyMap<number, ObservedTemplate>;
  rows: ReadonlyMap<number, ExposureRow>;
  lineages: ReadonlyMap<number, Lineage>;
  policyRules?: Pick<PolicyRules, 'pool'>;
}

const exposed = {
  integrity: 'OUTDATED',
  integrityCode: 'EXPOSED',
  integrityDetail: 'The replica is open to accounts that may not clone its original',
} as const;

/**
 * Reports an exposed replica, if deleting it loses nothing: Template Hub has made it from the disks that its original
 * has now, and nobody has edited it. Status warns of all other exposed copies. While the scan cannot tell, the
 * last result stays, so that an outage does not put the replica back into service in place of its successor.
 */
export function checkExposure(copy: ObservedTemplate, context: ExposureContext): typeof exposed | undefined {
  const { observation, rows, policyRules = {} } = context;
  const { guests, hidesPools } = observation.access ?? {};
  const source = findDispensableFor(copy, context);
  if (!source) return undefined;
  const hasUnknownPool = ({ pool, isPoolUnknown }: ObservedTemplate) =>
    isPoolUnknown || (pool === undefined && hidesPools);
  const isChecked = source.isRead && source.details?.missingDisks;
  if (typeof guests !== 'object' || !isChecked || hasUnknownPool(copy) || hasUnknownPool(source))
    return isExposed(rows.get(copy.vmid) ?? {}) ? exposed : undefined;
  const original = locateOriginal(
    { ...source, sourceClusterId: rows.get(source.vmid)?.sourceClusterId },
    policyRules,
  );
  return guests.listExcess(copy, original).some(({ isEmptyGroup }) => !isEmptyGroup) ? exposed : undefined;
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
