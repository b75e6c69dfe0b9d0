import { mkdirSync, mkdtempSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { readBundledMigrations } from '../../src/store/migrations.ts';
import { isUnchanged } from '../../src/store/revision.ts';
import { migrateSqlite } from '../../src/store/sqlite/migrations.ts';
import { openStore, type Store } from '../../src/store/store.ts';

let folder: string;
const opened: Store[] = [];

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'hub-store-'));
});

afterEach(async () => {
  for (const store of opened.splice(0)) await store.close();
  rmSync(folder, { recursive: true, force: true });
});

async function open(): Promise<Store> {
  const store = await openStore({ url: 'file:./deep/hub.db', folder });
  opened.push(store);
  return store;
}

describe('a store on SQLite', () => {
  it('applies migrations only when the database is first opened', async () => {
    const first = await open();
    expect(first.appliedMigrations.length).toBeGreaterThan(0);
    expect((await open()).appliedMigrations).toEqual([]);
  });

  it('upgrades an older database only on request, and only after a backup', async () => {
    const migrations = readBundledMigrations('sqlite');
    const older = migrations.slice(0, -1);
    const file = join(folder, 'old.db');
    const [url, backup] = [`file:${file}`, `${file}.before-${migrations.at(-1)?.name}`];
    migrateSqlite(file, older);
    const before = readFileSync(file);

    await expect(openStore({ url })).rejects.toMatchObject({ code: 'DATABASE_OUTDATED' });
    mkdirSync(backup);
    await expect(openStore({ url, upgrade: true })).rejects.toMatchObject({ cause: { code: 'EISDIR' } });
    expect(readFileSync(file).equals(before)).toBe(true);

    rmSync(backup, { recursive: true });
    opened.push(await openStore({ url, upgrade: true }));
    expect(opened[0]?.appliedMigrations).toHaveLength(1);
    expect(statSync(backup).mode & 0o777).toBe(0o600);
    expect(migrateSqlite(backup, older)).toEqual([]);
  });

  it('configures the connection with the required pragmas', async () => {
    const { prisma } = await open();
    expect(await prisma.$queryRawUnsafe('PRAGMA journal_mode')).toEqual([{ journal_mode: 'wal' }]);
    expect(await prisma.$queryRawUnsafe('PRAGMA foreign_keys')).toMatchObject([{ foreign_keys: 1n }]);
    expect(await prisma.$queryRawUnsafe('PRAGMA busy_timeout')).toMatchObject([{ timeout: 0n }]);
  });

  it('does not change the database revision for uncommitted writes', async () => {
    const { revision, transaction } = await open();
    const before = revision.current();
    const failing = transaction(async ({ lease }) => {
      await lease.create({ data: { name: 'a', owner: 'test', expiresAt: new Date(0) } });
      expect(revision.current()).toBe(before);
      throw new RangeError('roll back');
    });
    await expect(failing).rejects.toThrow(RangeError);
    expect(revision.current()).toBe(before);
  });

  it('persists writes that are made after a failed commit', async () => {
    const [store, other] = [await open(), await open()];
    const failing = store.transaction(async (database) => {
      await database.$executeRaw`PRAGMA defer_foreign_keys = ON`;
      await database.replicationRun.create({ data: { clusterId: 'unknown', trigger: 'TIMER' } });
    });
    await expect(failing).rejects.toThrow();
    await store.prisma.template.create({ data: { name: 'a', vmid: 100 } });
    expect(await other.prisma.template.count()).toBe(1);
  });

  it('rejects a second template with the same cluster, address, node and VMID', async () => {
    const { prisma } = await open();
    const row = { name: 'a', vmid: 100, clusterIp: '127.0.0.1', node: 'pve1' };
    await prisma.cluster.createMany({
      data: ['a', 'b'].map((id) => ({ id, name: id, host: row.clusterIp })),
    });
    for (const clusterId of [null, 'a', 'b']) {
      const data = { ...row, clusterId };
      await prisma.template.create({ data });
      await expect(prisma.template.create({ data })).rejects.toMatchObject({ code: 'P2002' });
    }
  });

  it('rolls back a failed transaction', async () => {
    const store = await open();
    const work = store.transaction(async (database) => {
      await database.template.create({ data: { name: 'a', vmid: 100 } });
      throw new Error('stop');
    });
    await expect(work).rejects.toThrow('stop');
    expect(await store.prisma.template.count()).toBe(0);
  });

  it('lets a transaction wait for a slow one that has the connection', async () => {
    const store = await open();
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    onTestFinished(() => void vi.useRealTimers());
    const slow = store.transaction(async ({ template }) => {
      await template.create({ data: { name: 'a', vmid: 100 } });
      await vi.advanceTimersByTimeAsync(5 * 60_000);
    });
    const [, count] = await Promise.all([slow, store.transaction(({ template }) => template.count())]);
    expect(count).toBe(1);
  });

  it('detects table changes made by any connection, even after the database is reopened', async () => {
    const [store, other] = [await open(), await open()];
    const before = store.revision.current();
    await other.prisma.template.create({ data: { name: 'a', vmid: 100 } });
    await store.prisma.template.updateMany({ data: { name: 'b' } });
    const after = store.revision.current();
    expect(isUnchanged(['templates'], before, after)).toBe(false);
    expect(isUnchanged(['clusters', 'replication_runs'], before, after)).toBe(true);
    await other.prisma.template.deleteMany();
    expect(isUnchanged(['templates'], after, store.revision.current())).toBe(false);
  });

  it("changes a table's version counter when a cascading delete removes rows from that table", async () => {
    const { prisma, revision } = await open();
    await prisma.cluster.create({
      data: { id: 'lab', name: 'Lab', host: '127.0.0.1', nodes: { create: { name: 'pve1' } } },
    });
    const before = revision.current();
    await prisma.cluster.deleteMany();
    expect(isUnchanged(['nodes'], before, revision.current())).toBe(false);
  });

  it('changes the database revision when any connection commits a write, but not on reads', async () => {
    const [store, other] = [await open(), await open()];
    const before = store.revision.current();
    await store.prisma.template.count();
    await store.transaction((database) => database.template.count());
    expect(store.revision.current()).toBe(before);
    await store.prisma.template.create({ data: { name: 'a', vmid: 100 } });
    const after = store.revision.current();
    expect(after).not.toBe(before);
    await other.transaction((database) => database.template.deleteMany());
    expect(store.revision.current()).not.toBe(after);
  });
});
