/** Runs the doctor's access check for the readiness monitor. */
import { nameState } from '../../domain/state-names.ts';
import { whereActsAsOriginal, whereReplica } from '../../domain/template-role.ts';
import { isMisplaced } from '../../inventory/exposure.ts';
import { readLostProfile } from '../../inventory/lineage/adoption.ts';
import { profileColumns, readProfile } from '../../inventory/lineage/profile.ts';
import type { FamilyLookup } from '../../inventory/lineage/successors.ts';
import type { ObservedAccess } from '../../inventory/observation.ts';
import type { ReplicationPolicy } from '../placements/index.ts';
import type { RecordedScan } from '../replication/index.ts';
import { findReplacingVmid, listAccessDifferences } from './checks/access.ts';
import { accessTitles } from './results.ts';
import type { ScanFinding } from './scan-findings.ts';

export interface AccessSources {
  loadFamilyLookup(clusterId: string): Promise<FamilyLookup>;
  /** Returns the IDs of the copies that are being replaced or updated, or are about to be. */
  readUpdating(clusterId: string): Promise<ReadonlySet<number>>;
}

/** Creates a check that returns undefined unless a scan has read the permissions again, or another input has changed. */
export function createAccessCheck(
  sources: AccessSources,
): (scan: RecordedScan, policy: ReplicationPolicy) => Promise<ScanFinding[] | undefined> {
  const checks = new Map<string, { access?: ObservedAccess; inputs: string }>();
  return async (scan, policy) => {
    const { clusterId, access } = scan.observation;
    const last = checks.get(clusterId);
    const updating = await sources.readUpdating(clusterId);
    const inputs = JSON.stringify([policy.pool, ...updating]);
    if (last && last.access === access && last.inputs === inputs) return undefined;
    const findFamily = await sources.loadFamilyLookup(clusterId);
    const findings = await readAccessFindings(scan, policy, { findFamily, updating });
    if (findings) checks.set(clusterId, { access, inputs });
    return findings;
  };
}

async function readAccessFindings(
  { store, client, observation }: RecordedScan,
  policy: ReplicationPolicy,
  { findFamily, updating }: { findFamily: FamilyLookup; updating: ReadonlySet<number> },
): Promise<ScanFinding[] | undefined> {
  const { clusterId, access } = observation;
  const select = {
    ...profileColumns,
    id: true,
    integrity: true,
    integrityCode: true,
    node: true,
    state: true,
    sourceVmid: true,
  } as const;
  const readRows = (role: typeof whereReplica | typeof whereActsAsOriginal) =>
    store.prisma.template.findMany({
      where: { clusterId, state: { in: ['PRESENT', 'OUTDATED', 'PREVIOUS'] }, ...role },
      select,
      orderBy: { vmid: 'asc' },
    });
  const copies = await readRows(whereReplica);
  if (copies.length === 0) return [];
  if (!access) return undefined;
  const sources = await readRows(whereActsAsOriginal);
  const originals = sources.map(readProfile);
  // Nobody is needed for a difference that a new copy is about to end, or has ended.
  const lasting = copies
    .filter((row) => !isMisplaced(row) || !updating.has(row.id))
    .filter(({ integrity, integrityCode }) => integrityCode !== 'LACKS_GRANT' || integrity === 'VERIFIED');
  const replicas = lasting.map((row) => {
    const isPrevious = row.state === 'PREVIOUS';
    const sourceVmid = isPrevious
      ? findReplacingVmid(readLostProfile(row), originals, findFamily)
      : (row.sourceVmid ?? undefined);
    return { vmid: row.vmid, node: row.node, pool: row.pool ?? undefined, sourceVmid, isPrevious };
  });
  const facts = { access: access.guests, permissions: access.permissions, isRoot: client.isRoot };
  const differences = listAccessDifferences(facts, { sources, replicas }, policy);
  return [...Map.groupBy(differences, ({ code, vmid }) => `${code} ${vmid}`).values()].flatMap((group) =>
    group.slice(0, 1).map(({ code, vmid }) => ({
      kind: 'DEGRADED',
      code,
      ...(code === 'REPLICA_GRANT' && { severity: 'INFO' as const }),
      subject: 'access',
      vmid,
      title: accessTitles.get(code) ?? nameState(code),
      message: [...new Set(group.map(({ message }) => message))].join('. '),
      nodes: [...new Set(group.flatMap(({ node }) => node ?? []))].sort(),
    })),
  );
}
