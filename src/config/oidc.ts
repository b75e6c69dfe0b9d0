import type { z } from 'zod';
import { isLoopbackAddress } from '../lib/address-rule.ts';
import type { ConfigIssue } from './errors.ts';
import { optionalString } from './fields.ts';
import { Secret } from './secret.ts';

/** OpenID Connect settings: the trusted issuer and the mapping from claims to permissions. */
export interface OidcConfig {
  /** The issuer URL used for OIDC discovery. HTTPS is required unless the host is a loopback address. */
  readonly issuer: string;
  /** The audiences accepted in bearer tokens. An empty list rejects all OIDC bearer tokens. */
  readonly audience: readonly string[];
  /** The OAuth client for browser sign-in. Without a client, browser sign-in is disabled. */
  readonly client?: { readonly id: string; readonly secret?: Secret; readonly scope: string };
  /** Name or dotted path of the claim that determines the user's role. */
  readonly roleClaim: string;
  /** The claim values that grant each role. */
  readonly roles: Readonly<Record<'VIEWER' | 'TEACHER' | 'OPERATOR' | 'ADMIN', readonly string[]>>;
  /** The claim that lists the clusters a user may access. By default, users can access all clusters. */
  readonly clustersClaim?: string;
}

export const oidcFields = {
  OIDC_ISSUER: optionalString().refine((url) => url === undefined || isSafeIssuer(url), {
    error: "must be the issuer's https:// URL (http:// is allowed only on loopback)",
  }),
  OIDC_AUDIENCE: commaListField(),
  OIDC_CLIENT_ID: optionalString(),
  OIDC_CLIENT_SECRET: optionalString().transform((text) =>
    text === undefined ? undefined : new Secret(text),
  ),
  OIDC_SCOPE: optionalString()
    .transform((text) => text ?? 'openid profile email')
    .refine((text) => text.split(/\s+/).includes('openid'), 'must include "openid"'),
  OIDC_ROLE_CLAIM: optionalString().transform((text) => text ?? 'roles'),
  OIDC_ADMINS: commaListField(),
  OIDC_OPERATORS: commaListField(),
  OIDC_TEACHERS: commaListField(),
  OIDC_VIEWERS: commaListField(),
  OIDC_CLUSTERS_CLAIM: optionalString(),
};

type OidcSettings = z.output<z.ZodObject<typeof oidcFields>>;

/** Records issues for inconsistent OIDC settings. Skipped if the issuer URL is already invalid. */
export function validateOidcSettings(settings: OidcSettings, issues: ConfigIssue[]): void {
  if (issues.some(({ where }) => where === 'OIDC_ISSUER')) return;
  const { OIDC_ISSUER: issuer, OIDC_AUDIENCE: audience, OIDC_CLIENT_ID: client } = settings;
  const { OIDC_ADMINS: admins, OIDC_OPERATORS: operators, OIDC_VIEWERS: viewers } = settings;
  const hasClientOrAudience = client !== undefined || audience.length > 0;
  const hasRoles = admins.length + operators.length + settings.OIDC_TEACHERS.length + viewers.length > 0;
  if (issuer === undefined) {
    if (hasClientOrAudience || hasRoles)
      issues.push({
        where: 'OIDC_ISSUER',
        message: "is required for single sign-on; set it to the issuer's https:// URL",
      });
    return;
  }
  if (!hasClientOrAudience)
    issues.push({
      where: 'OIDC_CLIENT_ID',
      message: 'is required for browser sign-in; for bearer tokens, set OIDC_AUDIENCE',
    });
  if (!hasRoles)
    issues.push({
      where: 'OIDC_ADMINS',
      message: `no roles are mapped; set OIDC_ADMINS, OIDC_OPERATORS, OIDC_TEACHERS or OIDC_VIEWERS to values of the claim "${settings.OIDC_ROLE_CLAIM}"`,
    });
}

/** Builds the OIDC configuration, or returns undefined if no issuer is set. */
export function buildOidcConfig(settings: OidcSettings): OidcConfig | undefined {
  const { OIDC_ISSUER: issuer, OIDC_CLIENT_ID: id, OIDC_CLIENT_SECRET: secret } = settings;
  if (issuer === undefined) return undefined;
  return {
    issuer,
    audience: settings.OIDC_AUDIENCE,
    client: id === undefined ? undefined : { id, secret, scope: settings.OIDC_SCOPE },
    roleClaim: settings.OIDC_ROLE_CLAIM,
    roles: {
      VIEWER: settings.OIDC_VIEWERS,
      TEACHER: settings.OIDC_TEACHERS,
      OPERATOR: settings.OIDC_OPERATORS,
      ADMIN: settings.OIDC_ADMINS,
    },
    clustersClaim: settings.OIDC_CLUSTERS_CLAIM,
  };
}

/** Parses a comma-separated list. Spaces are not separators, because group names may contain them. */
function commaListField(): z.ZodType<readonly string[]> {
  return optionalString().transform((text = '') =>
    text
      .split(',')
      .map((entry) => entry.trim())
      .filter((entry) => entry !== ''),
  );
}

/** Returns whether an issuer URL uses HTTPS or a loopback host, so responses cannot be forged in transit. */
function isSafeIssuer(text: string): boolean {
  const url = URL.parse(text);
  if (!url || url.search !== '' || url.hash !== '' || url.username !== '') return false;
  const name = url.hostname.replace(/^\[(.*)\]$/, '$1');
  return (
    url.protocol === 'https:' ||
    (url.protocol === 'http:' && (name === 'localhost' || isLoopbackAddress(name)))
  );
}
