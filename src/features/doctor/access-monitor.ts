/** Runs the doctor's access check for the readiness monitor. */
import { nameState } from '../../domain/state-names.ts';
import { whereActsAsOriginal, whereReplica } from '../../domain/template-role.ts';
import { readLostProfile } from '../../inventory/lineage/adoption.ts';
import { profileColumns, readProfile } from '../../inventory/lineage/profile.ts';
import type { FamilyLookup } from '../../inventory/lineage/successors.ts';
import { digest } from '../../lib/digest.ts';
import { getPermissions } from '../../proxmox/endpoints/access.ts';
import { ignoreProxmoxError } from '../../proxmox/errors.ts';
import { readGuestAccess } from '../../proxmox/guest-access.ts';
import type { ReplicationPolicy } from '../placements/index.ts';
import type { RecordedScan } from '../replication/index.ts';
import { findReplacingVmid, listAccessDifferences } from './checks/access.ts';
import { accessTitles } from './results.ts';
import type { ScanFinding } from './scan-findings.ts';

const intervalMs = 60 * 60_000;

/**
 * Creates a check that runs hourly, and when templates appear, disappear or change pools. It costs up to four requests,
 * and returns undefined if it is not due or a request has failed.
 */
export function createAccessCheck(
  loadFamilyLookup: (clusterId: string) => Promise<FamilyLookup>,
): (scan: RecordedScan, policy: ReplicationPolicy) => Promise<ScanFinding[] | undefined> {
  const checks = new Map<string, { at: number; inputs: string }>();
  return async (scan, policy) => {
    const { clusterId, at, templates } = scan.observation;
    const inputs = digest([policy.pool, templates.map(({ vmid, pool }) => `${vmid} ${pool}`).sort()]);
    const last = checks.get(clusterId);
    if (last?.inputs === inputs && Math.abs(at - last.at) < intervalMs) return undefined;
    const findings = await readAccessFindings(scan, policy, await loadFamilyLookup(clusterId));
    if (findings) checks.set(clusterId, { at, inputs });
    return findings;
  };
}

async function readAccessFindings(
  { store, client, observation, signal }: RecordedScan,
  policy: ReplicationPolicy,
  findFamily: FamilyLookup,
): Promise<ScanFinding[] | undefined> {
  const { clusterId } = observation;
  const select = { ...profileColumns, node: true, state: true, sourceVmid: true } as const;
  const readRows = (role: typeof whereReplica | typeof whereActsAsOriginal) =>
    store.prisma.template.findMany({
      where: { clusterId, state: { in: ['PRESENT', 'OUTDATED', 'PREVIOUS'] }, ...role },
      select,
      orderBy: { vmid: 'asc' },
    });
  const copies = await readRows(whereReplica);
  if (copies.length === 0) return [];
  const permissions = await ignoreProxmoxError(getPermissions(client, { signal }));
  const access = await readGuestAccess(client, permissions, signal);
  if (access === 'unavailable') return undefined;
  const sources = (await readRows(whereActsAsOriginal)).map((row) => ({
    vmid: row.vmid,
    name: row.name,
    row,
  }));
  const originals = sources.map(({ row }) => readProfile(row));
  const replicas = copies.map((row) => {
    const isPrevious = row.state === 'PREVIOUS';
    const sourceVmid = isPrevious
      ? findReplacingVmid(readLostProfile(row), originals, findFamily)
      : (row.sourceVmid ?? undefined);
    return { vmid: row.vmid, node: row.node, pool: row.pool ?? undefined, sourceVmid, isPrevious };
  });
  const facts = { access, permissions, isRoot: client.isRoot };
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
