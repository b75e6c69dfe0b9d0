import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { revealConnection } from '../../src/config/config.ts';
import { ConfigError } from '../../src/config/errors.ts';
import { loadConfig, loadStoreConfig } from '../../src/config/loader.ts';
import { replicationPolicySchema } from '../../src/features/placements/policy/policy.ts';

const token = 'hub@pve!hub=1';
let folder: string;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'hub-places-'));
});

afterEach(() => rmSync(folder, { recursive: true }));

function load(environment: Record<string, string> = {}) {
  return loadConfig({ environment, folder, replication: replicationPolicySchema });
}

function write(content: unknown): void {
  const text = typeof content === 'string' ? content : JSON.stringify(content);
  writeFileSync(join(folder, 'clusters.json'), text);
}

/** Returns the error message that `config check` would print, or an empty string. */
function findIssues(environment: Record<string, string> = {}): string {
  try {
    load(environment);
  } catch (error) {
    if (error instanceof ConfigError) return error.message;
    throw error;
  }
  return '';
}

describe('the cluster entry parser', () => {
  it.each([
    [{ host: '[::1]' }, '::1', 8006],
    [{ host: '::1' }, '::1', 8006],
    [{ host: '[::1]:8007' }, '::1', 8007],
    [{ host: 'pve1:443' }, 'pve1', 443],
    [{ host: 'pve1', port: 443 }, 'pve1', 443],
    [{ host: 'pve1:443', port: '443' }, 'pve1', 443],
  ])('parses %j identically for loadConfig and loadStoreConfig', (entry, host, port) => {
    write([{ id: 'lab', token, ...entry }]);
    expect(load().clusters).toMatchObject([{ host, port }]);
    expect(loadStoreConfig({ environment: {}, folder }).clusters).toMatchObject([{ host, port }]);
  });

  it('uses the first host in a list as the primary and the rest as fallbacks', () => {
    const alternatives = [
      { host: 'pve2', port: 443 },
      { host: '::1', port: 8006 },
    ];
    for (const host of [['pve1', 'pve2:443', '[::1]'], 'pve1, pve2:443, [::1]']) {
      write([{ id: 'lab', token, host }]);
      expect(load().clusters).toMatchObject([{ host: 'pve1', port: 8006, alternatives }]);
    }
    const { clusters } = load({ CLUSTERS_FILE: '', PVE_HOST: 'ignored' });
    expect(clusters).toHaveLength(1);
  });

  it('accepts "hosts" as an alias of "host" but rejects both together', () => {
    const hosts = ['pve1:443', 'pve2'];
    write([{ id: 'lab', token, hosts }]);
    expect(load()).toMatchObject({
      clusters: [{ host: 'pve1', port: 443, alternatives: [{ host: 'pve2', port: 8006 }] }],
      warnings: [],
    });
    expect(loadStoreConfig({ environment: {}, folder }).clusters).toMatchObject([{ host: 'pve1' }]);
    write([
      { id: 'lab', token, hosts, host: 'pve3' },
      { id: 'two', token, hosts: ['pve2'] },
    ]);
    expect(findIssues()).toMatch(
      /clusters\.json: line 1: \[0\]\.hosts: is an alias of "host", which is also set/,
    );
  });

  it('rejects a host whose port conflicts with the "port" setting', () => {
    write([{ id: 'lab', token, host: 'pve1:443', port: 8006 }]);
    expect(findIssues()).toContain('[0].port: must be the same as the port in "host"');
  });

  it('parses a host list from PVE_HOST', () => {
    const clusters = load({ PVE_HOST: '[fd00::1]:443, pve2', PVE_TOKEN: token }).clusters;
    expect(clusters).toMatchObject([
      { host: 'fd00::1', port: 443, alternatives: [{ host: 'pve2', port: 8006 }] },
    ]);
  });

  it('accepts a bracketed IPv6 address in HOST', () => {
    expect(load({ HOST: '[::1]' }).host).toBe('::1');
    expect(load({ HOST: '[::1]' }).apiToken).toBeUndefined();
    expect(findIssues({ HOST: '127.0.0.1:9000' })).toContain('HOST: must not include a port; set PORT=9000');
  });
});

