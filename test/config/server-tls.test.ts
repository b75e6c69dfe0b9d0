import { chmodSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { ConfigError } from '../../src/config/errors.ts';
import { loadConfig } from '../../src/config/loader.ts';
import { createKeyPair } from '../support/certificates.ts';

const folder = mkdtempSync(join(tmpdir(), 'template-hub-'));
chmodSync(folder, 0o755);

beforeAll(async () => {
  const [mine, other] = [await createKeyPair(), await createKeyPair()];
  writeFileSync(join(folder, 'cert.pem'), mine.cert);
  writeFileSync(join(folder, 'key.pem'), mine.key);
  writeFileSync(join(folder, 'other-key.pem'), other.key);
  writeFileSync(join(folder, 'text.pem'), 'secret-text');
});

afterAll(() => rmSync(folder, { recursive: true }));

function load(environment: Record<string, string>) {
  return loadConfig({ environment: { OFFLINE: 'true', ...environment }, folder });
}

function findIssues(environment: Record<string, string>): string[] {
  try {
    load(environment);
  } catch (error) {
    if (error instanceof ConfigError) return error.issues.map(({ where, message }) => `${where} ${message}`);
    throw error;
  }
  return [];
}

describe('loadConfig', () => {
  it("loads the server's TLS certificate and private key", () => {
    const { certificate } = load({ TLS_CERT_FILE: 'cert.pem', TLS_KEY_FILE: 'key.pem' });
    expect(certificate?.cert).toContain('BEGIN CERTIFICATE');
    expect(certificate?.key.reveal()).toContain('PRIVATE KEY');
    expect(certificate?.files).toEqual([join(folder, 'cert.pem'), join(folder, 'key.pem')]);
  });

  it.each([
    [0o600, []],
    [0o644, [join(folder, 'key.pem')]],
  ])('warns about a key file only if it is world-readable (mode %o)', (mode, openFiles) => {
    chmodSync(join(folder, 'key.pem'), mode);
    const config = load({ TLS_CERT_FILE: 'cert.pem', TLS_KEY_FILE: 'key.pem' });
    expect(config.openFiles).toEqual(openFiles);
    expect(config.warnings).toHaveLength(openFiles.length);
  });

  it('disables server TLS by default', () => {
    expect(load({}).certificate).toBeUndefined();
  });

  it.each([
    ['a key', { TLS_CERT_FILE: 'cert.pem' }, 'TLS_KEY_FILE is required when TLS_CERT_FILE is set'],
    ['a certificate', { TLS_KEY_FILE: 'key.pem' }, 'TLS_CERT_FILE is required when TLS_KEY_FILE is set'],
    [
      'a matching key',
      { TLS_CERT_FILE: 'cert.pem', TLS_KEY_FILE: 'other-key.pem' },
      'TLS_KEY_FILE other-key.pem does not match the certificate in cert.pem',
    ],
    [
      'a valid PEM certificate',
      { TLS_CERT_FILE: 'text.pem', TLS_KEY_FILE: 'key.pem' },
      'TLS_CERT_FILE text.pem does not contain a PEM certificate',
    ],
    [
      'a valid PEM key',
      { TLS_CERT_FILE: 'cert.pem', TLS_KEY_FILE: 'text.pem' },
      'TLS_KEY_FILE text.pem does not contain a PEM private key without a passphrase',
    ],
    [
      'an existing certificate file',
      { TLS_CERT_FILE: 'none.pem', TLS_KEY_FILE: 'key.pem' },
      'TLS_CERT_FILE ENOENT',
    ],
  ])('rejects TLS settings without %s', (_name, environment, issue) => {
    const issues = findIssues(environment);
    expect(issues).toEqual([expect.stringContaining(issue)]);
    expect(issues.join()).not.toContain('secret-text');
  });
});

it('TRUST_PROXY accepts only IP addresses and networks', () => {
  expect(load({ TRUST_PROXY: '127.0.0.1, 10.1.0.0/16,::1' }).trustProxy).toEqual([
    '127.0.0.1',
    '10.1.0.0/16',
    '::1',
  ]);
  expect(findIssues({ TRUST_PROXY: 'proxy.example' })).toEqual([expect.stringContaining('TRUST_PROXY')]);
});

it.each([
  ['https://Example.org:443', 'https://example.org/'],
  ['http://[::1]:8443/tools/hub', 'http://[::1]:8443/tools/hub/'],
  ['https://example.org/hub/', 'https://example.org/hub/'],
])('PUBLIC_URL=%s is normalized to %s', (url, expected) => {
  expect(load({ PUBLIC_URL: url }).publicUrl).toBe(expected);
});

it.each([
  '/hub',
  'ftp://a.org',
  'https://u:p@a.org',
  'https://a.org/?x',
  'https://a.org//b.org',
  'https://a.org/a;b',
])('PUBLIC_URL=%s is rejected', (url) => {
  expect(findIssues({ PUBLIC_URL: url })).toEqual([expect.stringContaining('PUBLIC_URL')]);
});

it('CORS_ORIGINS accepts only origins, and writes them as browsers do', () => {
  const { corsOrigins } = load({ CORS_ORIGINS: 'https://App.example:443/, http://[::1]:5173' });
  expect(corsOrigins).toEqual(['https://app.example', 'http://[::1]:5173']);
  const urls = ['*.example', 'a.example/app', 'a.example?b', 'me@a.example'].map((rest) => `https://${rest}`);
  for (const entry of ['*', 'null', 'localhost:5173', 'ftp://a.example', ...urls])
    expect(findIssues({ CORS_ORIGINS: entry })).toEqual([expect.stringContaining('CORS_ORIGINS')]);
});
