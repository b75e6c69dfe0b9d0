import { join } from 'node:path';
import { expect, it } from 'vitest';
import { openStore } from '../../../src/store/store.ts';
import { createTempFolder, runHubInProcess } from '../support.ts';

it('the CLI lists running servers with their start times and clusters', async () => {
  const temp = createTempFolder();
  const store = await openStore({ url: `file:${join(temp.folder, 'hub.db')}` });
  const now = Date.now();
  const times = { startedAt: new Date(now - 3_600_000), expiresAt: new Date(now + 60_000) };
  await store.prisma.cluster.create({ data: { id: 'lab', name: 'Lab', host: 'lab.test' } });
  await store.prisma.server.create({ data: { owner: 'hub1.test/7/x', clusterIds: '["lab"]', ...times } });
  await store.close();

  const options = { folder: temp.folder, environment: { DATABASE_URL: 'file:./hub.db' } };
  const shown = await runHubInProcess(['servers'], options);
  expect(shown).toMatchObject({ code: 0, stderr: '' });
  expect(shown.stdout).toMatch(/hub1\.test +7 +1h ago +lab/);
  const { stdout } = await runHubInProcess(['servers', '--json'], options);
  const startedAt = times.startedAt.toISOString();
  expect(JSON.parse(stdout)).toEqual([{ host: 'hub1.test', pid: 7, startedAt, clusters: ['lab'] }]);
  temp.remove();
});
