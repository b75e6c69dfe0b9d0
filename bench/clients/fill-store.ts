import { openStore } from '../../src/store/store.ts';
import { dataset } from '../read/dataset.ts';

/** Number of runs, and steps per run. */
const runs = { count: 40, steps: 25 } as const;

/** Adds the nodes, runs and steps that client screens show in addition to templates. */
export async function addNodesAndRuns(file: string): Promise<void> {
  const { prisma, close } = await openStore({ url: `file:${file}` });
  const clusters = Array.from({ length: dataset.clusters }, (_, index) => `cluster${index + 1}`);
  await prisma.cluster.updateMany({ data: { version: '9.2.11', quorate: true, lastScanAt: new Date() } });
  await prisma.node.createMany({
    data: clusters.flatMap((clusterId) =>
      Array.from({ length: dataset.nodes }, (_, index) => ({
        clusterId,
        name: `pve${index + 1}`,
        state: 'ONLINE' as const,
      })),
    ),
  });
  for (let iteration = 0; iteration < runs.count; iteration += 1) {
    const clusterId = clusters[iteration % clusters.length] ?? '';
    const bytes = { bytesTotal: 100_000_000_000n, bytesDone: 40_000_000_000n };
    const { id: runId } = await prisma.replicationRun.create({
      data: {
        clusterId,
        trigger: 'TIMER',
        status: 'FINISHED',
        outcome: 'SUCCEEDED',
        stepsTotal: runs.steps,
        ...bytes,
      },
    });
    await prisma.replicationStep.createMany({
      data: Array.from({ length: runs.steps }, (_, step) => ({
        runId,
        clusterId,
        sourceVmid: 101 + 5 * step,
        targetNode: `pve${1 + (step % dataset.nodes)}`,
        method: 'LOCAL_MIGRATE',
        name: `template-${101 + 5 * step}-replica`,
        token: `${iteration}-${step}`,
        phase: 'DONE' as const,
        ...bytes,
      })),
    });
  }
  await close();
}
