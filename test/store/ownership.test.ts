import { chownSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { openStore } from '../../src/store/store.ts';
import { createTempFolder } from '../cli/support.ts';

test('a new database and its WAL files belong to the owner of the directory, even if root creates them', async () => {
  const temporary = createTempFolder();
  const { folder } = temporary;
  onTestFinished(() => temporary.remove());
  if (process.getuid?.() === 0) chownSync(folder, 1234, 1234);
  const store = await openStore({ url: 'file:hub.db', folder });
  await store.prisma.cluster.count();
  const owners = Object.fromEntries(
    readdirSync(folder).map((name) => [name, statSync(join(folder, name)).uid]),
  );
  await store.close();
  const { uid } = statSync(folder);
  expect(owners).toEqual({ 'hub.db': uid, 'hub.db-shm': uid, 'hub.db-wal': uid });
});