describe('loadConfig', () => {
  it('accepts two clusters on the same host with different ports', () => {
    write([
      { id: 'one', token, host: 'pve1:8006' },
      { id: 'two', token, host: 'pve1:8007' },
    ]);
    expect(load().clusters.map(({ port }) => port)).toEqual([8006, 8007]);
  });

  it('rejects two clusters with the same endpoint, even if the endpoint is written differently', () => {
    write([
      { id: 'one', token, host: 'PVE1' },
      { id: 'two', token, host: ['pve2', 'pve1:8006'] },
    ]);
    expect(findIssues()).toContain('[1]: must not have the same host as clusters.json: line 1: [0]');
  });
});

it('loadConfig accepts a token whose user name contains an @', () => {
  write([{ id: 'lab', host: 'pve1', token: 'jane.doe@example.com@entra!hub=1-2' }]);
  expect(load().clusters[0]?.token?.reveal()).toBe('jane.doe@example.com@entra!hub=1-2');
});

it('loadConfig normalizes a fingerprint or a list of fingerprints', () => {
  const [one, two] = ['AB', 'CD'].map((byte) => Array(32).fill(byte).join(':'));
  write([{ id: 'lab', token, host: 'pve1', fingerprint: [one?.toLowerCase(), two?.replaceAll(':', '')] }]);
  expect(load().clusters[0]?.tls).toEqual({ mode: 'fingerprint', sha256: [one, two] });
  write([{ id: 'lab', token, host: 'pve1', fingerprint: one }]);
  expect(load().clusters[0]?.tls).toEqual({ mode: 'fingerprint', sha256: one });
});

describe('configuration validation', () => {
  it('reports unknown keys, invalid values and duplicates together', () => {
    write([
      { id: 'lab', hots: 'pve1', host: 'https://pve1', token, fingerprnt: 'ab' },
      { id: 'lab', host: 'pve2', password: 'x', replication: { mod: 'ALL_NODES', limits: { perNode: 1 } } },
    ]);
    const message = findIssues({ PORT: 'x', PVE_TOKN: 'x', DATABASE_URI: 'file:a.db' });
    for (const expected of [
      /PORT: must be a port/,
      /\[0\]\.host: must be host\[:port\]/,
      /\[1\]\.user: is missing/,
      /\[1\]\.replication\.mod: is not recognized; did you mean "mode"\?/,
      /\[1\]\.replication\.limits\.perNode: is not recognized/,
      /\[1\]: must not have the same id as clusters\.json: line 1: \[0\]/,
      /and \d+ warnings:\n/,
      /\[0\]\.hots: is not recognized; did you mean "host"\?/,
      /\[0\]\.fingerprnt: is not recognized; did you mean "fingerprint"\?/,
      /PVE_TOKN is not recognized and was ignored; did you mean "PVE_TOKEN"\?/,
      /DATABASE_URI is not recognized and was ignored; did you mean "DATABASE_URL"\?/,
    ])
      expect(message).toMatch(expected);
  });

  it('reports a duplicate key in a cluster entry', () => {
    write('[{\n  "id": "lab",\n  "host": "pve1",\n  "host": "pve2",\n  "token": "hub@pve!hub=1"\n}]');
    expect(findIssues()).toMatch(/clusters\.json: line 4: the key "host" is duplicated/);
  });

  it('does not warn about unrelated environment variables', () => {
    expect(
      load({ SSH_AUTH_SOCK: 'x', REPORT: 'x', HOSTNAME: 'x', LOG_DIR: 'x', SSL_CERT_FILE: 'x' }).warnings,
    ).toEqual([]);
  });
});

describe('cluster headers', () => {
  it.each([
    [{ headers: { 'X-Id': 'hub', 'X-Key': 's3:cret' } }, {}],
    [{}, { PVE_HEADERS_LAB_FILE: 'headers' }],
  ])('are loaded as secrets, given the cluster settings %j and the environment %j', (entry, environment) => {
    write([{ id: 'lab', host: 'pve1', token, ...entry }]);
    writeFileSync(join(folder, 'headers'), 'X-Id: hub\r\nX-Key: s3:cret\n');
    const config = load(environment);
    expect(config.clusters.map(revealConnection)[0]?.headers).toEqual({ 'x-id': 'hub', 'x-key': 's3:cret' });
    expect(JSON.stringify(config)).not.toContain('s3:cret');
  });

  it.each(['s3cret', { 'X-Key': 's3cret\nHost: a' }, { Host: 's3cret' }, { Authorization: 's3cret' }])(
    'are rejected without revealing their values if set to %j',
    (headers) => {
      write([{ id: 'lab', host: 'pve1', token, headers }]);
      expect(findIssues()).toContain('[0].headers');
      expect(findIssues()).not.toContain('s3cret');
    },
  );
});
