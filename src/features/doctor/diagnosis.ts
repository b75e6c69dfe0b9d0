import type { ClusterConfig } from '../../config/config.ts';
import type { ClusterObservation } from '../../inventory/observation.ts';
import { describeError } from '../../lib/hub-error.ts';
import type { ProxmoxClient } from '../../proxmox/client.ts';
import { getClusterStatus, type ClusterStatus } from '../../proxmox/endpoints/cluster.ts';
import { getVersion } from '../../proxmox/endpoints/nodes.ts';
import { listStorageDefinitions, type StorageDefinition } from '../../proxmox/endpoints/storages.ts';
import { isProxmoxError } from '../../proxmox/errors.ts';
import { replicationPolicySchema, type ReplicationPolicy } from '../replication/index.ts';
import { checkClocks, readNodeTimes } from './checks/clocks.ts';
import {
  listRequirements,
  listRolePrivileges,
  listTemplateRequirements,
} from './checks/privilege-requirements.ts';
import { checkPrivileges, readAccount, readAccountPrivileges } from './checks/privileges.ts';
import {
  checkReplicaNames,
  checkVmids,
  diagnosePlan,
  readVmidRange,
  scanForDoctor,
} from './checks/replicas.ts';
import { checkStorages, listNodesWithoutStorage, listImageStorages } from './checks/storages.ts';
import { tryRequest, type RequestResult } from './client.ts';
import type { DoctorCheck } from './types.ts';

/** What several checks look at. An answer that could not be had fails those checks that ask for it. */
interface DiagnosisContext {
  readonly cluster: ClusterConfig;
  readonly client: ProxmoxClient;
  readonly version: string;
  readonly policy: ReplicationPolicy;
  readonly status: RequestResult<ClusterStatus>;
  readonly definitions: RequestResult<StorageDefinition[]>;
  readonly observation: ClusterObservation;
}

/**
 * Looks at one cluster from all sides. A cluster that cannot be reached gives one failed check; an odd answer fails the
 * checks that need it, and no other.
 *
 * @param policy the one that holds; default: that of the cluster's entry.
 */
export async function diagnoseCluster(
  cluster: ClusterConfig,
  client: ProxmoxClient,
  policy: ReplicationPolicy = replicationPolicySchema.parse(cluster.replication ?? {}),
): Promise<DoctorCheck[]> {
  const trust = checkTlsMode(cluster);
  const found = await tryRequest(getVersion(client));
  if ('failure' in found)
    return [{ level: 'fail', subject: 'connection', message: describeError(found.failure) }, ...trust];
  const { version } = found.value;
  const reached: DoctorCheck = {
    level: 'ok',
    subject: 'connection',
    message: `Proxmox VE ${version} answers`,
  };
  const [status, definitions, observation] = await Promise.all([
    tryRequest(getClusterStatus(client)),
    tryRequest(listStorageDefinitions(client)),
    scanForDoctor(client),
  ]);
  const findings = { cluster, client, version, policy, status, definitions, observation };
  const life = checkCertificate(cluster, { end: client.certificateEnd(), now: client.clock.now() });
  return [reached, ...trust, ...life, ...(await runChecks(findings))];
}

async function runChecks(findings: DiagnosisContext): Promise<DoctorCheck[]> {
  const { client, policy, observation } = findings;
  const checks = await Promise.all([
    runCheck('nodes', async () => checkMembers(findings.status)),
    runCheck('rights', () => diagnosePrivileges(findings)),
    runCheck('time', async () => checkClocks(await readNodeTimes(client, listOnlineNodes(findings)))),
    runCheck('storages', async () => diagnoseStorages(findings)),
    ...(observation.reachable
      ? [
          runCheck('vmids', () => diagnoseVmids(findings)),
          runCheck('names', async () => [diagnoseNames(findings)]),
          runCheck('templates', () => diagnosePlan(client, { observation, policy })),
        ]
      : [[describeScanFailure(observation)]]),
  ]);
  return checks.flat();
}

/** A check whose answers cannot be had, or read, has failed; the others go on. */
async function runCheck(subject: string, look: () => Promise<DoctorCheck[]>): Promise<DoctorCheck[]> {
  try {
    return await look();
  } catch (error) {
    if (!isProxmoxError(error)) throw error;
    return [{ level: 'fail', subject, message: `could not be looked at: ${error.message}` }];
  }
}

