import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import Database from 'better-sqlite3';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { z } from 'zod';
import {
  findSample,
  createTempFolder,
  runHub,
  runHubInProcess,
  startHub,
  type RunningHub,
} from '../../support.ts';

let temp: ReturnType<typeof createTempFolder>;
let servers: RunningHub[] = [];
beforeEach(() => {
  temp = createTempFolder();
});
afterEach(async () => {
  for (const server of servers) server.kill('SIGKILL');
  await Promise.all(servers.map(({ ended }) => ended));
  servers = [];
  temp.remove();
});

const apiToken = '0123456789abcdef0123456789abcdef';
const tempPath = (name: string) => join(temp.folder, name);
const hub = (...args: string[]) => runHubInProcess(args, { folder: temp.folder });

/** Starts an offline server on the test database. */
async function serve(): Promise<{ server: RunningHub; url: string }> {
  // The test exceeds the default mutation rate limit.
  const environment = { API_TOKEN: apiToken, MUTATIONS_PER_MINUTE: '0' };
  const server = startHub(['serve', '--offline', '--port', '0', '--json'], { ...temp, environment });
  servers.push(server);
  const [, url = ''] = await server.waitFor(/^\{"url":"(.*)"\}$/);
  return { server, url };
}

/** Creates tokens sequentially until stopped and counts the acknowledged writes. */
function keepWriting(url: string) {
  let written = 0;
  const end = new AbortController();
  const query = `mutation ($name: String!) {
    createToken(input: { name: $name, role: VIEWER, expiresAt: "2999-01-01T00:00:00Z" }) { token }
  }`;
  const writing = (async () => {
    while (!end.signal.aborted) {
      const response = await fetch(`${url}/graphql`, {
        method: 'POST',
        headers: { 'content-type': 'application/json', authorization: `Bearer ${apiToken}` },
        body: JSON.stringify({ query, variables: { name: `token ${written}` } }),
      });
      const text = await response.text();
      if (!/"token":"thub_/.test(text)) throw new Error(text);
      written += 1;
    }
  })();
  return {
    written: () => written,
    untilWritten: (count: number) => Promise.race([writing, waitUntil(() => written >= count)]),
    stop: () => {
      end.abort();
      return writing;
    },
  };
}

async function waitUntil(condition: () => boolean): Promise<void> {
  while (!condition()) await new Promise((resolve) => setTimeout(resolve, 10));
}

function inspectDatabase(file: string): {
  integrity: unknown;
  tokens: number;
  templates: number;
  journal: unknown;
} {
  const database = new Database(file, { readonly: true });
  try {
    const count = (table: string) =>
      z.int().parse(database.prepare(`SELECT count(*) FROM ${table}`).pluck().get());
    const integrity = database.pragma('integrity_check', { simple: true });
    const journal = database.pragma('journal_mode', { simple: true });
    return { integrity, journal, tokens: count('api_tokens'), templates: count('templates') };
  } finally {
    database.close();
  }
}

describe('template-hub backup', () => {
  it('takes a consistent snapshot while a server is writing', async () => {
    await hub('import', findSample('lab_portal'));
    const { url } = await serve();
    const writer = keepWriting(url);
    await writer.untilWritten(3);
    for (const name of ['one.db', 'two.db', 'three.db']) {
      const before = writer.written();
      expect(await runHub(['backup', name], temp)).toMatchObject({ code: 0, stderr: '' });
      const found = inspectDatabase(tempPath(name));
      expect(found).toMatchObject({ integrity: 'ok', journal: 'delete', templates: 36 });
      expect(found.tokens).toBeGreaterThanOrEqual(before);
      expect(found.tokens).toBeLessThanOrEqual(writer.written() + 1);
    }
    await writer.stop();
    expect(writer.written()).toBeGreaterThan(inspectDatabase(tempPath('one.db')).tokens);
  });

  it('writes a single file with mode 0600 and prints its path', async () => {
    await hub('import', findSample('lab_portal'));
    const { stdout } = await hub('backup', 'backup.db');
    expect(stdout).toMatch(/^Wrote and verified \S+\/backup\.db \(\d+ KiB\)\.\n/);
    expect(statSync(tempPath('backup.db')).mode & 0o777).toBe(0o600);
    expect(readdirSync(temp.folder).sort()).toEqual(['backup.db', 'data']);
  });

  it('reminds the user to back up the encryption key separately', async () => {
    await hub('import', findSample('lab_portal'));
    writeFileSync(tempPath('data/template-hub.db.key'), 'a key', { mode: 0o600 });
    const { stdout } = await hub('backup', 'backup.db');
    expect(stdout).toContain(`Back it up separately: ${tempPath('data/template-hub.db.key')}\n`);
  });

  it.each([
    ['data', 'BACKUP_EXISTS', 'is a directory. Specify a file path'],
    ['old/backup.db', 'NO_FOLDER', 'Create it first'],
  ])('rejects the target path %s', async (target, code, message) => {
    await hub('import', findSample('lab_portal'));
    const { error } = JSON.parse((await hub('backup', target, '--force', '--json')).stderr);
    expect(error).toEqual({ code, message: expect.stringContaining(message) });
  });

  it('overwrites a file only with --force and never overwrites the database', async () => {
    await hub('import', findSample('lab_portal'));
    writeFileSync(tempPath('backup.db'), 'something else');
    const rejected = await hub('backup', 'backup.db', '--json');
    expect(JSON.parse(rejected.stderr)).toMatchObject({ error: { code: 'BACKUP_EXISTS' } });
    expect(readFileSync(tempPath('backup.db'), 'utf8')).toBe('something else');
    expect(await hub('backup', 'backup.db', '--force')).toMatchObject({ code: 0 });
    expect(inspectDatabase(tempPath('backup.db')).templates).toBe(36);
    expect(statSync(tempPath('backup.db')).mode & 0o777).toBe(0o600);
    expect(await hub('backup', 'data/template-hub.db', '--force')).toMatchObject({ code: 1 });
    expect(inspectDatabase(tempPath('data/template-hub.db')).templates).toBe(36);
  });

  it('fails without leaving a file if the database is corrupt', async () => {
    await hub('import', findSample('lab_portal'));
    damage(tempPath('data/template-hub.db'));
    const { code, stderr } = await hub('backup', 'backup.db', '--json');
    expect(code).toBe(1);
    expect(JSON.parse(stderr)).toMatchObject({ error: { code: 'DATABASE_DAMAGED' } });
    expect(readdirSync(temp.folder)).toEqual(['data']);
  });

  it('reads the database location from DATABASE_URL_FILE', async () => {
    await hub('import', findSample('lab_portal'), '--database', 'file:./elsewhere.db');
    writeFileSync(tempPath('url'), 'file:./elsewhere.db\n', { mode: 0o600 });
    const environment = { DATABASE_URL_FILE: 'url' };
    const { stdout } = await runHubInProcess(['backup', 'backup.db', '--json'], { ...temp, environment });
    expect(JSON.parse(stdout)).toMatchObject({
      database: tempPath('elsewhere.db'),
      file: tempPath('backup.db'),
    });
  });

  it.each([
    ['a missing database', 'nothing.db', 'DATABASE_MISSING'],
    ["another application's database", findSample('lab_portal'), 'DATABASE_UNRECOGNIZED'],
  ])('rejects %s', async (_name, file, code) => {
    const { stderr } = await hub('backup', 'backup.db', '--database', `file:${file}`, '--json');
    expect(JSON.parse(stderr)).toMatchObject({ error: { code } });
    expect(existsSync(tempPath('backup.db'))).toBe(false);
  });
});

/** Overwrites pages in the middle of a SQLite file. */
function damage(file: string): void {
  const bytes = readFileSync(file);
  bytes.fill(0xff, 4096 * 3, 4096 * 12);
  writeFileSync(file, bytes);
}

describe('template-hub restore', () => {
  it('restores all data if the database no longer exists', async () => {
    await hub('import', findSample('lab_portal'));
    await hub('backup', 'backup.db');
    const environment = { DATABASE_URL: 'file:./other/place.db' };
    const restored = await runHubInProcess(['restore', 'backup.db'], { ...temp, environment });
    expect(restored.stdout).toMatch(
      /^Restored \S+\/other\/place\.db from \S+\/backup\.db: 36 templates including replicas, /,
    );
    expect(restored.stdout).not.toContain('Moved the previous database');
    const { stdout } = await runHubInProcess(['stats', '--json'], { ...temp, environment });
    expect(JSON.parse(stdout)).toMatchObject({ totalTemplates: 36 });
    expect(statSync(tempPath('other/place.db')).mode & 0o777).toBe(0o600);
  });

  it('says to enable the packaged service', async () => {
    await hub('import', findSample('lab_portal'));
    await hub('backup', 'backup.db');
    const environment = { DATABASE_URL: 'file:./new.db', SERVICE_ENVIRONMENT_FILE: tempPath('environment') };
    const { stdout } = await runHubInProcess(['restore', 'backup.db'], { ...temp, environment });
    expect(stdout).toMatch(/: systemctl enable --now template-hub$/m);
  });

  it('keeps the previous database and prints its new path', async () => {
    await hub('import', findSample('s0_before_tracking'));
    await hub('backup', 'backup.db');
    await hub('import', findSample('lab_portal'));
    const { stdout } = await hub('restore', 'backup.db', '--json');
    const { kept } = z.object({ kept: z.string() }).parse(JSON.parse(stdout));
    expect(inspectDatabase(tempPath('data/template-hub.db')).templates).toBe(2);
    expect(inspectDatabase(kept)).toMatchObject({ integrity: 'ok', templates: 37 });
    const [folder] = [readdirSync(tempPath('data')).sort()];
    expect(folder).toEqual(['template-hub.db', kept.slice(tempPath('data').length + 1)]);
  });

  it('fails while a server is running, even in offline mode', async () => {
    await hub('import', findSample('lab_portal'));
    await hub('backup', 'backup.db');
    const { server, url } = await serve();
    const { code, stderr } = await runHub(['restore', 'backup.db'], temp);
    expect(code).toBe(1);
    expect(stderr).toMatch(
      /^The database \S+ is in use by .*\nStop that process first; nothing was changed\.\n$/,
    );
    const writer = keepWriting(url);
    await writer.untilWritten(2);
    await writer.stop();
    server.kill();
    await server.ended;
    expect((await runHub(['restore', 'backup.db'], temp)).code).toBe(0);
    expect(inspectDatabase(tempPath('data/template-hub.db')).tokens).toBe(0);
  });

  it('replaces a corrupt database and keeps a copy of the corrupt file', async () => {
    await hub('import', findSample('lab_portal'));
    await hub('backup', 'backup.db');
    writeFileSync(
      tempPath('data/template-hub.db'),
      'arbitrary text that is not a SQLite database'.repeat(99),
    );
    const { stdout } = await hub('restore', 'backup.db');
    expect(stdout).toContain(`Moved the previous database to ${tempPath('data')}`);
    expect(inspectDatabase(tempPath('data/template-hub.db'))).toMatchObject({
      integrity: 'ok',
      templates: 36,
    });
  });

  it.each([
    ['a corrupt backup', 'DATABASE_DAMAGED', damage],
    ['a text file', 'DATABASE_PATH', (file: string) => writeFileSync(file, 'hello '.repeat(500))],
    ['a backup from a newer version', 'MIGRATION_UNKNOWN', renameMigration],
    ['an empty file', 'DATABASE_UNRECOGNIZED', (file: string) => writeFileSync(file, '')],
  ])('rejects %s and leaves the database unchanged', async (_name, code, change) => {
    await hub('import', findSample('lab_portal'));
    await hub('backup', 'backup.db');
    change(tempPath('backup.db'));
    const files = readdirSync(tempPath('data'));
    const { stderr } = await hub('restore', 'backup.db', '--json');
    expect(JSON.parse(stderr)).toMatchObject({ error: { code } });
    expect(readdirSync(tempPath('data'))).toEqual(files);
    expect(inspectDatabase(tempPath('data/template-hub.db')).templates).toBe(36);
  });
});

function renameMigration(file: string): void {
  const database = new Database(file);
  database.exec(`UPDATE _prisma_migrations SET migration_name = '29990101000000_later'
    WHERE migration_name = (SELECT max(migration_name) FROM _prisma_migrations)`);
  database.close();
}

describe('with a PostgreSQL database', () => {
  const environment = { DATABASE_URL: 'postgresql://hub:s3cret@db.example.org:5433/hub' };

  it.each([
    ['backup', 'pg_dump --format=custom --file='],
    ['restore', 'pg_restore --clean --if-exists'],
  ])(
    '`template-hub %s` prints the equivalent PostgreSQL command without the password',
    async (command, message) => {
      const { code, stderr } = await runHubInProcess([command, 'hub.dump'], { ...temp, environment });
      expect(code).toBe(1);
      expect(stderr).toContain(message);
      expect(stderr).toContain('"postgresql://hub@db.example.org:5433/hub"');
      expect(stderr).not.toContain('s3cret');
    },
  );
});
