import { expect, onTestFinished, test } from 'vitest';
import type { ClusterObservation } from '../../../src/inventory/observation.ts';
import { previewRows } from '../../../src/inventory/record/preview.ts';
import { readReconcileInput, recordObservation } from '../../../src/inventory/record/recorder.ts';
import type { TemplateRow } from '../../../src/inventory/template-rows.ts';
import { cluster, template } from '../../features/replication/plan/support/observed.ts';
import { openTemporaryStore } from '../support/temporary-store.ts';

const original = template({ vmid: 100, node: 'pve1' });
const replica = template({ vmid: 200, node: 'pve2', marker: { generation: original.details?.generation } });
const rebuilt = template({
  vmid: 100,
  node: 'pve1',
  config: { scsi0: 'local:100/base-100-disk-0.raw,size=2G' },
});
const scans: ClusterObservation[] = [
  cluster(original, replica),
  cluster(rebuilt, replica, template({ vmid: 300, node: 'pve3' })),
  { ...cluster(replica), gone: [100, 300] },
];

const withoutWriteTimes = (row: TemplateRow) => ({ ...row, updatedAt: null, lastVerifiedAt: null });

test('a preview gives the rows that recording the scan gives', async () => {
  const { store, remove } = await openTemporaryStore();
  onTestFinished(remove);
  await store.prisma.cluster.create({ data: { id: 'lab', name: 'Lab', host: 'host' } });
  for (const [index, scan] of scans.entries()) {
    const observation = { ...scan, at: (index + 1) * 1000 };
    const options = { name: 'Lab', host: 'host', now: observation.at };
    const preview = previewRows({
      ...(await readReconcileInput(store.prisma, observation, options)),
      observation,
    });
    await recordObservation(store, observation, options);
    const recorded = await store.prisma.template.findMany({ orderBy: { id: 'asc' } });
    expect(preview.map(withoutWriteTimes)).toEqual(recorded.map(withoutWriteTimes));
  }
});

test('a preview of a recorded scan keeps a name that was changed since', () => {
  const input = { observation: cluster(original), host: 'host', classes: [], clusterIds: new Set(['lab']) };
  const rows = previewRows({ ...input, rows: [] }).map((row) => ({ ...row, name: 'renamed' }));
  expect(previewRows({ ...input, rows, isRecorded: true })).toEqual(rows);
});