function describeScanFailure({ failure }: ClusterObservation): DoctorCheck {
  const message = `nodes and guests could not be looked at: ${failure?.message ?? 'they were not shown'}`;
  return { level: 'fail', subject: 'templates', message };
}

async function diagnosePrivileges(findings: DiagnosisContext): Promise<DoctorCheck[]> {
  const { cluster, client, version, policy, definitions, observation } = findings;
  const images = listImageStorages('value' in definitions ? definitions.value : []);
  const special = client.isRoot ? [] : listTemplateRequirements(observation.templates);
  const general = listRequirements({
    version,
    storages: images.map(({ storage }) => storage),
    storagesHidden:
      images.length === 0 || listNodesWithoutStorage(images, listOnlineNodes(findings)).length > 0,
    pool: policy.pool,
    templates: observation.templates,
  });
  const requirements = [...general, ...special];
  const account = readAccount(cluster);
  const paths = [...new Set(requirements.map(({ path }) => path))];
  const held = await readAccountPrivileges(client, account, paths);
  return checkPrivileges({ requirements, held, account, rolePrivileges: listRolePrivileges(version) });
}

function diagnoseStorages(findings: DiagnosisContext): DoctorCheck[] {
  return checkStorages(unwrap(findings.definitions), listOnlineNodes(findings));
}

async function diagnoseVmids({ client, policy, observation }: DiagnosisContext): Promise<DoctorCheck[]> {
  const range = policy.vmidRange ?? (await readVmidRange(client));
  const taken = observation.guests.map((guest) => guest.vmid);
  return [checkVmids(range, taken)];
}

function diagnoseNames({ policy, observation, status }: DiagnosisContext): DoctorCheck {
  return checkReplicaNames(policy, observation.templates, listOnlineNodes({ status })[0] ?? '');
}

/** @throws what the question failed with */
function unwrap<Value>(answer: RequestResult<Value>): Value {
  if ('failure' in answer) throw answer.failure;
  return answer.value;
}

function listOnlineNodes({ status }: Pick<DiagnosisContext, 'status'>): string[] {
  const members = 'value' in status ? status.value.members : [];
  return members.filter((member) => member.online).map((member) => member.name);
}

function checkTlsMode({ id, tls }: ClusterConfig): DoctorCheck[] {
  if (tls.mode !== 'insecure') return [];
  const message = 'its certificate is not checked: the password can be read on the way';
  return [{ level: 'warn', subject: 'certificate', message, commands: [`hub cluster pin ${id}`] }];
}

function describeAllOnline(nodes: number): string {
  return nodes === 1 ? 'its only node is online' : `all ${nodes} nodes are online`;
}

function checkMembers(answer: RequestResult<ClusterStatus>): DoctorCheck[] {
  // The rights tell it as well, and what gives them.
  if ('failure' in answer && isProxmoxError(answer.failure, 'FORBIDDEN'))
    return [{ level: 'warn', subject: 'nodes', message: 'the state of the cluster may not be read' }];
  const { members, quorate } = unwrap(answer);
  const offline = members.filter((member) => !member.online).map((member) => member.name);
  if (!quorate)
    return [
      { level: 'fail', subject: 'nodes', message: 'the cluster has no quorum: nothing can be written' },
    ];
  if (offline.length > 0)
    return [{ level: 'warn', subject: 'nodes', message: `offline: ${offline.join(', ')}` }];
  return [{ level: 'ok', subject: 'nodes', message: describeAllOnline(members.length) }];
}

/** It is told so long before the end, milliseconds. */
const expiryWarningMs = 30 * 86_400_000;

/** Whether a cluster's certificate ends soon. @param end epoch milliseconds, as `now`; undefined where none was shown. */
export function checkCertificate(
  { id, tls }: Pick<ClusterConfig, 'id' | 'tls'>,
  { end, now }: { end: number | undefined; now: number },
): DoctorCheck[] {
  if (end === undefined) return [];
  const day = new Date(end).toISOString().slice(0, 10);
  if (end - now >= expiryWarningMs)
    return [{ level: 'ok', subject: 'certificate', message: `valid until ${day}` }];
  const verb = end > now ? 'ends' : 'ended';
  const message = `${verb} on ${day}: Proxmox VE renews its own in the last two weeks, any other you renew`;
  const commands = tls.mode === 'fingerprint' ? [`hub cluster pin ${id}   # once it is renewed`] : [];
  return [{ level: 'warn', subject: 'certificate', message, commands }];
}
