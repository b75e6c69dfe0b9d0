/** Tests that webhook secrets are encrypted at rest. */
import { randomUUID } from 'node:crypto';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { Writable } from 'node:stream';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { createTemplateHub } from '../../src/app/main.ts';
import { loadConfig } from '../../src/config/loader.ts';
import { createLogger } from '../../src/telemetry/logger.ts';
import { createTempFolder, runHubInProcess } from '../cli/support.ts';
import { createTestDatabase, openTestStore } from '../support/database.ts';
import { isSigned, startReceiver, type Receiver } from './support/receiver.ts';

// Random values, so that searches for them cannot match by accident.
const secret = `swordfish-${randomUUID()}`;
const key = `key-${randomUUID()}`;
const otherKey = `other-${randomUUID()}`;

let temp: ReturnType<typeof createTempFolder>;
let receiver: Receiver;

beforeEach(async () => {
  temp = createTempFolder();
  await createTestDatabase(join(temp.folder, 'hub.db'));
  receiver = await startReceiver();
});

afterEach(async () => {
  await receiver.close();
  temp.remove();
});

function hub(args: string[], environment: Record<string, string> = {}) {
  return runHubInProcess([...args, '--database', 'file:./hub.db'], {
    folder: temp.folder,
    environment: { WEBHOOK_ALLOWED_HOSTS: '127.0.0.1', ...environment },
  });
}

/** Returns the files in the test directory that contain `text`. */
function findIn(text: string): string[] {
  return readdirSync(temp.folder).filter((file) => readFileSync(join(temp.folder, file)).includes(text));
}

/** Starts and stops the application in offline mode and returns its log. */
async function startAndStop(environment: Record<string, string> = {}): Promise<string> {
  const lines: string[] = [];
  const output = new Writable({
    write: (line, _encoding, done) => {
      lines.push(String(line));
      done();
    },
  });
  const config = loadConfig({
    environment: { OFFLINE: 'true', PORT: '0', DATABASE_URL: 'file:./hub.db', ...environment },
    folder: temp.folder,
  });
  const logger = createLogger({ level: 'debug', format: 'json', output });
  const started = await createTemplateHub({ config, logger, folder: temp.folder });
  await started.start();
  // Check while the database is open, so that the WAL is included.
  expect(findIn(secret)).toEqual([]);
  await started.stop();
  return lines.join('');
}

async function readEncrypted(): Promise<string[]> {
  const store = await openTestStore({ url: 'file:./hub.db', folder: temp.folder });
  const rows = await store.prisma.webhook.findMany({ orderBy: { id: 'asc' } });
  await store.close();
  return rows.map((row) => row.secret);
}

it('the server encrypts a new webhook secret', async () => {
  const { code, stdout } = await hub(['webhook', 'create', receiver.url, '--json'], {
    WEBHOOK_SECRET: secret,
  });
  expect(code).toBe(0);
  expect(stdout).not.toContain(secret);
  expect(findIn(secret)).toEqual([]);
  expect((statSync(join(temp.folder, 'hub.db.key')).mode & 0o777).toString(8)).toBe('600');
  expect((await hub(['webhook', 'test', '1'])).code).toBe(0);
  expect(receiver.requests.map((request) => isSigned(request, secret))).toEqual([true]);
  expect(receiver.requests.length).toBe(1);
});

it('the server encrypts plaintext webhook secrets at startup', async () => {
  const store = await openTestStore({ url: 'file:./hub.db', folder: temp.folder });
  const { webhook } = store.prisma;
  await webhook.create({ data: { url: receiver.url, secret } });
  const gone = await webhook.create({ data: { url: receiver.url, secret: `${secret}-gone` } });
  await webhook.delete({ where: { id: gone.id } });
  expect(findIn(secret)).not.toEqual([]);
  await store.close();
  expect(await startAndStop()).toContain('Encrypted webhook secrets');
  expect(findIn(secret)).toEqual([]);
  expect(await startAndStop()).not.toContain('Encrypted webhook secrets');
  expect((await hub(['webhook', 'test', '1'])).code).toBe(0);
  expect(receiver.requests.map((request) => isSigned(request, secret))).toEqual([true]);
});

it('`template-hub secret rotate` re-encrypts the secrets with a new key', async () => {
  await hub(['webhook', 'create', receiver.url], { WEBHOOK_SECRET: secret });
  const before = await readEncrypted();
  const keys = readFileSync(join(temp.folder, 'hub.db.key'), 'utf8');
  const { stdout } = await hub(['secret', 'rotate']);
  expect(stdout).toBe('Encrypted 1 secret with the new key.\n');
  expect((await readEncrypted())[0]?.slice(0, 23)).not.toBe(before[0]?.slice(0, 23));
  expect(readFileSync(join(temp.folder, 'hub.db.key'), 'utf8').split('\n')[1]).toBe(keys.trim());
  expect(findIn(before[0] ?? '')).toEqual([]);
  expect((await hub(['webhook', 'test', '1'])).code).toBe(0);
});

it('`template-hub secret rotate` requires SECRET_KEY_PREVIOUS to switch to a new SECRET_KEY', async () => {
  await hub(['webhook', 'create', receiver.url], { WEBHOOK_SECRET: secret, SECRET_KEY: key });
  expect(readdirSync(temp.folder)).not.toContain('hub.db.key');
  expect((await hub(['secret', 'rotate'], { SECRET_KEY: otherKey })).stderr).toMatch(
    /SECRET_KEY_PREVIOUS is not set/,
  );
  const { code } = await hub(['secret', 'rotate'], { SECRET_KEY: otherKey, SECRET_KEY_PREVIOUS: key });
  expect(code).toBe(0);
  expect((await hub(['webhook', 'test', '1'], { SECRET_KEY: otherKey })).code).toBe(0);
  expect([secret, key, otherKey].flatMap(findIn)).toEqual([]);
});

it('the server sends no webhooks if the secret key is wrong', async () => {
  await hub(['webhook', 'create', receiver.url], { WEBHOOK_SECRET: secret, SECRET_KEY: key });
  expect(await startAndStop({ SECRET_KEY: otherKey })).toMatch(
    /encrypted with a different key\. Set SECRET_KEY_PREVIOUS/,
  );
  const { code, stdout, stderr } = await hub(['webhook', 'test', '1'], { SECRET_KEY: otherKey });
  expect(code).toBe(1);
  expect(stdout + stderr).toMatch(/different key/);
  expect(receiver.requests).toEqual([]);
});
