import { expect, test } from 'vitest';
import type { Config } from '../../src/config/config.ts';
import { describeRestartRequired } from '../../src/config/description.ts';
import { loadConfig } from '../../src/config/loader.ts';
import { Secret } from '../../src/config/secret.ts';

const config = loadConfig({ environment: { CLUSTERS_FILE: '' }, folder: import.meta.dirname });
const certificate = { cert: 'a certificate', key: new Secret('a key'), files: [] };

test.each<[string, Partial<Config>]>([
  ['HOST, PORT', { host: '0.0.0.0' }],
  ['HTTPS (TLS_CERT_FILE)', { certificate }],
  ['API_TOKEN', { apiToken: new Secret('a new token') }],
  ['SECRET_KEY', { secretKeys: [new Secret('a new token')] }],
  ['DATABASE_URL', { databaseUrl: 'postgresql://hub:hunter2@db/hub' }],
])('a configuration reload reports that changing %s requires a restart', (name, change) => {
  const expected = `${name}: restart required to apply the change`;
  expect(describeRestartRequired(config, { ...config, ...change })).toEqual([expected]);
  expect(describeRestartRequired({ ...config, ...change }, config)).toEqual([expected]);
});

test('a configuration change requires no restart if it affects only reloadable settings', () => {
  const renewed = { ...config, certificate: { ...certificate, cert: 'a renewed certificate' } };
  expect(describeRestartRequired({ ...config, certificate }, renewed)).toEqual([]);
  expect(describeRestartRequired(config, { ...config, clusters: [] })).toEqual([]);
});
