import { readUnrelatedReplicas, type ScanSubject } from '../../inventory/scan/subject.ts';
import { getCluster, type ClusterScanned, type Engine } from '../../jobs/index.ts';
import { adoptTemplate, discardTemplateEdits } from './adoption.ts';
import { createWorkStarter } from './automatic-runs.ts';
import { planBase } from './base-plans.ts';
import { requestConfirmedReplication } from './confirmed-requests.ts';
import { recordDelivery } from './deliveries.ts';
import { readPolicies } from './effective-policy.ts';
import { previewPlan } from './plan-preview.ts';
import { resetPolicy, setPaused, setPolicy } from './policy-changes.ts';
import { recoverTemplate } from './recover.ts';
import { scanAndRefresh } from './refresh.ts';
import { removeReplicas } from './removal-requests.ts';
import type { ReplicationRuntime } from './runtime.ts';
import { readSchedule } from './timers.ts';
import type { Replicator } from './types.ts';

/** Creates the replication service. `parts` contains what other features implement. */
export function createReplicator(
  engine: Engine & ReplicationRuntime,
  parts: Pick<Replicator, 'approveRemovals'>,
): Replicator {
  return {
    scan: (clusterId, vmids, subject) => scanClusters(engine, clusterId, vmids, subject),
    request: (request) => requestConfirmedReplication(engine, request),
    startOutstandingWork: createWorkStarter(engine),
    recordDelivery: (clusterId) => recordDelivery(engine, clusterId),
    plan: (request) => previewPlan(engine, request),
    planBase: (clusterId, registration) => planBase(engine, clusterId, registration),
    pause: (clusterId, by) => setPaused(engine, clusterId, { by }),
    resume: (clusterId) => setPaused(engine, clusterId, null),
    readPolicies: (clusterIds) => readPolicies(engine, clusterIds),
    readSchedule: (clusterIds) => readSchedule(engine, clusterIds),
    setPolicy: (change) => setPolicy(engine, change),
    resetPolicy: (clusterId, request) => resetPolicy(engine, clusterId, request),
    removeReplicas: (request) => removeReplicas(engine, request),
    adoptTemplate: (request) => adoptTemplate(engine, request),
    discardTemplateEdits: (request) => discardTemplateEdits(engine, request),
    recoverTemplate: (request) => recoverTemplate(engine, request),
    approveRemovals: async (request) =>
      parts.approveRemovals({ ...request, clusterId: getCluster(engine, request.clusterId).id }),
  };
}

function scanClusters(
  engine: ReplicationRuntime,
  clusterId?: string,
  vmids: readonly number[] = [],
  subject?: ScanSubject,
): Promise<ClusterScanned[]> {
  const clusters = clusterId === undefined ? [...engine.clusters.values()] : [getCluster(engine, clusterId)];
  return Promise.all(
    clusters.map(async (cluster) => {
      const except = await readUnrelatedReplicas(engine.store.prisma, cluster.id, subject);
      cluster.reader.note(subject || vmids.length > 0 ? 'request-made' : 'scan-requested', { except });
      cluster.client.retryCredentials();
      const observation = await cluster.reader.withNewTemplates(vmids, () =>
        scanAndRefresh({ engine, cluster }),
      );
      return {
        clusterId: cluster.id,
        reached: observation.reachable && !observation.guestsHidden,
        templates: observation.templates.length,
        errorCode: observation.failure?.code,
        errorMessage: observation.failure?.message,
      };
    }),
  );
}
