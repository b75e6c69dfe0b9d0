/** Runs the doctor's access check for the readiness monitor. */
import { whereActsAsOriginal, whereReplica } from '../../domain/template-role.ts';
import { digest } from '../../lib/digest.ts';
import { getPermissions } from '../../proxmox/endpoints/access.ts';
import { ignoreProxmoxError } from '../../proxmox/errors.ts';
import { readGuestAccess } from '../../proxmox/guest-access.ts';
import type { ReplicationPolicy } from '../placements/index.ts';
import type { RecordedScan } from '../replication/index.ts';
import { listAccessDifferences } from './checks/access.ts';
import { accessTitles } from './results.ts';
import type { ScanFinding } from './scan-findings.ts';

const intervalMs = 60 * 60_000;

/**
 * Creates a check that runs hourly, and when templates appear, disappear or change pools. It costs up to four requests,
 * and returns undefined if it is not due or a request has failed.
 */
export function createAccessCheck(): (
  scan: RecordedScan,
  policy: ReplicationPolicy,
) => Promise<ScanFinding[] | undefined> {
  const checks = new Map<string, { at: number; inputs: string }>();
  return async (scan, policy) => {
    const { clusterId, at, templates } = scan.observation;
    const inputs = digest([policy.pool, templates.map(({ vmid, pool }) => `${vmid} ${pool}`).sort()]);
    const last = checks.get(clusterId);
    if (last?.inputs === inputs && Math.abs(at - last.at) < intervalMs) return undefined;
    const findings = await readAccessFindings(scan, policy);
    if (findings) checks.set(clusterId, { at, inputs });
    return findings;
  };
}

async function readAccessFindings(
  { store, client, observation, signal }: RecordedScan,
  policy: ReplicationPolicy,
): Promise<ScanFinding[] | undefined> {
  const { clusterId } = observation;
  const select = { vmid: true, name: true, node: true, pool: true, sourceVmid: true, sourceClusterId: true };
  const readRows = (role: typeof whereReplica | typeof whereActsAsOriginal) =>
    store.prisma.template.findMany({
      where: { clusterId, state: { in: ['PRESENT', 'OUTDATED'] }, ...role },
      select,
      orderBy: { vmid: 'asc' },
    });
  const replicas = (await readRows(whereReplica)).map(({ vmid, node, pool, sourceVmid }) => ({
    vmid,
    node,
    pool: pool ?? undefined,
    sourceVmid: sourceVmid ?? undefined,
  }));
  if (replicas.length === 0) return [];
  const permissions = await ignoreProxmoxError(getPermissions(client, { signal }));
  const access = await readGuestAccess(client, permissions, signal);
  if (access === 'unavailable') return undefined;
  const sources = (await readRows(whereActsAsOriginal)).map((row) => ({
    vmid: row.vmid,
    name: row.name,
    row,
  }));
  const facts = { access, permissions, isRoot: client.isRoot };
  const differences = listAccessDifferences(facts, { sources, replicas }, policy);
  return [...Map.groupBy(differences, ({ code, vmid }) => `${code} ${vmid}`).values()].flatMap((group) =>
    group.slice(0, 1).map(({ code, vmid }) => ({
      kind: 'DEGRADED',
      code,
      subject: 'access',
      vmid,
      title: accessTitles.get(code),
      message: [...new Set(group.map(({ message }) => message))].join('. '),
      nodes: [...new Set(group.flatMap(({ node }) => node ?? []))].sort(),
    })),
  );
}
