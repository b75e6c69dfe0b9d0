import { expect, onTestFinished, test } from 'vitest';
import { addHistories } from '../../../src/inventory/proof/history.ts';
import type { TemplateRow } from '../../../src/inventory/template-rows.ts';
import { cluster, template } from '../../features/replication/plan/support/observed.ts';
import { simulateCluster } from '../support/simulated-cluster.ts';
import { templateRow } from '../support/template-row.ts';
import { openTemporaryStore } from '../support/temporary-store.ts';

interface Situation {
  user?: string;
  node?: string;
  row?: Partial<TemplateRow>;
  isFirstScan?: boolean;
}

test.each<[string, Situation, string | undefined]>([
  ['is read for a new template', {}, 'CONVERTED'],
  ['is unknown without Sys.Audit', { user: 'nobody@pve' }, 'UNKNOWN'],
  ['is not read in the first scan', { isFirstScan: true }, 'UNKNOWN'],
  ['stays open if the request fails', { node: 'unreachable' }, undefined],
  ['is read again if it is still open', { row: { history: null } }, 'CONVERTED'],
  ['is not read again once it is stored', { row: { history: 'RESTORED' } }, undefined],
  [
    'is read for another guest with the VMID',
    { row: { history: 'RESTORED', generation: 'other' } },
    'CONVERTED',
  ],
])('the task history %s', async (_name, { user, node = 'pve1', row, isFirstScan }, expected) => {
  const { store, remove } = await openTemporaryStore();
  onTestFinished(remove);
  const templates = { create: isFirstScan ? [] : [{ vmid: 101, name: 'ubuntu' }] };
  await store.prisma.cluster.create({ data: { id: 'lab', name: 'lab', host: 'lab', templates } });
  const lab = simulateCluster();
  const task = { node: 'pve1', type: 'qmtemplate', id: '100', startTime: 1, endTime: 1, exitStatus: 'OK' };
  await lab.simulator.control({ do: 'add-task', task });

  const observation = cluster(template({ vmid: 100, node }));
  const generation = observation.templates[0]?.details?.generation ?? null;
  const rows = new Map([[100, row && templateRow({ generation, ...row })]]);
  const result = await lab.run(addHistories({ store, client: lab.connect({ user }) }, observation, rows));
  expect(result.templates.map(({ history }) => history)).toEqual([expected]);
});

test('a container with other volumes and no tasks may be a backup, also without creation times', async () => {
  const { store, remove } = await openTemporaryStore();
  onTestFinished(remove);
  const lab = simulateCluster();
  const observation = cluster({ ...template({ vmid: 100, node: 'pve1' }), kind: 'lxc' });
  const rows = new Map([[100, templateRow({ generation: 'other', diskCreatedAt: null, diskBytes: null })]]);
  const result = await lab.run(addHistories({ store, client: lab.connect() }, observation, rows));
  expect(result.templates).toMatchObject([{ history: 'UNKNOWN', mayBeBackup: true }]);
});
