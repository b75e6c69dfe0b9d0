import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { describeSettings } from '../../src/config/description.ts';
import { settingNames } from '../../src/config/environment.ts';
import { loadConfig } from '../../src/config/loader.ts';
import { createKeyPair } from '../support/certificates.ts';

const folder = mkdtempSync(join(tmpdir(), 'describe-settings-'));
afterAll(() => rmSync(folder, { recursive: true }));

function describeWith(environment: Record<string, string>): Record<string, string> {
  const settings = describeSettings(loadConfig({ environment, folder }));
  return Object.fromEntries(settings.map(({ name, value }) => [name, value]));
}

test('describeSettings lists every setting except CLUSTERS_FILE', () => {
  const shown = describeWith({});
  expect(Object.keys(shown)).toEqual(settingNames.filter((name) => name !== 'CLUSTERS_FILE').toSorted());
  expect(shown).toMatchObject({
    API_TOKEN: 'not set',
    AUDIT_RETENTION: '400d',
    HISTORY_RETENTION: '90d',
    DATABASE_URL: 'file:./data/template-hub.db',
    GRAPHIQL: 'true',
    OIDC_ISSUER: 'not set',
    SCAN_INTERVAL: '5m',
    TRUST_PROXY: 'not set',
  });
  expect(describeWith({ SCAN_INTERVAL: '1h30m', REPLICATION_INTERVAL: 'off' })).toMatchObject({
    SCAN_INTERVAL: '1h30m',
    REPLICATION_INTERVAL: '0',
  });
});

test('describeSettings shows whether secrets are set without revealing their values', async () => {
  const { cert, key } = await createKeyPair();
  writeFileSync(join(folder, 'cert.pem'), cert);
  writeFileSync(join(folder, 'key.pem'), key, { mode: 0o600 });
  const secrets = {
    API_TOKEN: 'an-api-token-of-many-characters-0123',
    SECRET_KEY: 'a-secret-key-of-many-characters-4567',
    SECRET_KEY_PREVIOUS: 'the-one-before-of-many-characters-89',
    OIDC_CLIENT_SECRET: 'what-only-the-issuer-knows',
  };
  const shown = describeWith({
    ...secrets,
    DATABASE_URL: 'postgresql://hub:pass-of-the-database@db.example.org/hub',
    OIDC_ISSUER: 'https://login.example.org',
    OIDC_CLIENT_ID: 'hub',
    OIDC_ADMINS: 'admins, hub admins',
    TLS_CERT_FILE: 'cert.pem',
    TLS_KEY_FILE: 'key.pem',
    PVE_HOST: 'pve.example.org',
    PVE_ADMIN_USER: 'root@pam',
    PVE_ADMIN_PASS: 'pass-of-the-cluster',
  });
  for (const name of Object.keys(secrets)) expect(shown[name], name).toBe('set');
  expect(shown).toMatchObject({
    DATABASE_URL: 'postgresql://hub:***@db.example.org/hub',
    OIDC_ADMINS: 'admins, hub admins',
    OIDC_CLIENT_ID: 'hub',
  });
  const text = JSON.stringify(shown);
  for (const secret of [...Object.values(secrets), 'pass-of', 'PRIVATE KEY', key.slice(40, 80)])
    expect(text).not.toContain(secret);
});
