import { chmodSync, mkdtempSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { loadConfig } from '../../src/config/loader.ts';
import { openStore } from '../../src/store/store.ts';

let folder: string;
let umask: number;

beforeEach(() => {
  umask = process.umask(0o022);
  folder = mkdtempSync(join(tmpdir(), 'hub-private-'));
});

afterEach(() => {
  process.umask(umask);
  rmSync(folder, { recursive: true });
});

function readMode(path: string): string {
  return (statSync(join(folder, path)).mode & 0o777).toString(8);
}

it('the database file, its WAL and its parent directories are created with owner-only permissions', async () => {
  const store = await openStore({ url: 'file:./new/data/hub.db', folder });
  await store.prisma.lease.create({ data: { name: 'any', owner: 'x', expiresAt: new Date(0) } });
  const files = readdirSync(join(folder, 'new/data'));
  expect(files).toEqual(['hub.db', 'hub.db-shm', 'hub.db-wal']);
  expect(files.map((file) => readMode(`new/data/${file}`))).toEqual(['600', '600', '600']);
  expect([readMode('new'), readMode('new/data')]).toEqual(['700', '700']);
  await store.close();
});

it('opening a world-readable database restricts its files to their owner', async () => {
  const older = await openStore({ url: 'file:./hub.db', folder });
  const files = readdirSync(folder);
  for (const file of files) chmodSync(join(folder, file), 0o644);
  const store = await openStore({ url: 'file:./hub.db', folder });
  expect(files.map(readMode)).toEqual(['600', '600', '600']);
  await Promise.all([store.close(), older.close()]);
});

it('loadConfig warns about a world-readable clusters file unless the file is in a private directory', () => {
  const file = join(folder, 'clusters.json');
  const load = () => loadConfig({ environment: {}, folder });
  writeFileSync(file, '[]', { mode: 0o644 });
  expect(load()).toMatchObject({ openFiles: [], warnings: [] });
  chmodSync(folder, 0o755);
  const warning = `${file} contains secrets and is readable by all users. Run: chmod 600 ${file}`;
  expect(load()).toMatchObject({ openFiles: [file], warnings: [warning] });
  chmodSync(file, 0o600);
  expect(load()).toMatchObject({ openFiles: [], warnings: [] });
});
