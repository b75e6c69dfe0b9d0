import type { OidcConfig } from '../../../src/config/oidc.ts';
import { Secret } from '../../../src/config/secret.ts';
import { audience, client, type TestIssuer } from '../../support/issuer.ts';

/** Creates the OIDC configuration for the test issuer. */
export function createOidcConfig(
  { url }: Pick<TestIssuer, 'url'>,
  changes: Partial<OidcConfig> = {},
): OidcConfig {
  return {
    issuer: url,
    audience: [audience],
    client: { id: client.id, secret: new Secret(client.secret), scope: 'openid profile' },
    roleClaim: 'groups',
    roles: { VIEWER: ['staff'], TEACHER: ['faculty'], OPERATOR: ['hub operators'], ADMIN: ['hub-admins'] },
    clustersClaim: 'clusters',
    ...changes,
  };
}
