import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { RE2JS } from 're2js';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { ConfigError } from '../../src/config/errors.ts';
import { loadConfig, type LoadOptions } from '../../src/config/loader.ts';
import { createPem } from '../support/certificates.ts';

const legacy = {
  id: 'cluster1',
  name: 'Lab',
  host: '10.220.15.249',
  user: 'root@pam',
  password: 'pw1',
  verify_ssl: false,
};

let folder: string;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'hub-config-'));
});

afterEach(() => {
  rmSync(folder, { recursive: true });
});

function load(environment: Record<string, string>, options: Partial<LoadOptions> = {}) {
  return loadConfig({ environment, folder, ...options });
}

function writeClusters(content: unknown, name = 'clusters.json') {
  writeFileSync(join(folder, name), typeof content === 'string' ? content : JSON.stringify(content));
}

function findIssues(environment: Record<string, string>, options: Partial<LoadOptions> = {}): string[] {
  try {
    load(environment, options);
  } catch (error) {
    if (error instanceof ConfigError) return error.issues.map((issue) => `${issue.where}: ${issue.message}`);
    throw error;
  }
  return [];
}

it('reads the limits for teachers, whose pools must not be trusted', () => {
  const teachers = { pools: ['golden'] };
  writeClusters([{ ...legacy, teachers }]);
  expect(load({}).clusters[0]?.teachers).toEqual({ pools: ['golden'], storages: [], maxVms: 200 });
  writeClusters([{ ...legacy, teachers, trust: { pools: ['gold*'] } }]);
  expect(findIssues({})).toEqual([expect.stringContaining('teachers.pools')]);
});

describe('loadConfig with an empty environment', () => {
  it('produces the documented defaults', () => {
    expect(load({})).toEqual({
      families: [],
      links: [],
      host: '127.0.0.1',
      port: 8080,
      apiToken: undefined,
      databaseUrl: 'file:./data/template-hub.db',
      clusters: [],
      offline: false,
      replicateAtStart: true,
      webhookAllowedHosts: [],
      trustProxy: [],
      corsOrigins: [],
      streams: { each: 1000, all: 2000 },
      connections: 10_000,
      perMinute: { requests: 6000, mutations: 120 },
      auditRetention: 34_560_000_000,
      historyRetention: 7_776_000_000,
      scanInterval: 300_000,
      replicationInterval: 1_800_000,
      log: { level: 'info', format: 'auto' },
      dashboard: true,
      graphiql: true,
      introspection: true,
      openFiles: [],
      secretKeys: [],
      warnings: [],
    });
  });

  it('treats blank variables as unset', () => {
    expect(load({ HOST: ' ', PORT: '', CLUSTERS_FILE: '', API_TOKEN: ' ' })).toEqual(load({}));
  });
});

describe('the clusters file loader', () => {
  it('accepts entries in the legacy format', () => {
    writeClusters([legacy]);
    const config = load({});
    expect(config.clusters).toMatchObject([
      { id: 'cluster1', name: 'Lab', host: '10.220.15.249', port: 8006 },
    ]);
    expect(config.clusters[0]?.password?.reveal()).toBe('pw1');
    expect(config.clusters[0]?.tls).toEqual({ mode: 'insecure' });
    expect(config.warnings[0]).toMatch(/cluster1.*NOT checked/);
  });

  it('supports a YAML file with the port, token, fingerprint and ca_file keys', async () => {
    const pem = await createPem();
    writeFileSync(join(folder, 'ca.pem'), pem);
    const sha256 = 'AB:'.repeat(31) + 'CD';
    writeClusters(
      `clusters:
  - { id: one, host: pve.example, port: 443, token: 'hub@pve!main=1-2-3', ca_file: ca.pem }
  - { id: two, host: 10.0.0.2, user: root@pam, password: x, fingerprint: '${sha256}' }
  - { id: three, host: 10.0.0.3, user: root@pam, password: x }
`,
      'lab.yaml',
    );
    const { clusters, warnings } = load({ CLUSTERS_FILE: 'lab.yaml' });
    expect(clusters.map((cluster) => cluster.tls)).toEqual([
      { mode: 'ca', ca: pem },
      { mode: 'fingerprint', sha256: sha256 },
      { mode: 'system' },
    ]);
    expect(clusters[0]).toMatchObject({ name: 'one', port: 443 });
    expect(clusters[0]?.token?.reveal()).toBe('hub@pve!main=1-2-3');
    expect(warnings).toEqual([]);
  });

  it('warns about unknown keys', () => {
    writeClusters([{ ...legacy, verify_ssl: true, comment: 'ab' }]);
    expect(load({}).warnings).toEqual([
      'clusters.json: line 1: [0].<a key> is not recognized and was ignored',
    ]);
  });

  it('prefers the clusters file to PVE_HOST', () => {
    writeClusters([{ ...legacy, verify_ssl: true }]);
    const config = load({ PVE_HOST: '10.0.0.9', PVE_ADMIN_USER: 'root@pam', PVE_ADMIN_PASS: 'x' });
    expect(config.clusters.map((cluster) => cluster.host)).toEqual(['10.220.15.249']);
    expect(config.warnings).toEqual(['PVE_HOST is ignored because clusters.json defines the clusters']);
  });

  it('validates replication policies against the supplied schema', () => {
    const replication = z.object({ mode: z.enum(['all', 'none']) });
    writeClusters([{ ...legacy, replication: { mode: 'none' } }]);
    expect(load({}, { replication }).clusters[0]?.replication).toEqual({ mode: 'none' });
    writeClusters([{ ...legacy, replication: { mode: 'some' } }]);
    expect(findIssues({}, { replication })[0]).toMatch(/^clusters\.json: line 1: \[0\]\.replication\.mode: /);
  });
});

