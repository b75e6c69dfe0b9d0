import type { z } from 'zod';
import { isLoopbackAddress } from '../lib/address-rule.ts';
import type { ConfigFault } from './errors.ts';
import { optionalString } from './fields.ts';
import { Secret } from './secret.ts';

/** Single sign-on: whose word is taken for who somebody is, and what follows from it here. */
export interface OidcConfig {
  /** Where the issuer describes itself; `https:`, or `http:` on loopback. */
  readonly issuer: string;
  /** What bearer tokens must be made for, one of these; empty = none are taken. */
  readonly audience: readonly string[];
  /** How browsers are signed in; absent = they are not. */
  readonly client?: { readonly id: string; readonly secret?: Secret; readonly scope: string };
  /** The claim that roles follow from: its name, or its path with dots. */
  readonly roleClaim: string;
  /** Values of that claim, by the role that each of them gives. */
  readonly roles: Readonly<Record<'VIEWER' | 'OPERATOR' | 'ADMIN', readonly string[]>>;
  /** The claim that names clusters; absent = there are all of them for everybody. */
  readonly clustersClaim?: string;
}

/** The settings of single sign-on. */
export const oidcFields = {
  OIDC_ISSUER: optionalString().refine((url) => url === undefined || isSafeIssuer(url), {
    error: 'must be the address of the issuer: https://… (http:// on this machine only)',
  }),
  OIDC_AUDIENCE: commaListField(),
  OIDC_CLIENT_ID: optionalString(),
  OIDC_CLIENT_SECRET: optionalString().transform((text) =>
    text === undefined ? undefined : new Secret(text),
  ),
  OIDC_SCOPE: optionalString()
    .transform((text) => text ?? 'openid profile email')
    .refine((text) => text.split(/\s+/).includes('openid'), 'must have "openid" among its words'),
  OIDC_ROLE_CLAIM: optionalString().transform((text) => text ?? 'roles'),
  OIDC_ADMINS: commaListField(),
  OIDC_OPERATORS: commaListField(),
  OIDC_VIEWERS: commaListField(),
  OIDC_CLUSTERS_CLAIM: optionalString(),
};

type OidcSettings = z.output<z.ZodObject<typeof oidcFields>>;

/** Adds what does not fit together to `faults`, unless the issuer's address is one already. */
export function validateOidcSettings(settings: OidcSettings, faults: ConfigFault[]): void {
  if (faults.some(({ where }) => where === 'OIDC_ISSUER')) return;
  const { OIDC_ISSUER: issuer, OIDC_AUDIENCE: audience, OIDC_CLIENT_ID: client } = settings;
  const { OIDC_ADMINS: admins, OIDC_OPERATORS: operators, OIDC_VIEWERS: viewers } = settings;
  const isMeant = client !== undefined || audience.length > 0;
  const hasRoles = admins.length + operators.length + viewers.length > 0;
  if (issuer === undefined) {
    if (isMeant || hasRoles)
      faults.push({ where: 'OIDC_ISSUER', message: 'is needed as well for single sign-on: https://…' });
    return;
  }
  if (!isMeant)
    faults.push({
      where: 'OIDC_CLIENT_ID',
      message: 'is needed for browsers to sign in, or OIDC_AUDIENCE for bearer tokens',
    });
  if (!hasRoles)
    faults.push({
      where: 'OIDC_ADMINS',
      message: `names nobody, nor do OIDC_OPERATORS and OIDC_VIEWERS: name values of the claim "${settings.OIDC_ROLE_CLAIM}"`,
    });
}

/** The settings as one thing; undefined where nobody wants it. */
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
      OPERATOR: settings.OIDC_OPERATORS,
      ADMIN: settings.OIDC_ADMINS,
    },
    clustersClaim: settings.OIDC_CLUSTERS_CLAIM,
  };
}

/** Names of groups may have blanks: commas alone part them. */
function commaListField(): z.ZodType<readonly string[]> {
  return optionalString().transform((text = '') =>
    text
      .split(',')
      .map((entry) => entry.trim())
      .filter((entry) => entry !== ''),
  );
}

/** Whoever sits on the way could let everybody in. */
function isSafeIssuer(text: string): boolean {
  const url = URL.parse(text);
  if (!url || url.search !== '' || url.hash !== '' || url.username !== '') return false;
  const name = url.hostname.replace(/^\[(.*)\]$/, '$1');
  return (
    url.protocol === 'https:' ||
    (url.protocol === 'http:' && (name === 'localhost' || isLoopbackAddress(name)))
  );
}
