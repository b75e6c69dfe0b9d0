import { z } from 'zod';
import type { ReasonCode } from '../../../guests/index.ts';
import { readClusterFacts } from '../../../inventory/cluster-facts.ts';
import type { ClusterObservation } from '../../../inventory/observation.ts';
import { createTemplateCache } from '../../../inventory/scan/cache.ts';
import { observeCluster } from '../../../inventory/scan/scanner.ts';
import type { ProxmoxClient } from '../../../proxmox/client.ts';
import {
  formatReplicaName,
  planReplication,
  sanitizeGuestName,
  type PlannedPlacement,
  type ReplicationPolicy,
} from '../../replication/index.ts';
import { orUndefined } from '../client.ts';
import type { DoctorCheck } from '../types.ts';

/** Told by checks of their own. */
const separatelyCheckedCodes: ReadonlySet<ReasonCode> = new Set<ReasonCode>([
  'NODE_OFFLINE',
  'RIGHT_MISSING',
]);

/** More of them are in the plan. */
const maxMessages = 10;

/** The cluster as a scan sees it. */
export function scanForDoctor(client: ProxmoxClient): Promise<ClusterObservation> {
  const { clusterId, clock } = client;
  return observeCluster({ client, clusterId, known: [], cache: createTemplateCache(), clock });
}

/** What a first run would meet: copies that are not possible, and what deserves a look of those that are. */
export async function diagnosePlan(
  client: ProxmoxClient,
  { observation, policy }: { observation: ClusterObservation; policy: ReplicationPolicy },
): Promise<DoctorCheck[]> {
  const { nodes, storages, templates, guestsHidden } = observation;
  if (guestsHidden) return [{ level: 'fail', subject: 'templates', message: guestsHidden.message }];
  const facts = await readClusterFacts({
    client,
    guests: templates.flatMap(({ details }) => details ?? []),
    nodes: nodes.filter(({ state }) => state === 'ONLINE').map(({ name }) => name),
    storages,
  });
  const plan = planReplication({ observation, policy, facts, rows: [], running: [] });
  const remarks = plan.remarks.map((message): DoctorCheck => ({ level: 'warn', subject: 'policy', message }));
  return [...remarks, ...checkPlacements(plan.placements)];
}

/** A check for each sentence that the plan says. Pure. */
export function checkPlacements(placements: readonly PlannedPlacement[]): DoctorCheck[] {
  const messages = [
    ...placements.flatMap(({ status, reason }) =>
      status === 'NOT_POSSIBLE' && reason && !separatelyCheckedCodes.has(reason.code) ? [reason.message] : [],
    ),
    ...placements.flatMap(({ warnings = [] }) => warnings.map(({ message }) => message)),
  ];
  const unique = [...new Set(messages)];
  if (unique.length === 0) {
    // What other checks tell stands in the way.
    if (placements.some(({ status }) => status === 'NOT_POSSIBLE')) return [];
    return [{ level: 'ok', subject: 'templates', message: 'nothing stands in the way of their copies' }];
  }
  const more = unique.length - maxMessages;
  const rest = more > 0 ? [`${more} more are in the plan: hub replicate plan`] : [];
  return [...unique.slice(0, maxMessages), ...rest].map((message) => ({
    level: 'warn',
    subject: 'templates',
    message,
  }));
}

/** Templates whose copies cannot be named as the pattern says. */
export function checkReplicaNames(
  policy: ReplicationPolicy,
  templates: readonly { name: string; vmid: number }[],
  node: string,
): DoctorCheck {
  const changed = templates.flatMap(({ name, vmid }) => {
    const plain = policy.namePattern
      .replaceAll('<name>', name)
      .replaceAll('<node>', node)
      .replaceAll('<vmid>', `${vmid}`);
    const given = formatReplicaName(policy.namePattern, { name, node, vmid });
    return plain === given && sanitizeGuestName(plain) === plain
      ? []
      : [`${plain} (${vmid}) becomes ${given}`];
  });
  if (changed.length === 0)
    return { level: 'ok', subject: 'names', message: 'copies can be named as the pattern says' };
  return {
    level: 'warn',
    subject: 'names',
    message: `names are cut to what Proxmox allows: ${changed.join('; ')}`,
  };
}

/** A range of VMIDs, both ends included. */
export interface VmidRange {
  readonly first: number;
  readonly last: number;
}

/** The range that replicas get their VMIDs from, against those that are taken. */
export function checkVmids(range: VmidRange, taken: readonly number[]): DoctorCheck {
  const used = taken.filter((vmid) => vmid >= range.first && vmid <= range.last).length;
  const size = range.last - range.first + 1;
  const where = `VMIDs ${range.first} to ${range.last}`;
  if (size < 1 || used >= size) {
    const message = `no VMID is free in ${where}: widen vmidRange in the clusters file, or next-id of the datacenter`;
    return { level: 'fail', subject: 'vmids', message };
  }
  if (size - used < 50)
    return { level: 'warn', subject: 'vmids', message: `only ${size - used} of ${where} are free` };
  return { level: 'ok', subject: 'vmids', message: `${size - used} of ${where} are free` };
}

const clusterOptionsSchema = z.looseObject({ 'next-id': z.unknown() });

/** The datacenter's range of free VMIDs, or Proxmox's own. */
export async function readVmidRange(client: ProxmoxClient): Promise<VmidRange> {
  const options = await orUndefined(
    client.call({ method: 'GET', path: '/cluster/options', schema: clusterOptionsSchema }),
  );
  const text = JSON.stringify(options?.['next-id'] ?? '');
  const read = (key: string, otherwise: number) =>
    Number(new RegExp(`${key}"?[=:]"?(\\d+)`).exec(text)?.[1] ?? otherwise);
  return { first: read('lower', 100), last: read('upper', 1_000_000) - 1 };
}
