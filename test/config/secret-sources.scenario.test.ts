import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { loadConfig, loadStoreConfig } from '../../src/config/loader.ts';
import { requireSecrets } from '../../src/config/secret-sources.ts';
import { runHubInProcess } from '../cli/support.ts';

const token = 'a-token-of-0123456789-abcdefghijkl';
let folder: string;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'hub-sources-'));
});

afterEach(() => {
  rmSync(folder, { recursive: true });
});

function write(name: string, content: string): string {
  writeFileSync(join(folder, name), content);
  return name;
}

function load(environment: Record<string, string>) {
  return loadConfig({ environment, folder });
}

describe('the secret loader', () => {
  it.each([
    ['from its variable', () => ({ API_TOKEN: token })],
    ['from a file, without the trailing newline', () => ({ API_TOKEN_FILE: write('token', `${token}\r\n`) })],
    [
      'from a systemd credential',
      () => {
        write('api_token', `${token}\n`);
        return { CREDENTIALS_DIRECTORY: folder };
      },
    ],
  ])('reads a secret %s', (_name, createEnvironment) => {
    const config = load(createEnvironment());
    expect(config.apiToken?.reveal()).toBe(token);
    expect(config.warnings).toEqual([]);
  });

  it('prefers an environment variable to a systemd credential', () => {
    write('api_token', 'another-token-of-0123456789-abcdefgh');
    expect(load({ API_TOKEN: token, CREDENTIALS_DIRECTORY: folder }).apiToken?.reveal()).toBe(token);
  });
});

it('database-only commands read the database URL from DATABASE_URL_FILE', async () => {
  const environment = { DATABASE_URL_FILE: write('url', 'file:./from-file.db\n') };
  expect(loadStoreConfig({ environment, folder }).databaseUrl).toBe('file:./from-file.db');
  const { stdout } = await runHubInProcess(['config', 'print', '--database', 'file:./given.db'], {
    folder,
    environment,
  });
  expect(stdout).toMatch(/^databaseUrl +file:\.\/given\.db$/m);
});

it('the secret loader finds the credentials of a cluster by its ID', () => {
  const entries = ['lab-1', 'lab.2', 'three', 'own'].map((id, index) => ({
    id,
    host: `10.0.0.${index}`,
    user: 'a@pam',
  }));
  write(
    'clusters.json',
    JSON.stringify(entries.map((entry) => (entry.id === 'own' ? { ...entry, password: 'mine' } : entry))),
  );
  write('pve_admin_pass_three', 'third\n');
  const { clusters, warnings } = load({
    CREDENTIALS_DIRECTORY: folder,
    PVE_TOKEN_LAB_1: 'hub@pve!main=1-2-3',
    PVE_ADMIN_PASS_LAB_2_FILE: write('second', 'second\n'),
    PVE_ADMIN_PASS_OWN: 'not used',
    PVE_TOKEN_GONE: 'hub@pve!main=2-2',
  });
  expect(clusters.map((cluster) => (cluster.token ?? cluster.password)?.reveal())).toEqual([
    'hub@pve!main=1-2-3',
    'second',
    'third',
    'mine',
  ]);
  expect(warnings).toEqual(['PVE_TOKEN_GONE was ignored because it matches no cluster ID']);
});

it('the secret loader reads the webhook secret and the CLI API token from files', () => {
  const environment = {
    WEBHOOK_SECRET_FILE: write('hook', 'shared secret'),
    API_TOKEN_FILE: write('token', token),
  };
  expect(requireSecrets({ environment, folder })).toMatchObject({
    WEBHOOK_SECRET: 'shared secret',
    API_TOKEN: token,
  });
});

it.each([
  ['a missing file', () => ({ API_TOKEN_FILE: 'nowhere' }), /API_TOKEN_FILE: ENOENT/],
  ['an empty file', () => ({ API_TOKEN_FILE: write('empty', '\n') }), /API_TOKEN_FILE: .*empty is empty/],
  ['a directory', () => ({ API_TOKEN_FILE: '.' }), /API_TOKEN_FILE: .*is a directory/],
  [
    'both a variable and a file',
    () => ({ API_TOKEN: token, API_TOKEN_FILE: write('t', token) }),
    /API_TOKEN_FILE: conflicts with API_TOKEN/,
  ],
  [
    'a missing credentials directory',
    () => ({ CREDENTIALS_DIRECTORY: '/nowhere' }),
    /CREDENTIALS_DIRECTORY: ENOENT/,
  ],
  [
    'a weak token in a file',
    () => ({ API_TOKEN_FILE: write('weak', 'weak-secret') }),
    /API_TOKEN: is too weak/,
  ],
])(
  'the secret loader reports an error without leaking the secret when given %s',
  (_name, createEnvironment, message) => {
    const environment = createEnvironment();
    expect(() => load(environment)).toThrow(message);
    expect(() => load(environment)).not.toThrow(/weak-secret|a-token-of/);
  },
);

it.each(['PVE_TOKEN_LAB_FILE', 'PVE_LINK_TOKEN_LAB_EDGE_FILE'])(
  'an unreadable %s is the only issue, and its secret is not also reported as missing',
  (name) => {
    const clusters = ['lab', 'edge'].map((id) => ({ id, host: `${id}.invalid` }));
    write('clusters.json', JSON.stringify({ clusters, links: [{ from: 'lab', to: 'edge' }] }));
    const file = write('token', 'hub@pve!main=1-2-3');
    const files = { PVE_TOKEN_LAB_FILE: file, PVE_TOKEN_EDGE_FILE: file, PVE_LINK_TOKEN_LAB_EDGE_FILE: file };
    expect(() => load({ ...files, [name]: 'nowhere' })).toThrow(
      expect.objectContaining({ issues: [expect.objectContaining({ where: name })] }),
    );
  },
);

it('the secret loader warns about a world-readable secret file', () => {
  mkdirSync(join(folder, 'open'));
  chmodSync(folder, 0o755);
  chmodSync(join(folder, 'open'), 0o755);
  const file = join(folder, write('open/token', token));
  chmodSync(file, 0o644);
  expect(load({ API_TOKEN_FILE: file })).toMatchObject({
    openFiles: [file],
    warnings: [expect.stringContaining(`${file} contains secrets and is readable by all users`)],
  });
});
