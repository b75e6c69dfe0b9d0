import { errors, jwtVerify, type JWTPayload } from 'jose';
import { LRUCache } from 'lru-cache';
import { z } from 'zod';
import { roles, type Caller } from '../../access/caller.ts';
import { hashSecret } from '../../access/token.ts';
import type { OidcConfig } from '../../config/oidc.ts';
import type { Clock } from '../../lib/clock.ts';
import { toPrintable } from '../../telemetry/printable.ts';
import { createIssuer, type Issuer, type IssuerOptions } from './issuer.ts';

export interface Oidc {
  readonly config: OidcConfig;
  readonly issuer: Issuer;
  readonly verifyJwt: JwtVerifier;
}

/** Creates the OIDC services, or returns undefined if single sign-on is not configured. */
export function createOidc(
  config: OidcConfig | undefined,
  { clock, logger }: { clock: Clock; logger: IssuerOptions['logger'] },
): Oidc | undefined {
  if (!config) return undefined;
  const issuer = createIssuer({ config, logger });
  return { config, issuer, verifyJwt: createJwtVerifier(config, issuer, clock) };
}

/** The verified identity, or a message explaining why the token is invalid. */
export type JwtVerification = { readonly identity: OidcIdentity } | { readonly reason: string };

/** Verifies an OIDC access token. @throws {IssuerError} if the signing keys cannot be fetched. */
export type JwtVerifier = (jwt: string) => Promise<JwtVerification>;

/**
 * Accepted signature algorithms. All are asymmetric, because anyone holding a shared secret could forge
 * tokens.
 */
const algorithms = 'RS256 RS384 RS512 PS256 PS384 PS512 ES256 ES384 ES512 EdDSA Ed25519'.split(' ');

/** Allowed clock skew, in seconds. */
const clockTolerance = 5;

/** Limits of the JWT cache. A cached token stays valid for `ttl` ms even if its signing key is removed. */
const jwtCacheOptions = { max: 1000, ttl: 60_000 };

/** Checks whether a string looks like a JWT, without verifying it. */
export function isJwt(text: string): boolean {
  return text.startsWith('eyJ') && text.split('.').length === 3;
}

function createJwtVerifier(config: OidcConfig, issuer: Issuer, clock: Clock): JwtVerifier {
  const cache = new LRUCache<string, { identity: OidcIdentity; until: number }>(jwtCacheOptions);
  const verify = async (jwt: string): Promise<{ identity: OidcIdentity; until: number }> => {
    const { name, findKey } = await issuer.discover();
    const { payload } = await jwtVerify(jwt, findKey, {
      algorithms,
      issuer: name,
      audience: [...config.audience],
      requiredClaims: ['sub', 'exp'],
      clockTolerance,
      currentDate: new Date(clock.now()),
    });
    if (hasOtherPurpose(payload))
      throw new errors.JWTClaimValidationFailed('The JWT is not an access token', payload, 'typ');
    const until = ((payload.exp ?? 0) + clockTolerance) * 1000;
    return { identity: identityFromClaims(payload, config), until };
  };
  return async (jwt) => {
    const key = hashSecret(jwt);
    const cached = cache.get(key);
    if (cached && clock.now() < cached.until) return cached;
    try {
      const verified = await verify(jwt);
      cache.set(key, verified);
      return verified;
    } catch (error) {
      if (!(error instanceof errors.JOSEError)) throw error;
      return { reason: describeJwtError(error) };
    }
  };
}

/**
 * Returns whether the `typ` claim (Keycloak) or the `token_use` claim (Cognito) shows that a JWT is not an
 * access token. The `at+jwt` header of RFC 9068 is not checked, because many issuers do not set it.
 */
function hasOtherPurpose({ typ, token_use: use }: JWTPayload): boolean {
  return [typ, use].some((type) => typeof type === 'string' && /^(?:id|refresh|offline|logout)$/i.test(type));
}

