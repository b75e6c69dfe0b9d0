import { rootCertificates } from 'node:tls';
import { expect, test } from 'vitest';
import type { Config } from '../../src/config/config.ts';
import { Secret } from '../../src/config/secret.ts';
import { findDashboardUrl } from '../../src/config/server-url.ts';

const defaults = { host: '127.0.0.1', port: 8080, dashboard: true, trustProxy: [] };
const publicUrl = 'https://example.org/hub/';

test.each<[Partial<Config>, string | undefined]>([
  [{}, 'http://127.0.0.1:8080/'],
  [{ host: '::1' }, 'http://[::1]:8080/'],
  [{ host: '0.0.0.0' }, undefined],
  [{ host: '::' }, undefined],
  [{ host: '0.0.0.0', isPackaged: true }, 'http://192.0.2.1:8080/'],
  [{ host: '0.0.0.0', publicUrl }, publicUrl],
  [{ publicUrl: 'http://[::]:8080/' }, undefined],
  [{ trustProxy: ['127.0.0.1'] }, undefined],
  [{ certificate: { cert: rootCertificates[0] ?? '', key: new Secret(''), files: [] } }, undefined],
  [{ dashboard: false, publicUrl }, undefined],
])('notifications link only to an address that works (%#)', (config, expected) => {
  expect(findDashboardUrl({ ...defaults, ...config }, () => '192.0.2.1')).toBe(expected);
});
