import { errors, jwtVerify, type JWTPayload } from 'jose';
import { LRUCache } from 'lru-cache';
import { z } from 'zod';
import { roles, type Caller, type Role } from '../../access/caller.ts';
import { hashSecret } from '../../access/token.ts';
import type { OidcConfig } from '../../config/oidc.ts';
import type { Clock } from '../../lib/clock.ts';
import { toPrintable } from '../../telemetry/printable.ts';
import { createIssuer, type Issuer, type IssuerOptions } from './issuer.ts';

/** Single sign-on as a server uses it. */
export interface Oidc {
  readonly config: OidcConfig;
  readonly issuer: Issuer;
  readonly verifyJwt: JwtVerifier;
}

/** Makes it where it is configured. */
export function createOidc(
  config: OidcConfig | undefined,
  { clock, logger }: Pick<JwtVerifierOptions, 'clock'> & Pick<IssuerOptions, 'logger'>,
): Oidc | undefined {
  if (!config) return undefined;
  const issuer = createIssuer({ config, logger });
  return { config, issuer, verifyJwt: createJwtVerifier({ config, issuer, clock }) };
}

/** Who a token is about, or what is wrong with it in words. */
export type JwtVerification = { readonly identity: OidcIdentity } | { readonly reason: string };

/** Reads the bearer tokens of an issuer. @throws {IssuerError} when its keys are needed and cannot be had */
export type JwtVerifier = (jwt: string) => Promise<JwtVerification>;

/** Signatures of a key pair: a secret that the issuer shares with somebody else signs nothing here. */
const algorithms = 'RS256 RS384 RS512 PS256 PS384 PS512 ES256 ES384 ES512 EdDSA Ed25519'.split(' ');

/** Seconds that two clocks may differ. */
const clockTolerance = 5;

/** Tokens that are remembered, and for how long, milliseconds: a key that the issuer took back is good as long. */
const jwtCacheOptions = { max: 1000, ttl: 60_000 };

/** Whether a text could be a JSON web token. */
export function isJwt(text: string): boolean {
  return text.startsWith('eyJ') && text.split('.').length === 3;
}

/** What reads them. */
export interface JwtVerifierOptions {
  readonly config: OidcConfig;
  readonly issuer: Issuer;
  readonly clock: Clock;
}

/** Makes the reader. */
function createJwtVerifier({ config, issuer, clock }: JwtVerifierOptions): JwtVerifier {
  const known = new LRUCache<string, { identity: OidcIdentity; until: number }>(jwtCacheOptions);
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
    const seen = known.get(key);
    if (seen && clock.now() < seen.until) return seen;
    try {
      const found = await verify(jwt);
      known.set(key, found);
      return found;
    } catch (error) {
      if (!(error instanceof errors.JOSEError)) throw error;
      return { reason: describeJwtError(error) };
    }
  };
}

/**
 * Detects JWTs that are marked as something other than an access token, by `typ` (Keycloak) or `token_use` (Cognito).
 * The `at+jwt` header of RFC 9068 cannot be required, because many issuers do not set it.
 */
function hasOtherPurpose({ typ, token_use: use }: JWTPayload): boolean {
  return [typ, use].some((type) => typeof type === 'string' && /^(?:id|refresh|offline|logout)$/i.test(type));
}

function describeJwtError(error: errors.JOSEError): string {
  if (error instanceof errors.JWTExpired) return 'the token of the issuer has expired: ask it for another';
  if (error instanceof errors.JWTClaimValidationFailed) {
    if (error.claim === 'aud') return 'the token was made for others: its audience is not this server';
    if (error.claim === 'typ') return 'the JWT is an ID, refresh or logout token: send an access token';
    if (error.claim === 'iss') return 'the token is of another issuer';
  }
  return 'the token is none that the issuer signed';
}

/** What counts here of what an issuer says about somebody. */
export const oidcIdentitySchema = z.strictObject({
  /** For the audit: how people call them, and the subject, which no one else has. */
  name: z.string(),
  /** Values that give a role. */
  groups: z.array(z.string()),
  /** Ids of clusters, or `*`. */
  clusters: z.array(z.string()),
});
export type OidcIdentity = z.output<typeof oidcIdentitySchema>;

/** Claims of a token, by their names. */
export type OidcClaims = Readonly<Record<string, unknown>>;

/** Who somebody is here, or why they are nobody. */
export type IdentityAuthorization = { readonly caller: Caller } | { readonly reason: string };

/** Characters of a name that people may have chosen themselves: the subject behind it must be seen. */
const maxNameLength = 100;

/** Reads what counts here of an issuer's claims. */
export function identityFromClaims(claims: OidcClaims, config: OidcConfig): OidcIdentity {
  const known = new Set(Object.values(config.roles).flat());
  return {
    name: formatSubject(claims),
    groups: readClaimValues(claims, config.roleClaim).filter((value) => known.has(value)),
    clusters: config.clustersClaim === undefined ? [] : readClaimValues(claims, config.clustersClaim),
  };
}

/** Decides by the configuration what an identity may: the highest of its roles, of the clusters that are named. */
export function authorizeIdentity(
  { name, groups, clusters }: OidcIdentity,
  { roles: valuesOf, roleClaim, clustersClaim }: OidcConfig,
): IdentityAuthorization {
  const role = roles.findLast((one: Role) => valuesOf[one].some((value) => groups.includes(value)));
  if (!role) return { reason: `you have no role here: the claim "${roleClaim}" names none that gives one` };
  if (clustersClaim === undefined || clusters.includes('*'))
    return { caller: { name, role, clusters: null, tokenId: null } };
  if (clusters.length === 0)
    return { reason: `there is no cluster for you: the claim "${clustersClaim}" names none` };
  return { caller: { name, role, clusters, tokenId: null } };
}

function formatSubject({ sub, preferred_username: username, email }: OidcClaims): string {
  const subject = String(sub);
  const called = [username, email].filter((text) => typeof text === 'string').find((text) => text !== '');
  if (called === undefined || called === subject) return toPrintable(subject);
  return toPrintable(`${called.slice(0, maxNameLength)} (${subject})`);
}

/** A claim is one text or a list. Its name may have dots itself (`https://example.org/roles`), and goes before a path. */
function readClaimValues(claims: OidcClaims, path: string): string[] {
  const value = claims[path] ?? path.split('.').reduce<unknown>(readKey, claims);
  return (Array.isArray(value) ? value : [value]).filter((one) => typeof one === 'string');
}

function readKey(value: unknown, key: string): unknown {
  if (typeof value !== 'object' || value === null || !Object.hasOwn(value, key)) return undefined;
  return Reflect.get(value, key);
}
