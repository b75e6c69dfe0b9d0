import * as fc from 'fast-check';
import { describe, expect, it, test } from 'vitest';
import {
  localAdmin,
  bootstrapAdmin,
  getAccessScope,
  hasRole,
  isHubAdmin,
  getActorName,
  roles,
  accessScopeKey,
} from '../../src/access/caller.ts';
import {
  formatToken,
  generateTokenSecret,
  hashSecret,
  parseToken,
  validateToken,
  type StoredToken,
} from '../../src/access/token.ts';
import { getTableScope } from '../../src/store/access-scope.ts';

describe('the token codec', () => {
  it('parses a formatted token back into its ID and secret', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 999_999_999 }), (id) => {
        const secret = generateTokenSecret();
        expect(parseToken(formatToken({ id, secret }))).toEqual({ id, secret });
      }),
    );
  });

  const secret = 'a'.repeat(64);
  it.each([
    '',
    'thub_',
    `thub_0_${secret}`,
    `thub_1_${secret}0`,
    `thub_1_${'A'.repeat(64)}`,
    ` thub_1_${secret}`,
  ])('rejects the malformed token %j', (text) => expect(parseToken(text)).toBeUndefined());

  it('generates a different secret each time', () => {
    expect(generateTokenSecret()).not.toBe(generateTokenSecret());
  });
});

describe('validateToken', () => {
  const secret = 'b'.repeat(64);
  const token: StoredToken = {
    id: 7,
    name: 'ci',
    role: 'OPERATOR',
    clusters: ['lab'],
    hash: hashSecret(secret),
    expiresAt: new Date(1000),
    revokedAt: null,
  };
  const caller = { name: 'ci', role: 'OPERATOR', clusters: ['lab'], tokenId: 7 };

  test.each<[string, Partial<StoredToken>, [string, number], object]>([
    ['accepts a token before it expires', {}, [secret, 999], { caller }],
    ['rejects a token at its exact expiry time', {}, [secret, 1000], { denied: 'EXPIRED' }],
    ['rejects a revoked token', { revokedAt: new Date(5) }, [secret, 10], { denied: 'REVOKED' }],
    ['rejects a wrong secret', {}, ['c'.repeat(64), 10], { denied: 'UNKNOWN' }],
    [
      'reports a revoked token as unknown if the secret is wrong',
      { revokedAt: new Date(5) },
      ['c', 10],
      { denied: 'UNKNOWN' },
    ],
  ])('%s', (_name, changes, [candidate, now], expected) => {
    expect(validateToken({ ...token, ...changes }, hashSecret(candidate), now)).toEqual(expected);
  });

  it('rejects an unknown token', () => {
    expect(validateToken(undefined, hashSecret(secret), 0)).toEqual({ denied: 'UNKNOWN' });
  });
});

describe('roles', () => {
  it('each role includes the lower roles, except that a teacher is not a viewer', () => {
    const table = roles.map((role) => roles.map((needed) => hasRole({ role }, needed)));
    expect(table).toEqual([
      [true, false, false, false],
      [false, true, false, false],
      [true, true, true, false],
      [true, true, true, true],
    ]);
  });

  it('only an ADMIN without a cluster restriction is a hub administrator', () => {
    expect(isHubAdmin({ role: 'ADMIN', clusters: null })).toBe(true);
    expect(isHubAdmin({ role: 'ADMIN', clusters: ['lab'] })).toBe(false);
    expect(isHubAdmin({ role: 'OPERATOR', clusters: null })).toBe(false);
  });

  it('accessScopeKey returns the same key for two callers only if they have the same role and clusters, and are not different teachers', async () => {
    const scope = fc.record({
      role: fc.constantFrom(...roles),
      tokenId: fc.constantFrom(1, 2),
      clusters: fc.option(fc.uniqueArray(fc.constantFrom('a', 'b', 'a,b', '"', 'c'))),
    });
    await fc.assert(
      fc.property(scope, scope, (first, second) => {
        const isSame =
          first.role === second.role &&
          (first.role !== 'TEACHER' || first.tokenId === second.tokenId) &&
          JSON.stringify(first.clusters?.toSorted()) === JSON.stringify(second.clusters?.toSorted());
        expect(accessScopeKey(first) === accessScopeKey(second)).toBe(isSame);
      }),
    );
  });
});

test.each([
  ['Template', ['clusterId'], { column: 'clusterId', values: ['lab'] }],
  ['Cluster', ['id'], { column: 'id', values: ['lab'] }],
  ['Webhook', ['clusterId'], 'none'],
  ['Lease', ['name'], 'none'],
])(
  'getTableScope limits access to the %s table for a caller that is restricted to one cluster',
  (model, names, expected) => {
    const column = { type: 'String', nullable: false };
    const table = { model, columns: new Map(names.map((name) => [name, column])) };
    expect(getTableScope(table, getAccessScope({ ...localAdmin, clusters: ['lab'] }))).toEqual(expected);
    expect(getTableScope(table, getAccessScope(localAdmin))).toBe('all');
  },
);

it('getActorName returns undefined for a local caller without a token', () => {
  expect([localAdmin, bootstrapAdmin].map(getActorName)).toEqual([undefined, 'API_TOKEN']);
});
