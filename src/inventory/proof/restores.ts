/**
 * Recognizes the restored backups of templates that Template Hub created. The disks of such a backup cannot be
 * verified, yet the restore brings back the name and tags that Template Hub had assigned, and users would clone it by
 * those. Template Hub therefore removes that name and those tags.
 */
import type { Database } from '../../store/database.ts';
import type { LineageProof, TemplateDetails } from '../observation.ts';
import { hasProvenance } from './provenance.ts';
import type { LineageClaim, Evidence } from './rules.ts';

export const restoredProof: LineageProof = {
  evidence: 'none',
  problem: 'It was restored from a backup or its disks were changed, so its content cannot be verified',
  problemCode: 'RESTORED',
};

/** What identifies the templates that Template Hub made. */
export interface OwnTemplates {
  /** See `readBuiltIds`. */
  readonly built: ReadonlySet<string>;
  /** The `fingerprintMachine` values of Template Hub's builds, replicas and link copies, including deleted ones. */
  readonly machines: ReadonlySet<string | undefined>;
}

/** Reads `OwnTemplates.machines`. Class templates and legacy replicas are omitted, because they keep their names. */
export async function readOwnMachines(
  database: Pick<Database, 'template'>,
  clusterId: string,
  built: ReadonlySet<string>,
): Promise<Set<string>> {
  const rows = await database.template.findMany({
    where: { clusterId, isClassTemplate: false, classId: null },
    select: { machineId: true, sourceGeneration: true, buildId: true, integrityCode: true },
  });
  const own = rows.filter(
    // A row that is already marked RESTORED counts too, because a restore under the same VMID has cleared its lineage.
    (row) =>
      row.sourceGeneration !== null || built.has(row.buildId ?? '') || row.integrityCode === 'RESTORED',
  );
  return new Set(own.flatMap(({ machineId }) => machineId ?? []));
}

/** Returns whether an earlier scan or an adoption has accepted a template as it is now. */
export function isAccepted({ generation }: LineageClaim, row: Evidence['row']): boolean {
  return row?.generation === generation && row.integrity !== 'UNVERIFIED';
}

/**
 * Returns whether a template without proven lineage is a restored backup, under any VMID, of a template that Template
 * Hub made.
 */
export function isRestored(
  {
    machineId,
    assignedName,
    description,
  }: Pick<TemplateDetails, 'machineId' | 'assignedName' | 'description'>,
  { claim, row, key }: Pick<Evidence, 'row' | 'key'> & { claim: LineageClaim },
  { built, machines }: OwnTemplates,
): boolean {
  const { generation, identity, marker, inherited } = claim;
  const isSameGuest = built.has(generation) || (marker !== undefined && marker.guest === identity);
  if (isAccepted(claim, row) || isSameGuest) return false;
  // A signed marker shows that Template Hub named this VMID, even if the row is gone.
  if (key !== undefined && assignedName !== undefined) return true;
  return machines.has(machineId) && ((marker ?? inherited) !== undefined || hasProvenance(description));
}
