import { X509Certificate } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { request } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, describe, expect, it } from 'vitest';
import { createTemplateHub } from '../../src/app/main.ts';
import type { ServerTlsConfig } from '../../src/config/config.ts';
import { Secret } from '../../src/config/secret.ts';
import { createLogger } from '../../src/telemetry/logger.ts';
import { createKeyPair, fetchFingerprint } from '../support/certificates.ts';
import { createTestConfig } from '../support/config.ts';
import { startHub, type StartedHub } from './start-hub.ts';

const folder = mkdtempSync(join(tmpdir(), 'template-hub-'));
let hub: StartedHub | undefined;

afterAll(() => rmSync(folder, { recursive: true }));

afterEach(async () => {
  await hub?.close();
  hub = undefined;
});

async function createCertificate(): Promise<ServerTlsConfig> {
  const { cert, key } = await createKeyPair();
  return { cert, key: new Secret(key), files: [] };
}

function fingerprintOf({ cert }: ServerTlsConfig): string {
  return new X509Certificate(cert).fingerprint256;
}

function getStatus(url: string): Promise<number | undefined> {
  return new Promise((resolve, reject) => {
    request(url, { rejectUnauthorized: false }, (response) => {
      response.resume();
      resolve(response.statusCode);
    })
      .on('error', reject)
      .end();
  });
}

describe('a server with a TLS certificate', () => {
  it('serves HTTPS only and reports an https URL', async () => {
    const certificate = await createCertificate();
    hub = await startHub({ settings: { certificate }, empty: true });
    expect(hub.url).toMatch(/^https:/);
    expect(await getStatus(`${hub.url}/livez`)).toBe(200);
    expect(await fetchFingerprint(hub.url)).toBe(fingerprintOf(certificate));
    await expect(fetch(`${hub.url.replace('https', 'http')}/livez`)).rejects.toThrow('fetch failed');
  });

  it('serves a renewed certificate after a configuration reload', async () => {
    const [first, renewed] = [await createCertificate(), await createCertificate()];
    const config = createTestConfig({
      databaseUrl: `file:${join(folder, 'hub.db')}`,
      clusters: [],
      offline: true,
      certificate: first,
    });
    const logger = createLogger({ level: 'silent', format: 'json' });
    const app = await createTemplateHub({ config, logger });
    try {
      const { url } = await app.start();
      expect(await fetchFingerprint(url)).toBe(fingerprintOf(first));
      expect(await app.reload({ ...config, certificate: renewed })).toEqual(['server TLS certificate']);
      expect(await fetchFingerprint(url)).toBe(fingerprintOf(renewed));
      expect(await app.reload({ ...config, certificate: renewed })).toEqual([]);
    } finally {
      await app.stop();
    }
  });
});

describe('the client address in the audit log', () => {
  it.each([
    ['taken from X-Forwarded-For if the proxy is trusted', ['127.0.0.1'], '203.0.113.7'],
    ['the peer address if no proxy is trusted', [], '127.0.0.1'],
    ['the peer address if the peer is not the trusted proxy', ['10.0.0.1'], '127.0.0.1'],
  ])('is %s', async (_name, trustProxy, clientAddress) => {
    const apiToken = 'a-token-that-is-long-enough-for-this';
    hub = await startHub({ settings: { trustProxy, apiToken }, empty: true });
    const rejected = await fetch(`${hub.url}/api/templates`, {
      headers: { 'x-forwarded-for': '203.0.113.7' },
    });
    expect(rejected.status).toBe(401);
    const { prisma } = hub.store;
    await expect.poll(() => prisma.auditEvent.findFirst()).toMatchObject({ clientAddress });
  });
});