describe('loadConfig with PVE_* variables', () => {
  const environment = { PVE_HOST: '10.0.0.9', PVE_ADMIN_USER: 'root@pam', PVE_ADMIN_PASS: 'pw' };

  it.each([
    ['true', 'system'],
    ['1', 'system'],
    ['yes', 'system'],
    ['false', 'insecure'],
  ])('maps PVE_VERIFY=%s to the TLS mode "%s"', (PVE_VERIFY, mode) => {
    expect(load({ ...environment, PVE_VERIFY }).clusters[0]?.tls.mode).toBe(mode);
  });

  it('defaults the cluster ID to "cluster1" and enables certificate verification', () => {
    expect(load(environment).clusters).toMatchObject([
      {
        id: 'cluster1',
        name: 'cluster1',
        host: '10.0.0.9',
        port: 8006,
        user: 'root@pam',
        tls: { mode: 'system' },
      },
    ]);
  });

  it('includes the name of the invalid variable in the error', () => {
    expect(findIssues({ PVE_HOST: 'https://10.0.0.9:8006', PVE_ADMIN_USER: 'root' })).toEqual([
      expect.stringMatching(/^PVE_HOST: must be host\[:port\] .* without https/),
      expect.stringMatching(/^PVE_ADMIN_USER: must include a realm/),
      expect.stringMatching(/^PVE_ADMIN_PASS: is missing/),
    ]);
    expect(findIssues({ PVE_HOST: '10.0.0.9', PVE_ADMIN_USER: 'root@pam' })).toEqual([
      'PVE_ADMIN_PASS: is missing; set "token", or both "user" and "password"',
    ]);
  });
});

