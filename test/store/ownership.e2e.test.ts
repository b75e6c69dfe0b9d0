/** These tests prove most as root, which CI gives up for `npm test`. */
import { chownSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { writeFingerprint } from '../../src/config/file-editor.ts';
import { createVault, openKeyFile } from '../../src/lib/vault.ts';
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

test('the key file belongs to the owner of the database, even if root creates and rotates it', () => {
  const temporary = createTempFolder();
  onTestFinished(() => temporary.remove());
  const database = join(temporary.folder, 'hub.db');
  writeFileSync(database, '');
  if (process.getuid?.() === 0) chownSync(database, 1234, 1234);
  const vault = createVault(openKeyFile(database));
  vault.encrypt('a secret');
  vault.rotate?.();
  expect(statSync(`${database}.key`).uid).toBe(statSync(database).uid);
});

test('writeFingerprint preserves file ownership, even when run as root', () => {
  const temporary = createTempFolder();
  onTestFinished(() => temporary.remove());
  const file = join(temporary.folder, 'clusters.yaml');
  writeFileSync(file, '- id: lab\n');
  const { uid, gid } = statSync(file);
  // Only root can change a file's owner.
  const owner = uid === 0 ? { uid: 12_345, gid: 54_321 } : { uid, gid };
  chownSync(file, owner.uid, owner.gid);
  expect(writeFingerprint(file, 'lab', ['AB:CD'])).toBe(true);
  expect(statSync(file)).toMatchObject(owner);
});
