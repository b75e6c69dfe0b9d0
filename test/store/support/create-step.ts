import type { Store } from '../../../src/store/store.ts';

/** Creates a run with one step in an existing cluster. */
export async function createStep({ prisma }: Pick<Store, 'prisma'>, clusterId: string): Promise<void> {
  const step = { clusterId, sourceVmid: 111, targetNode: 'pve1', method: 'LOCAL', name: 'x', token: 't' };
  await prisma.replicationRun.create({ data: { clusterId, trigger: 'TIMER', steps: { create: step } } });
}
