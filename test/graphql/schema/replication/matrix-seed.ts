import type { Store } from '../../../../src/store/store.ts';

/** Three clusters with 16 nodes and 60 originals each, for a total of 2,880 placements. */
export const matrix = { clusters: 3, nodes: 16, originals: 60 } as const;

const list = (length: number) => Array.from({ length }, (_, index) => index + 1);
const nodes = list(matrix.nodes).map((number) => `node${String(number).padStart(2, '0')}`);

/**
 * Seeds an empty database with the matrix. Originals are assigned to nodes round-robin. The other nodes of
 * each original cycle through four placements: synced, blocked, copying and no replica.
 */
export async function seedMatrix({ prisma }: Store): Promise<void> {
  for (const number of list(matrix.clusters)) {
    const clusterId = `lab${number}`;
    const clusterIp = `10.0.0.${number}`;
    await prisma.cluster.create({
      data: { id: clusterId, name: clusterId, host: clusterIp, status: 'ONLINE' },
    });
    await prisma.node.createMany({
      data: nodes.map((name) => ({ clusterId, name, state: 'ONLINE' as const })),
    });
    const { id: runId } = await prisma.replicationRun.create({ data: { clusterId, trigger: 'TIMER' } });
    const placements = list(matrix.originals).flatMap((original) =>
      nodes.map((node, column) => {
        const offset = (column - original + 1 + matrix.nodes * 4) % matrix.nodes;
        return {
          original,
          node,
          kind: offset === 0 ? 'home' : ['none', 'replica', 'blocked', 'step'][offset % 4],
        };
      }),
    );
    const template = { clusterId, clusterIp, tags: 'lab', diskBytes: 2n ** 33n };
    const rows = placements.map(({ original, node, kind }, index) => {
      const sourceVmid = 9000 + original;
      if (kind === 'home') return { ...template, vmid: sourceVmid, name: `template-${original}`, node };
      if (kind !== 'replica') return undefined;
      const name = `template-${original}-replica`;
      return { ...template, vmid: 20_000 + index, name, node, isReplica: true, sourceVmid };
    });
    await prisma.template.createMany({ data: rows.filter((row) => row !== undefined) });
    const at = placements.filter(({ kind }) => kind === 'blocked');
    const stored = await prisma.template.findMany({ where: { clusterId, isReplica: false } });
    await prisma.planBlocker.createMany({
      data: at.map(({ original, node }) => ({
        clusterId,
        templateId: stored.find(({ vmid }) => vmid === 9000 + original)?.id,
        node,
        subject: 'replicas' as const,
        kind: 'BLOCKED' as const,
        code: 'NO_SPACE',
        message: `The storage on ${node} is full`,
      })),
    });
    const copies = placements.filter(({ kind }) => kind === 'step');
    await prisma.replicationStep.createMany({
      data: copies.map(({ original, node }) => ({
        runId,
        clusterId,
        sourceVmid: 9000 + original,
        targetNode: node,
        phase: 'CLONING' as const,
        method: 'LOCAL_MIGRATE',
        name: `template-${original}-replica`,
        token: `${clusterId}/${original}/${node}`,
        bytesTotal: 2n ** 33n,
        bytesDone: 2n ** 32n,
      })),
    });
  }
}
