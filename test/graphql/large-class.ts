import type { Store } from '../../src/store/store.ts';

const count = (length: number) => Array.from({ length }, (_, index) => index + 1);

/**
 * Adds a class with a long description, 200 students and a run of 1,000 steps to `cluster1`, and a template with a replica
 * on each of 32 nodes. Returns the IDs of the class and the run.
 */
export async function addLargeClass({ prisma }: Store): Promise<{ classId: number; runId: number }> {
  const clusterId = 'cluster1';
  const { id: classId } = await prisma.class.create({
    data: { clusterId, name: 'Large', description: 'x'.repeat(10_000) },
  });
  await prisma.classMachine.createMany({
    data: count(200).map((number) => ({ clusterId, classId, number, role: 'STUDENT' })),
  });
  const { id: runId } = await prisma.replicationRun.create({
    data: { clusterId, classId, trigger: 'MUTATION', status: 'FINISHED' },
  });
  const step = { runId, clusterId, classId, sourceVmid: 7000, targetNode: 'node1', method: 'LINKED' };
  await prisma.replicationStep.createMany({
    data: count(1000).map((number) => ({ ...step, name: `vm-${number}`, token: `large-${number}` })),
  });
  await prisma.node.createMany({
    data: count(32).map((number) => ({ clusterId, name: `node${number}`, state: 'ONLINE' })),
  });
  const base = { clusterId, classId, name: 'base', isClassTemplate: true };
  const replica = { ...base, isReplica: true, sourceVmid: 7000 };
  await prisma.template.createMany({
    data: [
      { ...base, vmid: 7000, node: 'node1' },
      ...count(31).map((number) => ({ ...replica, vmid: 7000 + number, node: `node${number + 1}` })),
    ],
  });
  return { classId, runId };
}
