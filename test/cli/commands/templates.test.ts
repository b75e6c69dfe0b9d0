import { expect, it, onTestFinished } from 'vitest';
import { openDefaultStore } from '../../support/database.ts';
import { createTempFolder, runHubInProcess } from '../support.ts';

it.each([
  [{ isReplica: false }, 'original'],
  [{ isReplica: true }, 'synced'],
  [{ isReplica: true, integrity: 'OUTDATED' }, 'outdated'],
  [{ isReplica: false, state: 'MISSING' }, 'deleted'],
  [{ isReplica: true, state: 'ORPHANED' }, 'original deleted'],
  [{ isReplica: true, isClassTemplate: true }, undefined],
] as const)('`template-hub template show` calls %j %s, and keeps the code in JSON', async (row, name) => {
  const temp = createTempFolder();
  onTestFinished(() => temp.remove());
  const store = await openDefaultStore(temp.folder);
  await store.prisma.cluster.create({ data: { id: 'lab', name: 'lab', host: 'lab' } });
  await store.prisma.template.create({ data: { clusterId: 'lab', vmid: 100, name: 'debian', ...row } });
  await store.close();
  const show = async (...flags: string[]) =>
    (await runHubInProcess(['template', 'show', '100', ...flags], temp)).stdout;
  const shown = await show();
  expect(/^ {2}state +(.*)/m.exec(shown)?.[1]).toBe(name);
  expect(shown.includes('integrity')).toBe(name !== 'deleted');
  expect(JSON.parse(await show('--json'))).toMatchObject([{ state: 'PRESENT', ...row }]);
});

it('marks a displaced original, but neither the current one nor its copy made by hand', async () => {
  const temp = createTempFolder();
  onTestFinished(() => temp.remove());
  const store = await openDefaultStore(temp.folder);
  await store.prisma.cluster.create({ data: { id: 'lab', name: 'lab', host: 'lab' } });
  const noble = { clusterId: 'lab', name: 'noble', node: 'pve1', diskBytes: 2 ** 33 };
  await store.prisma.template.createMany({
    data: [
      { ...noble, vmid: 9000, discoveredAt: new Date('2026-01-01') },
      { ...noble, vmid: 9001, discoveredAt: new Date('2026-02-01') },
      { ...noble, vmid: 9002, discoveredAt: new Date('2026-02-01'), node: 'pve2' },
    ],
  });
  await store.close();
  const run = async (...words: string[]) =>
    (await runHubInProcess(['template', ...words], { ...temp, environment: { COLUMNS: '80' } })).stdout;
  expect((await run('list')).match(/^\d+(?= .* displaced)/gm)).toEqual(['9000']);
  expect(await run('show', '9000')).toMatch(/state +displaced\n +displaced by +9001/);
});