function describeJwtError(error: errors.JOSEError): string {
  if (error instanceof errors.JWTExpired)
    return 'The access token has expired. Request a new one from the OIDC issuer.';
  if (error instanceof errors.JWTClaimValidationFailed) {
    if (error.claim === 'aud') return 'The audience of the access token does not match this server.';
    if (error.claim === 'typ') return 'The JWT is an ID, refresh or logout token. Send an access token.';
    if (error.claim === 'iss') return 'The access token was not issued by the configured OIDC issuer.';
  }
  return 'The access token is invalid or was not signed by the OIDC issuer.';
}

/** The user identity derived from OIDC claims. */
export const oidcIdentitySchema = z.strictObject({
  /** The user's display name and OIDC subject, as shown in the audit log. */
  name: z.string(),
  /** The `sub` claim. Unlike the display name, it never changes. */
  subject: z.string(),
  /** The user's groups, limited to those that are mapped to a role. */
  groups: z.array(z.string()),
  /** IDs of the clusters that the user may access. `*` means all clusters. */
  clusters: z.array(z.string()),
});
export type OidcIdentity = z.output<typeof oidcIdentitySchema>;

export type OidcClaims = Readonly<Record<string, unknown>>;

/** The authorized caller, or the reason for denying access. */
export type IdentityAuthorization = { readonly caller: Caller } | { readonly reason: string };

/** Maximum length of a display name, leaving room for the appended OIDC subject. */
const maxNameLength = 100;

/** Extracts the user's name, groups and clusters from OIDC claims. */
export function identityFromClaims(claims: OidcClaims, config: OidcConfig): OidcIdentity {
  const roleValues = new Set(Object.values(config.roles).flat());
  return {
    name: formatSubject(claims),
    subject: String(claims['sub']),
    groups: readClaimValues(claims, config.roleClaim).filter((value) => roleValues.has(value)),
    clusters: config.clustersClaim === undefined ? [] : readClaimValues(claims, config.clustersClaim),
  };
}

/** Determines a user's role and permitted clusters. If several roles match, the last in `roles` is used. */
export function authorizeIdentity(
  { name, subject, groups, clusters }: OidcIdentity,
  { roles: valuesOf, roleClaim, clustersClaim }: OidcConfig,
): IdentityAuthorization {
  const role = roles.findLast((item) => valuesOf[item].some((value) => groups.includes(value)));
  if (!role)
    return {
      reason: `Access denied: no value of your "${roleClaim}" claim maps to a role. Contact an administrator.`,
    };
  if (clustersClaim === undefined || clusters.includes('*'))
    return { caller: { name, subject, role, clusters: null, tokenId: null } };
  if (clusters.length === 0)
    return {
      reason: `Access denied: your "${clustersClaim}" claim lists no clusters. Contact an administrator.`,
    };
  return { caller: { name, subject, role, clusters, tokenId: null } };
}

function formatSubject({ sub, preferred_username: username, email }: OidcClaims): string {
  const subject = String(sub);
  const displayName = [username, email]
    .filter((text) => typeof text === 'string')
    .find((text) => text !== '');
  if (displayName === undefined || displayName === subject) return toPrintable(subject);
  return toPrintable(`${displayName.slice(0, maxNameLength)} (${subject})`);
}

/**
 * Reads a claim whose value is a string or a list. `path` is tried first as a literal claim name, such as
 * `https://example.org/roles`, and then as a dot-separated path.
 */
function readClaimValues(claims: OidcClaims, path: string): string[] {
  const value = claims[path] ?? path.split('.').reduce<unknown>(readKey, claims);
  return (Array.isArray(value) ? value : [value]).filter((item) => typeof item === 'string');
}

function readKey(value: unknown, key: string): unknown {
  if (typeof value !== 'object' || value === null || !Object.hasOwn(value, key)) return undefined;
  return Reflect.get(value, key);
}
