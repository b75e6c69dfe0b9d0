import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { inspect } from 'node:util';
import { afterAll, describe, expect, it } from 'vitest';
import { readRulesFile } from '../../src/cli/rules.ts';
import { readSshKeys } from '../../src/cli/ssh-keys.ts';
import { inlineCloudConfig } from '../../src/config/families.ts';
import { loadConfig } from '../../src/config/loader.ts';
import { requireSecrets } from '../../src/config/secret-sources.ts';
import { openKeyFile } from '../../src/lib/vault.ts';

const folder = mkdtempSync(join(tmpdir(), 'hub-encoding-'));
afterAll(() => rmSync(folder, { recursive: true }));

type Encode = (text: string) => Buffer;

const secret = 'Käse-fondue';
const key = `ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8g ${secret}`;
const entry = { id: 'lab', host: 'pve1.example.com', user: 'hub@pve' };

function save(name: string, bytes: Buffer | string): string {
  writeFileSync(join(folder, name), bytes, { mode: 0o600 });
  return join(folder, name);
}

function loadClusters(file: string, environment: Record<string, string> = {}): unknown {
  const { clusters } = loadConfig({ folder, environment: { CLUSTERS_FILE: file, ...environment } });
  return clusters.map(({ password }) => password?.reveal());
}

/** Each saves a file that holds `secret`, and returns what was read. */
const readers: [string, (encode: Encode) => unknown][] = [
  [
    'a JSON clusters file',
    (encode) => loadClusters(save('a.json', encode(JSON.stringify([{ ...entry, password: secret }])))),
  ],
  [
    'a YAML clusters file',
    (encode) =>
      loadClusters(
        save(
          'a.yaml',
          encode(`clusters:\n  - id: lab\n    host: pve1\n    user: hub@pve\n    password: ${secret}\n`),
        ),
      ),
  ],
  [
    'a password file',
    (encode) =>
      loadClusters(save('b.json', JSON.stringify([entry])), {
        PVE_ADMIN_PASS_LAB_FILE: save('password', encode(`${secret}\n`)),
      }),
  ],
  [
    'a token file',
    (encode) =>
      requireSecrets({
        folder,
        environment: { PVE_TOKEN_FILE: save('token', encode(`hub@pve!hub=${secret}\n`)) },
      }),
  ],
  [
    'a policy or family file',
    (encode) => readRulesFile(save('rules.yaml', encode(`a: ${secret}\n`)), 'INVALID', { folder }),
  ],
  [
    'rules on standard input',
    (encode) => readRulesFile('-', 'INVALID', { folder, stdin: Readable.from([encode(`a: ${secret}\n`)]) }),
  ],
  [
    'a cloud-config file',
    (encode) =>
      inlineCloudConfig(
        { source: { cloudConfig: { file: save('cloud.yaml', encode(`a: ${secret}\n`)) } } },
        folder,
      ),
  ],
  ['an SSH key file', (encode) => readSshKeys(save('key.pub', encode(`${key}\n`)))],
  [
    'the key file of the database',
    (encode) => {
      save('hub.db.key', encode(`${secret}\n`));
      return openKeyFile(join(folder, 'hub.db')).read({ create: false });
    },
  ],
];

describe.each(readers)('%s', (_file, read) => {
  const readAs = async (encode: Encode): Promise<string> => inspect(await read(encode), { depth: null });

  it('is read from UTF-8, also with a byte order mark and CRLF', async () => {
    const clean = await readAs((text) => Buffer.from(text));
    expect(clean).toContain(secret);
    const saved = await readAs((text) => Buffer.from(`\uFEFF${text.replaceAll('\n', '\r\n')}`));
    expect(saved.replace('\\r\\n', '\\n')).toBe(clean);
  });

  it.each<[string, Encode]>([
    ['Windows-1252', (text) => Buffer.from(text, 'latin1')],
    ['UTF-16 LE', (text) => Buffer.from(`\uFEFF${text}`, 'utf16le')],
    ['UTF-16 BE', (text) => Buffer.from(`\uFEFF${text}`, 'utf16le').swap16()],
    ['UTF-16 without a byte order mark', (text) => Buffer.from(text.replace('ä', 'a'), 'utf16le')],
  ])('is refused in %s, without being quoted', async (_encoding, encode) => {
    const message = await readAs(encode).catch(String);
    expect(message).toContain('save it as UTF-8');
    expect(message).not.toContain('fondue');
  });
});
