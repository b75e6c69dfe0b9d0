import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { ConfigError } from '../../src/config/errors.ts';
import { loadConfig } from '../../src/config/loader.ts';
import { linkRulesSchema } from '../../src/features/links/link.ts';

const folder = mkdtempSync(join(tmpdir(), 'hub-links-'));
afterAll(() => rmSync(folder, { recursive: true }));

const fingerprint = Array.from({ length: 32 }, () => 'AB').join(':');
const own = { token: 'hub@pve!hub=1', fingerprint };
const clusters = [
  { id: 'lab', host: 'lab.test', ...own },
  { id: 'edge', host: ['edge1.test', 'edge2.test:8007'], ...own },
  { id: 'unpinned', host: 'unpinned.test', token: own.token, verify_ssl: false },
  {
    id: 'several',
    host: 'several.test',
    token: own.token,
    fingerprint: [fingerprint, fingerprint.replaceAll('AB', 'CD')],
  },
];

function load(links: unknown, environment: Record<string, string> = {}) {
  writeFileSync(join(folder, 'clusters.json'), JSON.stringify({ clusters, links }));
  return loadConfig({ environment, folder, linkRules: linkRulesSchema }).links;
}

const link = { from: 'lab', to: 'edge', token: 'link@pve!lab=top-secret' };

test('a link inherits the endpoints and fingerprint of its target cluster', () => {
  const [read] = load([link]) ?? [];
  expect(read).toMatchObject({
    from: 'lab',
    to: 'edge',
    fingerprint,
    endpoints: [
      { host: 'edge1.test', port: 8006 },
      { host: 'edge2.test', port: 8007 },
    ],
    rules: { templates: { exclude: { names: [] } }, storage: {}, concurrency: 2, outdated: 'replace' },
  });
  expect(read?.token.reveal()).toBe(link.token);
  expect(JSON.stringify(read)).not.toContain('top-secret');
  expect(load(undefined)).toEqual([]);
});

test('a link inherits all fingerprints of its target cluster', () => {
  const [read] = load([{ ...link, to: 'several' }]) ?? [];
  expect(read?.fingerprint).toEqual([fingerprint, fingerprint.replaceAll('AB', 'CD')]);
});

test('a link can read its token from the environment', () => {
  const { token, ...bare } = link;
  const written = {
    ...bare,
    storage: 'data',
    bridge: { vmbr0: 'lan' },
    endpoints: '10.0.0.1',
    bandwidthLimit: 9,
  };
  const [read] = load([written], { PVE_LINK_TOKEN_LAB_EDGE: token }) ?? [];
  expect(read?.rules).toMatchObject({
    storage: { '*': 'data' },
    bridge: { vmbr0: 'lan' },
    bandwidthLimit: 9,
  });
  expect(read?.rules).not.toHaveProperty('token');
  expect(read?.endpoints).toEqual([{ host: '10.0.0.1', port: 8006 }]);
  expect(read?.token.reveal()).toBe(token);
});

test.each([
  [{}, /clusters\.json: line 1: links: must be a list/],
  [[{ ...link, password: 'x' }], /links\[0\]\.password: is not supported.*Create an API token/],
  [[{ ...link, user: 'root@pam' }], /links\[0\]\.user: is not supported/],
  [[{ ...link, to: 'egde' }], /links\[0\]\.to: is not a configured cluster; did you mean "edge"/],
  [[{ ...link, to: 'lab' }], /links\[0\]\.to: must differ from the source cluster/],
  [[{ ...link, bandwith: 1 }], /links\[0\]\.bandwith: is not recognized/],
  [
    [{ ...link, templates: { includ: {} } }],
    /links\[0\]\.templates\.includ: is not recognized; did you mean "include"/,
  ],
  [[{ ...link, schedule: '0 2 31 4 *' }], /links\[0\]\.schedule: must recur/],
  [[{ ...link, schedule: 'at night' }], /links\[0\]\.schedule: must be a cron expression/],
  [
    [{ ...link, to: 'unpinned' }],
    /links\[0\]\.fingerprint: is required because cluster unpinned has no pinned/,
  ],
  [[{ from: 'lab', to: 'edge' }], /links\[0\]\.token: is missing/],
  [[link, link], /links\[1\]: must differ from the other links/],
])(
  'the configuration loader rejects the invalid link configuration %j without leaking the token',
  (links, message) => {
    const output = (() => {
      try {
        return JSON.stringify(load(links));
      } catch (error) {
        if (error instanceof ConfigError) return error.message;
        throw error;
      }
    })();
    expect(output).toMatch(message);
    expect(output).not.toContain('top-secret');
  },
);
