/** Tests importing malicious files and files that are not legacy databases. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { watchMemory } from '../../support/watch-memory.ts';
import { dumpStore, createLegacyDatabase, createImportFixture, runImport } from './support.ts';

let fixture: Awaited<ReturnType<typeof createImportFixture>>;

beforeEach(async () => {
  fixture = await createImportFixture();
});

afterEach(() => fixture.close());

const columns = 'id INTEGER PRIMARY KEY, name TEXT, proxmox_vmid INTEGER, cluster_ip TEXT, node TEXT';

function createFile(sql: string): string {
  return createLegacyDatabase(join(fixture.folder, 'legacy.db'), sql);
}

describe('the legacy importer', () => {
  afterEach(async () => {
    expect((await dumpStore(fixture.store)).templates).toEqual([]);
  });

  it('rejects a FIFO without blocking', async () => {
    const file = join(fixture.folder, 'pipe');
    spawnSync('mkfifo', [file]);
    await expect(runImport(fixture.store, file)).rejects.toThrow(
      'is a pipe, socket or device; use a regular file',
    );
  });

  it('rejects a directory', async () => {
    const file = join(fixture.folder, 'folder');
    mkdirSync(file);
    await expect(runImport(fixture.store, file)).rejects.toThrow('is a directory');
  });

  it('rejects a symbolic link to a device', async () => {
    const file = join(fixture.folder, 'link');
    symlinkSync('/dev/zero', file);
    await expect(runImport(fixture.store, file)).rejects.toThrow('a pipe, socket or device');
  });

  it('rejects a database that contains a 60 MB value, without loading that value', async () => {
    const file = createFile(`CREATE TABLE templates (${columns});
      INSERT INTO templates VALUES (1, hex(zeroblob(30000000)), 100, '10.220.15.249', 'pve1');`);
    const memory = watchMemory();
    await expect(runImport(fixture.store, file)).rejects.toThrow(
      'column "name" of table "templates" contains a 60 MB value, but the limit is 1 MB',
    );
    expect(memory.stop()).toBeLessThan(200_000_000);
  });

  it.each(['templates', 'notes'])('rejects a virtual table named "%s"', async (name) => {
    const file = createFile(`CREATE VIRTUAL TABLE ${name} USING fts5(name);
      CREATE TABLE IF NOT EXISTS templates (${columns});`);
    await expect(runImport(fixture.store, file)).rejects.toThrow(`contains a virtual table ("${name}")`);
  });

  it('rejects a virtual table with an unknown module', async () => {
    const file = createFile(
      `CREATE TABLE templates (${columns}); CREATE VIRTUAL TABLE evil USING fts5(name);`,
    );
    writeFileSync(file, readFileSync(file, 'latin1').replace('USING fts5', 'USING evil'), 'latin1');
    await expect(runImport(fixture.store, file)).rejects.toThrow('contains a virtual table ("evil")');
  });
});

it('imports a WITHOUT ROWID table', async () => {
  const file = createFile(`CREATE TABLE templates (${columns}) WITHOUT ROWID;
    INSERT INTO templates VALUES (1, 'ubuntu', 100, '10.220.15.249', 'pve1');`);
  expect((await runImport(fixture.store, file)).created.templates).toBe(1);
});
