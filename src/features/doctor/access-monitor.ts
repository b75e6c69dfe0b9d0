/** Runs the doctor's access check for the readiness monitor. */
import { nameState } from '../../domain/state-names.ts';
import { whereActsAsOriginal, whereReplica } from '../../domain/template-role.ts';
import { readLostProfile } from '../../inventory/lineage/adoption.ts';
import { profileColumns, readProfile } from '../../inventory/lineage/profile.ts';
import type { FamilyLookup } from '../../inventory/lineage/successors.ts';
import type { ObservedAccess } from '../../inventory/observation.ts';
import type { ReplicationPolicy } from '../placements/index.ts';
import type { RecordedScan } from '../replication/index.ts';
import { findReplacingVmid, listAccessDifferences } from './checks/access.ts';
import { accessTitles } from './results.ts';
import type { ScanFinding } from './scan-findings.ts';

/** Creates a check that runs whenever a scan has read the permissions again (see `addAccess`). Otherwise it returns undefined. */
export function createAccessCheck(
  loadFamilyLookup: (clusterId: string) => Promise<FamilyLookup>,
): (scan: RecordedScan, policy: ReplicationPolicy) => Promise<ScanFinding[] | undefined> {
  const checks = new Map<string, { access?: ObservedAccess; pool?: string }>();
  return async (scan, policy) => {
    const { clusterId, access } = scan.observation;
    const last = checks.get(clusterId);
    if (last && last.access === access && last.pool === policy.pool) return undefined;
    const findings = await readAccessFindings(scan, policy, await loadFamilyLookup(clusterId));
    if (findings) checks.set(clusterId, { access, pool: policy.pool });
    return findings;
  };
}

async function readAccessFindings(
  { store, client, observation }: RecordedScan,
  policy: ReplicationPolicy,
  findFamily: FamilyLookup,
): Promise<ScanFinding[] | undefined> {
  const { clusterId, access } = observation;
  const select = { ...profileColumns, node: true, state: true, sourceVmid: true } as const;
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
  const replicas = copies.map((row) => {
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
      subject: 'access',
      vmid,
      title: accessTitles.get(code) ?? nameState(code),
      message: [...new Set(group.map(({ message }) => message))].join('. '),
      nodes: [...new Set(group.flatMap(({ node }) => node ?? []))].sort(),
    })),
  );
}
