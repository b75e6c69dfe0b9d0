import { generateKeyPair, SignJWT } from 'jose';
import type { Role } from '../../../src/access/caller.ts';
import { createTokenService } from '../../../src/access/token-service.ts';
import { systemClock } from '../../../src/lib/clock.ts';
import type { Store } from '../../../src/store/store.ts';
import { audience, type TestIssuer } from '../../support/issuer.ts';

/** A caller's credentials and expected access. */
export interface TestCaller {
  readonly name: string;
  readonly token: string | undefined;
  /** Undefined if authentication must fail. */
  readonly role?: Role;
  readonly clusters?: readonly string[];
  /** The owner ID of the classes that this caller creates. */
  readonly ownerId?: string;
}

export const apiToken = 'the-administrator-of-the-environment';

/**
 * Creates callers with every kind of credential. Privileged callers come first, so that their responses are
 * already cached when the others send the same request.
 */
export async function createCallers(store: Store, issuer: TestIssuer): Promise<TestCaller[]> {
  const tokens = createTokenService({ store, clock: systemClock });
  const later = new Date(Date.now() + 3_600_000);
  const createCaller = async (
    name: string,
    role: Role,
    clusters?: readonly string[],
  ): Promise<TestCaller> => {
    const clusterIds = clusters && [...clusters];
    const { text: token, row } = await tokens.create({ name, role, clusterIds, expiresAt: later });
    return { name, token, role, clusters, ownerId: `token:${row.id}` };
  };
  const revoked = await tokens.create({ name: 'revoked', role: 'ADMIN', expiresAt: later });
  await tokens.revoke(revoked.row.id);
  const expired = await tokens.create({ name: 'expired', role: 'ADMIN', expiresAt: later });
  await store.prisma.apiToken.update({ where: { id: expired.row.id }, data: { expiresAt: new Date(0) } });
  const rotated = await tokens.create({ name: 'rotated', role: 'ADMIN', expiresAt: later });
  await tokens.rotate(rotated.row.id);
  const all = { groups: 'hub-admins', clusters: '*', exp: Math.floor(later.getTime() / 1000) };
  const forger = await generateKeyPair('RS256');
  const { kid = '' } = await issuer.publicKey();
  return [
    { name: 'API_TOKEN', token: apiToken, role: 'ADMIN' },
    await createCaller('an admin', 'ADMIN'),
    await createCaller('an operator', 'OPERATOR'),
    await createCaller('a viewer', 'VIEWER'),
    await createCaller('a teacher', 'TEACHER'),
    await createCaller('a teacher of cluster2', 'TEACHER', ['cluster2']),
    await createCaller('an admin of cluster2', 'ADMIN', ['cluster2']),
    await createCaller('an operator of cluster2', 'OPERATOR', ['cluster2']),
    await createCaller('a viewer of cluster2', 'VIEWER', ['cluster2']),
    { name: 'an admin by JWT', token: await issuer.sign(all), role: 'ADMIN' },
    {
      name: 'an operator of cluster2 by JWT',
      token: await issuer.sign({
        ...all,
        sub: 'teacher-1',
        groups: ['hub operators', 'faculty'],
        clusters: 'cluster2',
      }),
      ownerId: 'oidc:teacher-1',
      role: 'OPERATOR',
      clusters: ['cluster2'],
    },
    {
      name: 'a teacher and viewer by JWT',
      token: await issuer.sign({ ...all, sub: 'teacher-2', groups: ['staff', 'faculty'] }),
      ownerId: 'oidc:teacher-2',
      role: 'TEACHER',
    },
    { name: 'an anonymous caller', token: undefined },
    { name: 'a wrong API_TOKEN', token: 'the-administrator-of-the-environmenT' },
    { name: 'a token with a wrong secret', token: `thub_1_${'0'.repeat(64)}` },
    { name: 'a revoked token', token: revoked.text },
    { name: 'an expired token', token: expired.text },
    { name: 'a rotated token', token: rotated.text },
    {
      name: 'a forged JWT',
      token: await new SignJWT({ ...all, iss: issuer.url, aud: audience, sub: 'eve' })
        .setProtectedHeader({ alg: 'RS256', kid })
        .sign(forger.privateKey),
    },
    { name: 'a JWT for another audience', token: await issuer.sign({ ...all, aud: 'urn:others' }) },
  ];
}
