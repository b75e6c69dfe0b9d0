import { expect, onTestFinished, test } from 'vitest';
import { executeSql } from '../store/support/release-databases.ts';
import { openTestStore } from '../support/database.ts';
import { loadRelease } from './support/load-release.ts';

test('only an imported row whose source is a base of its class becomes a copy', async () => {
  const { url } = await loadRelease('0.10.0');
  // The recording imported nothing.
  await executeSql(url, 'UPDATE classes SET imported = true');
  for (const [vmid, source] of [
    [401, 111],
    [402, 401],
  ])
    await executeSql(
      url,
      `INSERT INTO templates (id, name, proxmox_vmid, source_vmid, is_class_template, class_id, updated_at)
       VALUES (${vmid}, 'base', ${vmid}, ${source}, true, (SELECT MIN(id) FROM classes), '2024-01-10T08:00:00.000+00:00')`,
    );
  const store = await openTestStore({ url, upgrade: true });
  onTestFinished(() => store.close());

  expect(await store.prisma.template.findMany({ where: { isBaseCopy: true } })).toMatchObject([
    { vmid: 402 },
  ]);
});
