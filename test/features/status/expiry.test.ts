import { expect, it } from 'vitest';
import { describeExpiry, describeHubTokenExpiry } from '../../../src/features/status/expiry.ts';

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

it.each([
  ['has 14 days left', {}, 1],
  ['has more time left', { expires: 14.1 }, 0],
  ['expired while in use', { expires: -1 }, 1],
  ['was never used', { used: null }, 0],
  ['was last used over a month ago', { used: -31 }, 0],
  ['was made for 29 days', { created: -15 }, 0],
  ['was made for 30 days, less the time of the request', { created: -15.9999 }, 1],
  ['is revoked', { revoked: -1 }, 0],
])('the warnings for a Template Hub token that %s', (_name, changes, count) => {
  const days = { created: -76, expires: 14, used: -30, revoked: null, ...changes };
  const token = {
    id: 3,
    name: 'portal',
    createdAt: new Date(Number(inDays(days.created))),
    expiresAt: new Date(Number(inDays(days.expires))),
    lastUsedAt: inDays(days.used),
    revokedAt: inDays(days.revoked),
  };
  expect(describeHubTokenExpiry(token, now)).toHaveLength(count);
});
