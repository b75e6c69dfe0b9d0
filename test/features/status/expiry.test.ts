import { expect, it } from 'vitest';
import { describeExpiry } from '../../../src/features/status/expiry.ts';

const now = Date.parse('2027-01-01T00:00:00Z');
const inDays = (days: number | null) => (days === null ? null : new Date(now + days * 86_400_000));

it.each([
  [null, null, []],
  [14.1, 14.1, []],
  [14, null, ['CERTIFICATE_EXPIRING']],
  [300, 14, ['TOKEN_EXPIRING']],
  [-1, -1, ['CERTIFICATE_EXPIRING', 'TOKEN_EXPIRING']],
])('a pin that ends in %s days and a token that ends in %s days cause %j', (pin, token, codes) => {
  const cluster = { id: 'lab', pinExpiresAt: inDays(pin), tokenExpiresAt: inDays(token) };
  expect(describeExpiry(cluster, now)).toMatchObject(codes.map((code) => ({ code, severity: 'WARNING' })));
});
