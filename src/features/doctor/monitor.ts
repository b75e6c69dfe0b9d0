import { isDeepStrictEqual } from 'node:util';
import type { Cause } from '../../domain/reason.ts';
import { facts, isFresh } from '../../inventory/scan/freshness.ts';
import { ignoreProxmoxError } from '../../proxmox/errors.ts';
import { findNodeExclusion, type ReplicationPolicy, type ServedTemplate } from '../placements/index.ts';
import type { RecordedScan } from '../replication/index.ts';
import { createAccessCheck, type AccessSources } from './access-monitor.ts';
import { checkBridges } from './bridge-monitor.ts';
import { findMissingPasswordPrivileges, listComparedVmids, listUnreadPasswords } from './checks/passwords.ts';
import { readGrant } from './checks/privileges.ts';
import { findLowStorages, findMissingFeaturePrivileges, type FeatureUse } from './checks/readiness.ts';
import { parseScanFindings, type ScanFinding } from './scan-findings.ts';
import { checkSnippets } from './snippet-monitor.ts';

/**
 * Creates a scan listener that stores the findings about low storages, missing privileges, bridges and snippets, and who
 * can use replicas. Privileges cost one request every ten minutes, or one per scan while any are missing, so that the next scan
 * notices a grant.
 */
export function createReadinessMonitor(
  sources: AccessSources & {
    readPolicy(clusterId: string): Promise<ReplicationPolicy>;
    readServed(clusterId: string): Promise<ServedTemplate[]>;
    readUse(clusterId: string): Promise<Omit<FeatureUse, 'replication'>>;
  },
): (scan: RecordedScan) => Promise<void> {
  const checkedAt = new Map<string, number>();
  const checkAccess = createAccessCheck(sources);
  return async (scan) => {
    const { store, client, observation } = scan;
    const { clusterId: id, at, nodes, templates } = observation;
    const policy = await sources.readPolicy(id);
    const row = await store.prisma.cluster.findUniqueOrThrow({
      where: { id },
      select: { scanFindings: true },
    });
    const earlier = parseScanFindings(row.scanFindings);
    let missing = earlier.filter(({ code }) => code === 'PRIVILEGE_MISSING');
    const isDue = !isFresh(facts.privileges, checkedAt.get(id) ?? -Infinity, at);
    if (client.isRoot) missing = [];
    else if (isDue || missing.length > 0) {
      if (isDue) checkedAt.set(id, at);
      const targets = nodes.filter(({ name }) => !findNodeExclusion(policy, name));
      const replication = templates.some(({ node }) => targets.some(({ name }) => name !== node));
      const use = { ...(await sources.readUse(id)), replication };
      missing =
        (await ignoreProxmoxError(checkPrivileges(scan, { use, pool: policy.pool }, isDue ? [] : missing))) ??
        missing;
    }
    const access = (await checkAccess(scan, policy)) ?? earlier.filter(({ subject }) => subject === 'access');
    const served = await sources.readServed(id);
    const bridges = await checkBridges(scan, served, earlier);
    const snippets = await checkSnippets(scan, served, earlier);
    const findings = [
      ...findLowStorages(observation, policy, earlier),
      ...missing,
      ...access,
      ...bridges,
      ...snippets,
    ];
    if (!isDeepStrictEqual(findings, earlier))
      await store.transaction(({ cluster }) =>
        cluster.update({ where: { id }, data: { scanFindings: JSON.stringify(findings) } }),
      );
  };
}

/** @param known - Findings that can be reused, because building their commands takes several requests. */
async function checkPrivileges(
  scan: RecordedScan,
  { use, pool }: { use: FeatureUse; pool?: string },
  known: readonly ScanFinding[],
): Promise<ScanFinding[]> {
  const { client, reader, observation, signal } = scan;
  const held = await reader.readOwnPermissions(observation, signal);
  const missing = [
    ...findMissingFeaturePrivileges(use, held, pool),
    ...findMissingPasswordPrivileges(await readUncomparedPasswords(scan), held),
  ];
  const findings = [...Map.groupBy(missing, ({ purpose }) => purpose)].map(async ([feature, needs]) => {
    const cause: Cause = {
      type: 'privileges',
      missing: needs.flatMap(({ privileges, path }) => privileges.map((privilege) => ({ privilege, path }))),
    };
    const subject = `privileges for ${feature}`;
    const earlier = known.find(
      (finding) => finding.subject === subject && isDeepStrictEqual(finding.cause, cause),
    );
    if (earlier) return earlier;
    const list = needs.map(({ privileges, path }) => `${privileges.join(', ')} on ${path}`).join(' and ');
    const { commands, paths, cause: explanation } = await readGrant(client, needs);
    const details = {
      subject,
      cause,
      title: 'Privilege missing',
      message: `For ${feature}, the Proxmox account needs ${list}${explanation}`,
      // Only the doctor knows which storages, nodes and guests a restricted account needs.
      shellSteps: paths.every((path) => path === '/')
        ? commands.map((command) => ({ node: null, command }))
        : [],
    };
    const kind = needs.every(({ optional }) => optional) ? 'DEGRADED' : 'BLOCKED';
    return { kind, code: 'PRIVILEGE_MISSING', ...details } as const;
  });
  return Promise.all(findings);
}

/** Lists the VMIDs of the templates whose password should be compared, but could not be read. */
async function readUncomparedPasswords({ store, observation }: RecordedScan): Promise<number[]> {
  const { clusterId } = observation;
  const unread = listUnreadPasswords(observation);
  if (unread.length === 0) return [];
  const rows = await store.prisma.template.findMany({
    where: { state: 'PRESENT', OR: [{ clusterId }, { sourceClusterId: clusterId }] },
  });
  const compared = listComparedVmids(clusterId, rows);
  return unread.filter((vmid) => compared.has(vmid));
}
