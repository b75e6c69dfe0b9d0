import type { ClusterConfig } from '../../config/config.ts';
import { isTrusted } from '../../domain/trust.ts';
import type { ClusterObservation } from '../../inventory/observation.ts';
import { previewProof, previewVerdicts, type StoreReader } from '../../inventory/proof/verification.ts';
import { createPermissionReader } from '../../inventory/trust/permissions.ts';
import { isInService, obstacleReasons } from '../../inventory/trust/verdict.ts';
import { describeError } from '../../lib/hub-error.ts';
import { quoteShell } from '../../lib/shell.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { findMissingGuestPrivileges, isPoolMissing } from '../../proxmox/endpoints/access.ts';
import { getClusterStatus, type ClusterStatus } from '../../proxmox/endpoints/cluster.ts';
import { getVersion } from '../../proxmox/endpoints/nodes.ts';
import { listStorageDefinitions, type StorageDefinition } from '../../proxmox/endpoints/storages.ts';
import { getVmidRule } from '../../proxmox/endpoints/vmids.ts';
import { isProxmoxError } from '../../proxmox/errors.ts';
import { requiredTo, studentRole } from '../../proxmox/privileges.ts';
import { replicationPolicySchema, type ReplicationPolicy } from '../placements/index.ts';
import { listOverrideWarnings } from '../replication/index.ts';
import { checkClocks, readNodeTimes } from './checks/clocks.ts';
import {
  listRequirements,
  listTemplateRequirements,
  needsCloudInitPrivilege,
} from './checks/privilege-requirements.ts';
import { checkPrivileges } from './checks/privileges.ts';
import { checkReplicaNames, checkVmids, diagnosePlan, scanForDoctor } from './checks/replicas.ts';
import { checkSharedStorages } from './checks/shared-storages.ts';
import {
  checkStorages,
  checkThinPools,
  listImageStorages,
  listNodesWithoutStorage,
} from './checks/storages.ts';
import { checkStudentRole } from './checks/student-role.ts';
import { checkVersions } from './checks/versions.ts';
import { tryRequest, type RequestResult } from './client.ts';
import { reportOn, type CheckResult } from './results.ts';

/** Data shared by several checks. A failed request fails only the checks that use its result. */
interface DiagnosisContext {
  readonly cluster: ClusterConfig;
  readonly client: ProxmoxClient;
  readonly version: string;
  readonly policy: ReplicationPolicy;
  readonly status: RequestResult<ClusterStatus>;
  readonly definitions: RequestResult<StorageDefinition[]>;
  readonly observation: ClusterObservation;
  readonly readStore: StoreReader | undefined;
}

/**
 * Runs all checks on a cluster. An unreachable cluster yields a single failed check. Any other failed request
 * fails only the checks that depend on it.
 *
 * @param policy - The effective policy. Defaults to the policy in the cluster's configuration.
 * @param readStore - Provides the classes and the evidence for lineage claims. Unproven claims do not count as copies.
 */
export async function diagnoseCluster(
  cluster: ClusterConfig,
  client: ProxmoxClient,
  policy: ReplicationPolicy = replicationPolicySchema.parse(cluster.replication ?? {}),
  readStore?: StoreReader,
): Promise<CheckResult[]> {
  const configChecks = [...checkTlsMode(cluster), ...checkPolicy(cluster, policy)];
  const versionResult = await tryRequest(getVersion(client));
  const { pass, fail } = reportOn('connection');
  if ('failure' in versionResult)
    return [fail(versionResult.failure.code, describeError(versionResult.failure)), ...configChecks];
  const { version } = versionResult.value;
  const connection = pass(`connected to Proxmox VE ${version}`);
  const [status, definitions, observation] = await Promise.all([
    tryRequest(getClusterStatus(client)),
    tryRequest(listStorageDefinitions(client)),
    previewScan(cluster, client, readStore),
  ]);
  const context = { cluster, client, version, policy, status, definitions, observation, readStore };
  const expiryChecks = checkCertificate(cluster, { end: client.certificateEnd(), now: client.clock.now() });
  const versionChecks = checkVersions(version, observation.nodes);
  return [connection, ...versionChecks, ...configChecks, ...expiryChecks, ...(await runChecks(context))];
}

async function previewScan(
  { trust, trustedCopies }: ClusterConfig,
  client: ProxmoxClient,
  readStore: StoreReader | undefined,
): Promise<ClusterObservation> {
  const proven = await previewProof(
    { ...(await scanForDoctor(client)), trust },
    { readStore, trustedCopies },
  );
  return previewVerdicts(proven, { readStore, readPermissions: createPermissionReader({ client }) });
}

