import { readClusterAddress } from '../../inventory/record/cluster-address.ts';
import type { StepRow } from '../replication/rows.ts';
import type { Database } from '../../store/database.ts';

/** Writes the row of a copy that has arrived, as the next scan of its cluster would find it. */
export async function writeArrival(database: Database, step: StepRow, now: Date): Promise<void> {
  const { remoteClusterId: clusterId, remoteVmid: vmid, remoteNode: node, name, runId } = step;
  if (clusterId === null || vmid === null) return;
  const data = {
    name,
    node,
    kind: step.guestKind,
    state: 'PRESENT',
    isReplica: false,
    isClassTemplate: false,
    classId: null,
    sourceClusterId: step.clusterId,
    sourceVmid: step.sourceVmid,
    sourceNode: step.sourceNode,
    sourceGeneration: step.sourceGeneration,
    // An id that was used before says nothing about this guest; the next scan fills it in.
    generation: null,
    versionId: null,
    configDigest: null,
    lastVerifiedAt: now,
    missingSince: null,
    reopenedAt: null,
    copiedAt: step.startedAt ?? now,
  } as const;
  const known = await database.template.findFirst({ where: { clusterId, vmid }, orderBy: { id: 'asc' } });
  const clusterIp = await readClusterAddress(database, clusterId);
  const template = known
    ? await database.template.update({ where: { id: known.id }, data })
    : await database.template.create({ data: { ...data, vmid, clusterId, clusterIp } });
  // Callers without access to the source cluster can read this change.
  const detail = 'transferred from another cluster';
  const change = { at: now, templateId: template.id, clusterId, vmid, name, node, runId, detail } as const;
  await database.templateChange.create({ data: { ...change, kind: 'REPLICATED' } });
}
