import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { loadConfig } from '../../src/config/loader.ts';
import { linkRulesSchema } from '../../src/features/links/link.ts';
import { replicationPolicySchema } from '../../src/features/replication/policy/policy.ts';

const folder = mkdtempSync(join(tmpdir(), 'hub-renamed-'));
afterAll(() => rmSync(folder, { recursive: true }));

function load({ environment = {}, cluster = {}, link = {} }) {
  const token = 'hub@pve!hub=1';
  const clusters = [
    { id: 'lab', host: 'lab.test', token, verify_ssl: true, ...cluster },
    { id: 'edge', host: 'edge.test', token, verify_ssl: true },
  ];
  const links = [{ from: 'lab', to: 'edge', token, ...link }];
  writeFileSync(join(folder, 'clusters.json'), JSON.stringify({ clusters, links }));
  return loadConfig({
    environment,
    folder,
    linkRules: linkRulesSchema,
    replication: replicationPolicySchema,
  });
}

test.each([
  [{ environment: { STREAMS_OF_ONE: '1' } }, 'MAX_STREAMS_PER_CLIENT'],
  [{ environment: { STREAMS_OF_ALL: '1' } }, 'MAX_STREAMS'],
  [{ environment: { CONNECTIONS: '1' } }, 'MAX_CONNECTIONS'],
  [{ environment: { AUDIT_KEEP: '1d' } }, 'AUDIT_RETENTION'],
  [{ environment: { SECRET_KEY_FORMER: 'key' } }, 'SECRET_KEY_PREVIOUS'],
  [{ environment: { SECRET_KEY_FORMER_FILE: 'key' } }, 'SECRET_KEY_PREVIOUS_FILE'],
  [{ environment: { WEBHOOK_ALLOW: 'hooks.test' } }, 'WEBHOOK_ALLOWED_HOSTS'],
  [{ cluster: { separate: true } }, 'skip_duplicate_check'],
  [{ cluster: { replication: { sameName: 'one' } } }, 'merge'],
  [{ link: { atOnce: 3 } }, 'concurrency'],
  [{ link: { entry: 'gateway.test' } }, 'endpoints'],
])('the obsolete setting %j is rejected with a message that suggests %s instead', (settings, replacement) => {
  expect(() => load(settings)).toThrow(
    expect.objectContaining({ code: 'CONFIG_INVALID', message: expect.stringContaining(replacement) }),
  );
});

test('the configuration loader rejects a systemd credential that uses the old name of a renamed setting', () => {
  writeFileSync(join(folder, 'secret_key_former'), 'key');
  expect(() => load({ environment: { CREDENTIALS_DIRECTORY: folder } })).toThrow('SECRET_KEY_PREVIOUS');
});

test('the configuration loader accepts the new names of renamed settings', () => {
  const config = load({
    environment: { MAX_CONNECTIONS: '7' },
    cluster: { skip_duplicate_check: true, replication: { sameName: 'merge' } },
    link: { concurrency: 3, endpoints: 'gateway.test' },
  });
  expect(config).toMatchObject({
    connections: 7,
    clusters: [{ skipDuplicateCheck: true, replication: { sameName: 'merge' } }, { id: 'edge' }],
    links: [{ endpoints: [{ host: 'gateway.test' }], rules: { concurrency: 3 } }],
  });
});

test.each([
  'DATABASE_READ_URL',
  'DATABASE_READ_URL_FILE',
  'PERSISTED_ONLY',
  'PERSISTED_OPERATIONS',
  'SQL_PLANNER',
])('the removed setting %s is rejected', (name) => {
  expect(() => load({ environment: { [name]: 'value' } })).toThrow(
    expect.objectContaining({ code: 'CONFIG_INVALID', issues: [expect.objectContaining({ where: name })] }),
  );
});