async function runChecks(context: DiagnosisContext): Promise<CheckResult[]> {
  const { client, policy, observation } = context;
  const nodes = listOnlineNodes(context);
  const checks = await Promise.all([
    runCheck('nodes', async () => checkMembers(context.status)),
    runCheck('privileges', () => diagnosePrivileges(context)),
    runCheck('time', async () => checkClocks(await readNodeTimes(client, nodes))),
    runCheck('storages', async () => {
      const definitions = unwrap(context.definitions);
      const findings = await Promise.all([
        checkThinPools(client, definitions, nodes),
        checkSharedStorages(client, observation),
      ]);
      return checkStorages(definitions, nodes, findings.flat());
    }),
    ...(observation.reachable
      ? [
          runCheck('vmids', () => diagnoseVmids(context)),
          runCheck('names', async () => [checkReplicaNames(policy, observation.templates, nodes[0] ?? '')]),
          runCheck('templates', () => diagnosePlan(client, { observation, policy })),
          checkTrust(observation),
        ]
      : [[describeScanFailure(observation)]]),
  ]);
  return checks.flat();
}

/** Converts a Proxmox error to a failed check, so that the other checks still run. */
async function runCheck(subject: string, check: () => Promise<CheckResult[]>): Promise<CheckResult[]> {
  try {
    return await check();
  } catch (error) {
    if (!isProxmoxError(error)) throw error;
    return [reportOn(subject).fail(error.code, `cannot run this check: ${error.message}`)];
  }
}

function describeScanFailure({ failure }: ClusterObservation): CheckResult {
  const message = `cannot list nodes and guests: ${failure?.message ?? 'Proxmox returned no data'}`;
  return reportOn('templates').fail(failure?.code ?? 'CHECK_FAILED', message);
}

async function diagnosePrivileges(context: DiagnosisContext): Promise<CheckResult[]> {
  const { cluster, client, version, policy, definitions, observation } = context;
  const { pool } = policy;
  if (pool !== undefined && (await isPoolMissing(client, pool))) {
    const message = `cannot be checked, because the policy's pool ${pool} does not exist; correct the policy or create the pool`;
    return [reportOn('privileges').fail('POOL_NOT_FOUND', message, [`pveum pool add ${quoteShell(pool)}`])];
  }
  const images = listImageStorages('value' in definitions ? definitions.value : []);
  const special = client.isRoot ? [] : listTemplateRequirements(observation.templates, version);
  const classCount = await context.readStore?.(({ prisma }) =>
    prisma.class.count({ where: { clusterId: cluster.id, state: { not: 'DELETED' } } }),
  );
  const general = listRequirements({
    version,
    hasClasses: Boolean(classCount),
    nodes: listOnlineNodes(context),
    storages: images.map(({ storage }) => storage),
    storagesHidden:
      images.length === 0 || listNodesWithoutStorage(images, listOnlineNodes(context)).length > 0,
    pool: policy.pool,
    templates: observation.templates,
    usesCloudInit: needsCloudInitPrivilege(observation),
    studentAccess: await findMissingGuestPrivileges(client, {
      pool: policy.pool,
      privileges: [],
      roles: [studentRole],
    }),
  });
  const machines = await context.readStore?.(({ prisma }) =>
    prisma.classMachine.findMany({
      where: { clusterId: cluster.id, managed: true, state: 'PRESENT' },
      select: { vmid: true },
    }),
  );
  return [
    ...(await checkPrivileges(client, [...general, ...special], version)),
    ...(await checkStudentRole(client, machines?.flatMap(({ vmid }) => vmid ?? []) ?? [], version)),
  ];
}

async function diagnoseVmids({ client, policy, observation }: DiagnosisContext): Promise<CheckResult[]> {
  const taken = observation.guests.map((guest) => guest.vmid);
  return [checkVmids(policy.vmidRange, taken, await getVmidRule(client))];
}

function unwrap<Value>(result: RequestResult<Value>): Value {
  if ('failure' in result) throw result.failure;
  return result.value;
}

function listOnlineNodes({ status }: DiagnosisContext): string[] {
  const members = 'value' in status ? status.value.members : [];
  return members.filter((member) => member.online).map((member) => member.name);
}