describe('configuration validation', () => {
  it('reports issues in the environment and all cluster entries together', () => {
    writeClusters([
      { id: 'a b', host: '10.0.0.1:/x', user: 'root@pam', password: 'x' },
      { id: 'two', host: '10.0.0.2' },
      { id: 'two', host: '10.0.0.2', token: 'abc', fingerprint: 'ab', ca_file: 'none.pem' },
      'three',
    ]);
    const issues = findIssues({
      PORT: '80800',
      LOG_LEVEL: 'loud',
      SCAN_INTERVAL: 'often',
      OFFLINE: 'perhaps',
    });
    const locations = [
      'PORT',
      'OFFLINE',
      'SCAN_INTERVAL',
      'LOG_LEVEL',
      'clusters.json: line 1: [0].id',
      'clusters.json: line 1: [0].host',
      'clusters.json: line 1: [1].user',
      'clusters.json: line 1: [2].token',
      'clusters.json: line 1: [2].fingerprint',
      'clusters.json: line 1: [2].ca_file',
      'clusters.json: line 1: [3]',
      'clusters.json: line 1: [2]',
      'clusters.json: line 1: [2]',
    ];
    expect(issues).toEqual(locations.map((location) => expect.stringMatching(`^${RE2JS.quote(location)}: `)));
  });

  it('rejects a WEBHOOK_ALLOWED_HOSTS entry that is not an address, network or host name', () => {
    writeClusters([legacy]);
    expect(findIssues({ WEBHOOK_ALLOWED_HOSTS: '10.0.0.0/8, http://hooks.lan' })).toEqual([
      'WEBHOOK_ALLOWED_HOSTS: each entry must be an address, a network (10.1.0.0/16) or a host name, not "http://hooks.lan"',
    ]);
    expect(load({ WEBHOOK_ALLOWED_HOSTS: '10.0.0.0/8, hooks.lan ::1' }).webhookAllowedHosts).toEqual([
      '10.0.0.0/8',
      'hooks.lan',
      '::1',
    ]);
  });

  it.each(['127.999.999.999', '127.0.0.1.1', '[::1', '[127.0.0.1]', '[::1]:80'])(
    'rejects the invalid listen address HOST=%s',
    (host) => {
      writeClusters([legacy]);
      expect(findIssues({ HOST: host })).toEqual([
        expect.stringMatching(/^HOST: must (be|not include a port)/),
      ]);
    },
  );

  it('does not require credentials in offline mode', () => {
    writeClusters([{ id: 'lab', host: '10.0.0.1' }]);
    expect(findIssues({})).toHaveLength(1);
    expect(load({ OFFLINE: 'true' }).clusters).toMatchObject([{ id: 'lab', host: '10.0.0.1' }]);
  });

  it('rejects duplicate cluster IDs and hosts', () => {
    const entry = { ...legacy, verify_ssl: true };
    writeClusters([entry, { ...entry, id: 'other' }, { ...entry, host: '10.0.0.7' }]);
    expect(findIssues({})).toEqual([
      'clusters.json: line 1: [1]: must not have the same host as clusters.json: line 1: [0]',
      'clusters.json: line 1: [2]: must not have the same id as clusters.json: line 1: [0]',
    ]);
  });

  it('rejects a clusters file that is missing, malformed or not a list', () => {
    expect(findIssues({ CLUSTERS_FILE: 'none.json' })[0]).toMatch(/none\.json: does not exist/);
    writeClusters('[{');
    expect(findIssues({})[0]).toMatch(/clusters\.json: is not valid JSON/);
    writeClusters('a: [', 'a.yaml');
    expect(findIssues({ CLUSTERS_FILE: 'a.yaml' })[0]).toMatch(/a\.yaml: is not valid YAML/);
    writeClusters({ cluster1: legacy });
    expect(findIssues({}).at(-1)).toMatch(/must be a list of clusters/);
  });

  it('rejects a missing or invalid CA file', () => {
    writeClusters([{ ...legacy, ca_file: 'ca.pem' }]);
    expect(findIssues({})[0]).toMatch(/\[0\]\.ca_file: ENOENT/);
    for (const text of [
      'nothing',
      '-----BEGIN CERTIFICATE-----\n-----END CERTIFICATE-----\n',
      '-----BEGIN CERTIFICATE-----\nbm90aGluZw==\n-----END CERTIFICATE-----\n',
    ]) {
      writeFileSync(join(folder, 'ca.pem'), text);
      expect(findIssues({})[0]).toMatch(/does not contain a valid PEM certificate/);
    }
  });

  it('lists the issues in the error message', () => {
    expect(() => load({ PORT: 'x', DATABASE_URL: 'mysql://a' })).toThrow(
      'The configuration has 2 errors:\n  PORT: must be a port from 0 to 65535, not "x"',
    );
    expect(() => load({ DATABASE_URL: 'mysql://a' })).toThrow(/DATABASE_URL: must be file:/);
  });
});

describe('API token validation', () => {
  const token = '0123456789abcdef0123456789abcdef';

  it.each(['secret', token.slice(1), 'ab'.repeat(40)])(
    'rejects the weak token %j and explains how to generate a strong token',
    (weak) => {
      const [issue] = findIssues({ API_TOKEN: weak });
      expect(issue).toMatch(/^API_TOKEN: is too weak: .* 32 random characters\. .* openssl rand -hex 32$/);
      expect(issue).not.toContain(weak);
    },
  );

  it('accepts a missing API_TOKEN, because tokens can be stored in the database', () => {
    expect(load({ HOST: '0.0.0.0' }).apiToken).toBeUndefined();
    expect(load({ HOST: '0.0.0.0', API_TOKEN: token }).apiToken?.reveal()).toBe(token);
  });
});

it('secrets are redacted when the configuration is serialized or inspected', () => {
  writeClusters([{ ...legacy, password: 'hunter2', token: 'hub@pve!main=hunter3' }]);
  const config = load({ API_TOKEN: 'hunter4-and-as-long-as-it-has-to-be' });
  for (const shown of [JSON.stringify(config), inspect(config, { depth: 9 }), String(config.apiToken)]) {
    expect(shown).not.toContain('hunter');
    expect(shown).toContain('***');
  }
});

it('the configuration loader reads clusters.yaml by default, unless clusters.json exists', () => {
  const entry = { host: 'pve1', token: 'hub@pve!hub=secret' };
  writeClusters(JSON.stringify([{ ...entry, id: 'yaml' }]), 'clusters.yaml');
  expect(load({}).clusters).toMatchObject([{ id: 'yaml' }]);
  writeClusters(JSON.stringify([{ ...entry, id: 'json' }]));
  expect(load({})).toMatchObject({
    clusters: [{ id: 'json' }],
    warnings: [expect.stringContaining('clusters.yaml is ignored')],
  });
});
