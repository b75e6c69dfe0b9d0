import type { OidcConfig } from '../../../src/config/oidc.ts';
import { Secret } from '../../../src/config/secret.ts';
import { audience, client, type TestIssuer } from '../../support/issuer.ts';

/** A hub's settings for the issuer of the tests. */
export function createOidcConfig(
  { url }: Pick<TestIssuer, 'url'>,
  changes: Partial<OidcConfig> = {},
): OidcConfig {
  return {
    issuer: url,
    audience: [audience],
    client: { id: client.id, secret: new Secret(client.secret), scope: 'openid profile' },
    roleClaim: 'groups',
    roles: { VIEWER: ['staff'], OPERATOR: ['hub operators'], ADMIN: ['hub-admins'] },
    clustersClaim: 'clusters',
    ...changes,
  };
}