function checkTrust({ trust: rule, templates }: ClusterObservation): CheckResult[] {
  const { pass, warn } = reportOn('trust');
  if (rule === undefined) return [checkVerdicts(templates)];
  if (templates.length === 0 || templates.some((template) => isTrusted(rule, template)))
    return [pass('only originals in the trusted pools and VMID ranges are used')];
  const message = `no template matches the trust rule; check its pools and VMID ranges, and that the account has ${requiredTo.readPools} on the pools`;
  return [warn('SOURCE_UNTRUSTED', message)];
}

function checkVerdicts(templates: ClusterObservation['templates']): CheckResult {
  const { pass, warn } = reportOn('trust');
  const obstacle = templates.find(({ verdict }) => verdict?.obstacle)?.verdict?.obstacle;
  if (obstacle) {
    const message = `Template Hub cannot tell who may change new templates, because ${obstacleReasons[obstacle]}`;
    return warn('PERMISSIONS_UNREADABLE', message);
  }
  const refused = templates.flatMap(({ vmid, verdict }) => (verdict && !isInService(verdict) ? vmid : []));
  const list = refused.length > 0 ? `: ${refused.join(', ')}` : '';
  return pass(`new templates of accounts that are limited to some guests are not used${list}`);
}

function checkPolicy(cluster: ClusterConfig, policy: ReplicationPolicy): CheckResult[] {
  const messages = listOverrideWarnings(cluster, policy);
  if (replicationPolicySchema.parse(cluster.replication ?? {}).paused)
    messages.push('replication is paused; to start it, remove "paused: true" from the clusters file');
  return messages.map((message) => reportOn('policy').warn('POLICY_WARNING', message));
}

function checkTlsMode({ id, tls }: ClusterConfig): CheckResult[] {
  if (tls.mode !== 'insecure') return [];
  const message = 'certificate verification is disabled, so credentials can be intercepted';
  return [reportOn('certificate').warn('TLS_UNVERIFIED', message, [`template-hub cluster pin ${id}`])];
}

function checkMembers(result: RequestResult<ClusterStatus>): CheckResult[] {
  const { pass, warn, fail } = reportOn('nodes');
  // The privilege check reports the cause and the fix.
  if ('failure' in result && isProxmoxError(result.failure, 'FORBIDDEN'))
    return [warn('FORBIDDEN', 'the Proxmox account is not allowed to read the cluster status')];
  const { members, quorate } = unwrap(result);
  const offline = members.filter((member) => !member.online).map((member) => member.name);
  const count = `${members.length - offline.length} of ${members.length} nodes online`;
  const [verb, them] = offline.length === 1 ? ['is', 'it'] : ['are', 'them'];
  const outage = `${offline.join(', ')} ${verb} offline`;
  const advice = `start ${them}, or repair the network between the nodes`;
  if (!quorate) {
    const cause = offline.length > 0 ? `. ${outage}: ${advice}` : '';
    const message = `the cluster has no quorum and cannot accept changes (${count})${cause}`;
    return [fail('NO_QUORUM', message, ['pvecm status'])];
  }
  if (offline.length > 0) {
    const message = `${outage}, so nothing is copied to or from ${them}: ${advice}`;
    return [{ ...warn('NODE_OFFLINE', message, ['pvecm status']), nodes: offline }];
  }
  return [pass(members.length === 1 ? 'the only node is online' : `all ${members.length} nodes are online`)];
}

const expiryWarningMs = 30 * 86_400_000;

/**
 * Warns if a cluster's certificate expires within 30 days. `end` and `now` are in epoch milliseconds, and
 * `end` is undefined if no certificate was presented.
 */
export function checkCertificate(
  { id, tls }: Pick<ClusterConfig, 'id' | 'tls'>,
  { end, now }: { end: number | undefined; now: number },
): CheckResult[] {
  if (end === undefined) return [];
  const { pass, warn } = reportOn('certificate');
  const day = new Date(end).toISOString().slice(0, 10);
  if (end - now >= expiryWarningMs) return [pass(`valid until ${day}`)];
  const verb = end > now ? 'expires' : 'expired';
  const message = `${verb} on ${day}: Proxmox VE automatically renews its default certificate in the two weeks before expiry, but you must renew a custom certificate yourself`;
  const commands =
    tls.mode === 'fingerprint' ? [`template-hub cluster pin ${id} --replace   # after the renewal`] : [];
  return [warn('CERTIFICATE_EXPIRING', message, commands)];
}
