import { expect, onTestFinished, test } from 'vitest';
import { recordComparisons } from '../../../../src/features/links/handlers/run-steps.ts';
import { openTemporaryStore } from '../../../inventory/support/temporary-store.ts';

test.each([
  ['DRIFTED', 'VERIFIED'],
  ['UNTRUSTED', 'UNTRUSTED'],
] as const)(
  'a link copy that is %s leaves the replica of an earlier build %s',
  async (integrity, earlier) => {
    const { store, remove } = await openTemporaryStore();
    onTestFinished(remove);
    await store.prisma.cluster.createMany({
      data: ['lab', 'edge'].map((id) => ({ id, name: id, host: id })),
    });
    const guest = { clusterId: 'edge', clusterIp: 'edge', name: 'debian', node: 'edge1' };
    await store.prisma.template.createMany({
      data: [
        { ...guest, vmid: 100, sourceClusterId: 'lab', sourceVmid: 9000 },
        { ...guest, vmid: 101, isReplica: true, sourceVmid: 100 },
        { ...guest, vmid: 102, isReplica: true, sourceVmid: 100, state: 'OUTDATED' },
      ],
    });
    const comparisons = [{ vmid: 100, integrity, integrityDetail: 'detail', originSettings: '{}' }];
    await recordComparisons(store, { from: 'lab', to: 'edge', comparisons });
    const rows = await store.prisma.template.findMany({ orderBy: { vmid: 'asc' } });
    expect(rows.map((row) => row.integrity)).toEqual([integrity, integrity, earlier]);
  },
);
