import { errors, jwtVerify, type JWTPayload } from 'jose';
import { LRUCache } from 'lru-cache';
import { hashSecret } from '../../access/token-text.ts';
import type { SignOnConfig } from '../../config/sign-on.ts';
import type { Clock } from '../../lib/clock.ts';
import { readIdentity, type Identity } from './identity.ts';
import type { Issuer } from './issuer.ts';

/** Who a token is about, or what is wrong with it in words. */
export type ReadJwt = { readonly identity: Identity } | { readonly reason: string };

/** Reads the bearer tokens of an issuer. @throws {IssuerError} when its keys are needed and cannot be had */
export type JwtReader = (jwt: string) => Promise<ReadJwt>;

/** Signatures of a key pair: a secret that the issuer shares with somebody else signs nothing here. */
const algorithms = 'RS256 RS384 RS512 PS256 PS384 PS512 ES256 ES384 ES512 EdDSA Ed25519'.split(' ');

/** Seconds that two clocks may differ. */
const clockTolerance = 5;

/** Tokens that are remembered, and for how long, milliseconds: a key that the issuer took back is good as long. */
const remembered = { max: 1000, ttl: 60_000 };

/** Whether a text could be a JSON web token. */
export function isJwt(text: string): boolean {
  return text.startsWith('eyJ') && text.split('.').length === 3;
}

/** What reads them. */
export interface JwtReaderOptions {
  readonly config: SignOnConfig;
  readonly issuer: Issuer;
  readonly clock: Clock;
}

/** Makes the reader. */
export function createJwtReader({ config, issuer, clock }: JwtReaderOptions): JwtReader {
  const known = new LRUCache<string, { identity: Identity; until: number }>(remembered);
  const verify = async (jwt: string): Promise<{ identity: Identity; until: number }> => {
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
    return { identity: readIdentity(payload, config), until };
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
      return { reason: describeFault(error) };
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

function describeFault(error: errors.JOSEError): string {
  if (error instanceof errors.JWTExpired) return 'the token of the issuer has expired: ask it for another';
  if (error instanceof errors.JWTClaimValidationFailed) {
    if (error.claim === 'aud') return 'the token was made for others: its audience is not this server';
    if (error.claim === 'typ') return 'the JWT is an ID, refresh or logout token: send an access token';
    if (error.claim === 'iss') return 'the token is of another issuer';
  }
  return 'the token is none that the issuer signed';
}
