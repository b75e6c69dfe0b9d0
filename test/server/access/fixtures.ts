import { listProblems } from '../../../src/features/status/index.ts';
import { systemClock } from '../../../src/lib/clock.ts';
import type { Store } from '../../../src/store/store.ts';

/** IDs of the fixtures in one cluster. */
export interface AccessFixtures {
  readonly clusterId: string;
  /** The activity cursor from before the fixtures were created. */
  readonly cursor: string;
  readonly classId: number;
  readonly problemKey: string;
  readonly runId: number;
  readonly templateId: number;
  readonly vmid: number;
}

function writeFamily(clusterId: string): string {
  const originals = { vmids: [4711], clusters: [clusterId] };
  return JSON.stringify({ name: `family-of-${clusterId}`, originals, version: { from: 'CREATED' } });
}

/**
 * Adds rows of every kind to a cluster. Their names contain the cluster ID so that tests can detect leaks.
 */
export async function addAccessFixtures(store: Store, clusterId: string): Promise<AccessFixtures> {
  const { prisma, changes } = store;
  const cursor = await changes.findEnd();
  const { host: clusterIp } = await prisma.cluster.findUniqueOrThrow({ where: { id: clusterId } });
  const node = `node-of-${clusterId}`;
  await prisma.node.create({ data: { clusterId, name: node, state: 'ONLINE' } });
  const storage = { clusterId, node, name: `storage-of-${clusterId}`, type: 'dir', content: 'images' };
  await prisma.storage.create({ data: { ...storage, shared: false, active: true, enabled: true } });
  await prisma.pendingRemoval.create({
    data: {
      clusterId,
      vmid: 4712,
      name: 'retired',
      node: `node-of-${clusterId}`,
      cause: 'RETIRED',
      basis: '',
      passedGate: false,
      needsApproval: true,
    },
  });
  const created = await prisma.class.create({
    data: { name: `class of ${clusterId}`, clusterId, sourceVmid: 4711, vmidFirst: 10_000, vmidLast: 10_099 },
  });
  const family = await prisma.family.create({
    data: { name: `family-of-${clusterId}`, spec: writeFamily(clusterId) },
  });
  const version = await prisma.familyVersion.create({
    data: { familyId: family.id, name: '1', firstSeenAt: new Date() },
  });
  const clone = { clusterId, vmid: 4800, node, name: `clone on ${clusterId}`, linked: true };
  await prisma.versionClone.create({ data: { ...clone, versionId: version.id } });
  const template = await prisma.template.create({
    data: {
      name: 'same-name',
      vmid: 4711,
      node,
      clusterId,
      clusterIp,
      classId: created.id,
      versionId: version.id,
    },
  });
  await prisma.template.create({
    data: {
      name: `replica on ${clusterId}`,
      vmid: 4712,
      node: `${node}-2`,
      clusterId,
      clusterIp,
      isReplica: true,
      sourceVmid: 4711,
      sourceNode: node,
    },
  });
  const blocker = {
    clusterId,
    templateId: template.id,
    node: `${node}-3`,
    code: 'NO_SPACE',
    message: clusterId,
  };
  await prisma.planBlocker.create({ data: { ...blocker, subject: 'replicas', kind: 'BLOCKED' } });
  const run = await prisma.replicationRun.create({
    data: {
      clusterId,
      trigger: 'TIMER',
      status: 'FINISHED',
      outcome: 'FAILED',
      kind: 'REPLICATION',
      finishedAt: new Date('2026-01-02T00:00:00Z'),
    },
  });
  await prisma.replicationStep.create({
    data: {
      runId: run.id,
      clusterId,
      sourceVmid: 4711,
      targetNode: `${node}-2`,
      method: 'LOCAL',
      name: `step of ${clusterId}`,
      token: `token-${clusterId}`,
    },
  });
  await prisma.templateChange.create({
    data: {
      at: new Date(),
      kind: 'DISCOVERED',
      clusterId,
      templateId: template.id,
      vmid: 4711,
      name: `change of ${clusterId}`,
      node,
    },
  });
  const problems = await listProblems(store, systemClock, clusterId);
  const problemKey = problems.find((problem) => problem.clusterId === clusterId)?.key ?? '';
  return {
    clusterId,
    cursor,
    problemKey,
    classId: created.id,
    runId: run.id,
    templateId: template.id,
    vmid: 4711,
  };
}
