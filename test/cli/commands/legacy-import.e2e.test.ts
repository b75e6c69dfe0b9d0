import { createHash } from 'node:crypto';
import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import Database from 'better-sqlite3';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { describeDestination } from '../../../src/cli/commands/legacy-import.ts';
import { findSample, legacyClusters, createTempFolder, runHubInProcess, startHub } from '../support.ts';

let temp: ReturnType<typeof createTempFolder>;

beforeEach(() => {
  temp = createTempFolder();
  writeFileSync(join(temp.folder, 'clusters.json'), JSON.stringify(legacyClusters));
});

afterEach(() => temp.remove());

const database = 'data/template-hub.db';

function hub(...args: string[]) {
  return runHubInProcess(args, { folder: temp.folder });
}

function countRows(table: string): number {
  const store = new Database(join(temp.folder, database), { readonly: true });
  try {
    return store.prepare<[], { count: number }>(`SELECT COUNT(*) AS count FROM ${table}`).get()?.count ?? -1;
  } finally {
    store.close();
  }
}

describe('template-hub import', () => {
  it('imports lab_portal.db and prints a summary', async () => {
    const { code, stdout, stderr } = await hub(
      'import',
      findSample('lab_portal'),
      '--clusters',
      'clusters.json',
    );
    expect(stderr).toBe('');
    expect(code).toBe(0);
    expect(stdout).toContain(': 2 clusters, 36 templates including replicas, 2 classes, 3 VMs\n');
    expect(stdout).toContain(
      'templates 18: created_by_id 999 refers to an unknown user and was imported as null',
    );
    const { stdout: list } = await hub('template', 'list', '--cluster', 'cluster2', '--json');
    expect(JSON.parse(list)).toHaveLength(8);
  });

  it('ends with its database, and with a command that plans from that database', async () => {
    const clusters = legacyClusters.map((cluster, index) => ({ ...cluster, host: `127.0.0.1:${index + 1}` }));
    writeFileSync(join(temp.folder, 'clusters.json'), JSON.stringify(clusters));
    const { stdout } = await hub('import', findSample('lab_portal'), '--database', 'file:./other.db');
    const [file, , command = ''] = stdout.trimEnd().split('\n').slice(-3);
    expect(file).toBe(`  ${join(temp.folder, 'other.db')}`);
    expect(command).toBe('  template-hub replicate plan --database file:./other.db');
    const plan = await hub(...command.trim().split(' ').slice(1), '--json');
    expect(JSON.parse(plan.stdout)).toMatchObject(clusters.map(({ id }) => ({ clusterId: id })));
  });

  it.each([false, true])('names a PostgreSQL database without its secrets (dry run: %s)', (dryRun) => {
    const url = 'postgresql://hub:hunter2@127.0.0.1/hub?sslpassword=hunter2';
    const output = describeDestination({ provider: 'postgresql', url }, { dryRun }).join('\n');
    expect(output).toContain('127.0.0.1/hub');
    expect(output).not.toContain('hunter2');
  });

  it('prints its report as JSON', async () => {
    const { stdout } = await hub('import', findSample('s5_rebuilt'), '--json');
    const report: unknown = JSON.parse(stdout);
    expect(report).toMatchObject({
      dryRun: false,
      created: { clusters: 2, templates: 36, classes: 2, machines: 3 },
      updated: { clusters: 0, templates: 0, classes: 0, machines: 0 },
      unchanged: { clusters: 0, templates: 0, classes: 0, machines: 0 },
      repaired: expect.arrayContaining([
        {
          table: 'templates',
          reason: 'missing columns were imported as false or null: source_vmid, source_node',
        },
      ]),
      skipped: expect.any(Array),
      candidates: expect.arrayContaining([
        {
          id: 5,
          clusterIp: '10.220.15.249',
          vmid: 203,
          node: 'pve1',
          name: 'windows-11-pro-replica-pve1',
          chain: ['windows-11-pro-replica-pve1', 'Windows 11 Pro'],
          originalVmid: 112,
        },
      ]),
    });
  });

  it('changes nothing when the same file is imported again', async () => {
    await hub('import', findSample('lab_portal'));
    const { stdout } = await hub('import', findSample('lab_portal'));
    expect(stdout).toContain(': 0 clusters, 0 templates including replicas, 0 classes, 0 VMs\n');
    expect(stdout).toContain('Unchanged: 2 clusters, 36 templates including replicas, 2 classes, 3 VMs\n');
    expect(countRows('templates')).toBe(36);
  });

  it('neither creates nor modifies the database with --dry-run', async () => {
    const { stdout } = await hub('import', findSample('lab_portal'), '--dry-run');
    expect(stdout).toMatch(/^Would import from .*: 2 clusters, 36 templates/);
    expect(stdout.trimEnd().split('\n').slice(-2)).toEqual([
      expect.stringContaining('Nothing was imported'),
      `  ${join(temp.folder, database)}`,
    ]);
    expect(existsSync(join(temp.folder, 'data'))).toBe(false);
    await hub('import', findSample('s0_before_tracking'));
    const hashDatabase = () =>
      createHash('sha256')
        .update(readFileSync(join(temp.folder, database)))
        .digest('hex');
    const before = hashDatabase();
    await hub('import', findSample('lab_portal'), '--dry-run');
    expect(hashDatabase()).toBe(before);
  });

  it.each([
    ['nothing.db', 'LEGACY_FILE_MISSING'],
    ['clusters.json', 'LEGACY_FILE_UNREADABLE'],
  ])('rejects the file %s with the error code %s', async (file, code) => {
    const outcome = await hub('import', file, '--json');
    expect(outcome.code).toBe(1);
    expect(JSON.parse(outcome.stderr)).toMatchObject({ error: { code } });
  });
});

describe('an import killed mid-transaction', () => {
  /** Far exceeds SQLite's page cache, so pages reach the WAL well before the commit. */
  const rows = 15_000;

  function createLargeDatabase(): string {
    const file = join(temp.folder, 'large.db');
    const legacy = new Database(file);
    legacy.exec(`CREATE TABLE templates (id INTEGER PRIMARY KEY, name VARCHAR(120), proxmox_vmid INTEGER, cluster_ip VARCHAR(45), node VARCHAR(80));
      WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ${rows})
      INSERT INTO templates SELECT i, 'template ' || i, 100 + i, '10.220.15.249', 'pve' || (i % 9) FROM n;`);
    legacy.close();
    return file;
  }

  it('leaves the database unchanged', async () => {
    const file = createLargeDatabase();
    await hub('import', findSample('s0_before_tracking'));
    const log = join(temp.folder, `${database}-wal`);
    const running = startHub(['import', file], { folder: temp.folder });
    await waitUntil(() => existsSync(log) && statSync(log).size > 0);
    running.kill('SIGKILL');
    expect((await running.ended).code).toBeNull();
    expect(countRows('templates')).toBe(2);
    expect((await hub('import', findSample('lab_portal'))).code).toBe(0);
    // One of the two existing rows is also in this sample.
    expect(countRows('templates')).toBe(37);
  });
});

async function waitUntil(condition: () => boolean): Promise<void> {
  while (!condition()) await new Promise((resolve) => setTimeout(resolve, 2));
}
