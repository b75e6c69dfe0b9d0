import { copyFileSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import Database from 'better-sqlite3';
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { openStore, type Store } from '../../src/store/store.ts';

let folder: string;
let store: Store;

beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'hub-stop-'));
  store = await openStore({ url: 'file:hub.db', folder });
  await store.prisma.template.create({ data: { name: 'debian', vmid: 100 } });
  store.revision.current();
});

afterEach(() => {
  rmSync(folder, { recursive: true });
});

/** Copies the database file without its WAL, and returns the templates in that copy. */
function readCopy(): unknown[] {
  copyFileSync(join(folder, 'hub.db'), join(folder, 'copy.db'));
  const copy = new Database(join(folder, 'copy.db'));
  const names = copy.prepare('SELECT name FROM templates').pluck().all();
  copy.close();
  return names;
}

describe('closing a SQLite store', () => {
  it('leaves one file with all data', async () => {
    await store.close();
    expect(readdirSync(folder)).toEqual(['hub.db']);
    expect(readCopy()).toEqual(['debian']);
  });

  it('puts all data into that file although another program has it open', async () => {
    const reader = new Database(join(folder, 'hub.db'), { readonly: true });
    onTestFinished(() => void reader.close());
    reader.prepare('SELECT count(*) FROM templates').get();
    await store.close();
    expect(readCopy()).toEqual(['debian']);
  });
});
