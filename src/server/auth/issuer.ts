import { createRemoteJWKSet, errors, type JWTVerifyGetKey } from 'jose';
import {
  allowInsecureRequests,
  buildEndSessionUrl,
  ClientSecretBasic,
  ClientSecretPost,
  discovery,
  None,
  ResponseBodyError,
  type ClientAuth,
  type Configuration,
} from 'openid-client';
import type { OidcConfig } from '../../config/oidc.ts';
import { describeError, HubError } from '../../lib/hub-error.ts';
import type { Logger } from '../../telemetry/logger.ts';

/** The result of OIDC discovery. */
export interface IssuerMetadata {
  readonly client: Configuration;
  /** Issuer identifier, as it appears in the `iss` claim. */
  readonly name: string;
  /** Resolves a token's signing key, fetching new keys as needed. @throws {IssuerError} */
  readonly findKey: JWTVerifyGetKey;
}

export interface Issuer {
  /** Fetches the metadata on first use and caches it. Failures are not cached. @throws {IssuerError} */
  discover(): Promise<IssuerMetadata>;
}

/** Thrown if the OIDC issuer is unreachable or returns an invalid response. */
export class IssuerError extends HubError {
  constructor(cause: unknown) {
    super('ISSUER_UNAVAILABLE', `The OIDC issuer is unavailable: ${describeIssuerError(cause)}`, {
      cause,
    });
  }
}

/** Describes an issuer failure for logs. Omits response bodies, which may contain tokens. */
export function describeIssuerError(error: unknown): string {
  if (error instanceof ResponseBodyError) return error.error;
  if (error instanceof Error && error.cause instanceof Error) return describeIssuerError(error.cause);
  return describeError(error) || 'connection failed';
}

/** Returns the URL of the issuer's logout page, or undefined if it has none or is unavailable. */
export async function findLogoutUrl(issuer: Issuer): Promise<string | undefined> {
  try {
    const { client } = await issuer.discover();
    return client.serverMetadata().end_session_endpoint === undefined
      ? undefined
      : buildEndSessionUrl(client).href;
  } catch (error) {
    if (error instanceof IssuerError) return undefined;
    throw error;
  }
}

const requestTimeoutMs = 5000;

export interface IssuerOptions {
  readonly config: OidcConfig;
  /** Logger that records the start and the end of each issuer outage. */
  readonly logger: Pick<Logger, 'info' | 'warn'>;
}

/** Creates an OIDC issuer client. It connects lazily, so the server can start while the issuer is down. */
export function createIssuer({ config, logger }: IssuerOptions): Issuer {
  const outages = createOutageLog(config.issuer, logger);
  let cached: Promise<IssuerMetadata> | undefined;
  const load = async (): Promise<IssuerMetadata> => {
    try {
      const metadata = await fetchMetadata(config, outages);
      outages.recordSuccess();
      return metadata;
    } catch (error) {
      cached = undefined;
      throw outages.recordFailure(error);
    }
  };
  return { discover: () => (cached ??= load()) };
}

async function fetchMetadata(config: OidcConfig, outages: OutageLog): Promise<IssuerMetadata> {
  const url = new URL(config.issuer);
  const { id = 'template-hub', secret } = config.client ?? {};
  const client = await discovery(url, id, {}, secret ? authenticateWith(secret.reveal()) : None(), {
    timeout: requestTimeoutMs / 1000,
    execute: url.protocol === 'http:' ? [allowInsecureRequests] : [],
  });
  const { issuer: name, jwks_uri: keys = '' } = client.serverMetadata();
  const keysUrl = new URL(keys);
  if (keysUrl.protocol !== url.protocol)
    throw new TypeError(`jwks_uri must be an ${url.protocol} URL, like the issuer URL`);
  return { client, name, findKey: createKeyResolver(keysUrl, outages) };
}

/** Sends the client secret in a header, which is the default of OIDC, unless the issuer accepts it only in the body. */
function authenticateWith(secret: string): ClientAuth {
  return (server, ...request) => {
    const methods = server.token_endpoint_auth_methods_supported ?? [];
    const isBodyOnly = methods.includes('client_secret_post') && !methods.includes('client_secret_basic');
    (isBodyOnly ? ClientSecretPost : ClientSecretBasic)(secret)(server, ...request);
  };
}

/**
 * Creates a function that looks up a token's signing key in the issuer's JWKS. An unknown or ambiguous key
 * makes the token invalid. Any other error is recorded as an issuer outage.
 */
function createKeyResolver(url: URL, outages: OutageLog): JWTVerifyGetKey {
  const keys = createRemoteJWKSet(url, { timeoutDuration: requestTimeoutMs });
  return async (header, token) => {
    try {
      const key = await keys(header, token);
      // Only a recent successful fetch proves recovery. A cached key does not.
      if (keys.coolingDown) outages.recordSuccess();
      return key;
    } catch (error) {
      if (error instanceof errors.JWKSNoMatchingKey || error instanceof errors.JWKSMultipleMatchingKeys)
        throw error;
      throw outages.recordFailure(error);
    }
  };
}

type OutageLog = ReturnType<typeof createOutageLog>;

function createOutageLog(issuer: string, logger: IssuerOptions['logger']) {
  let isDown = false;
  return {
    recordFailure: (error: unknown) => {
      const reason = describeIssuerError(error);
      if (!isDown) logger.warn({ issuer, reason }, 'The OIDC issuer is unavailable');
      isDown = true;
      return new IssuerError(error);
    },
    recordSuccess: () => {
      if (isDown) logger.info({ issuer }, 'The OIDC issuer is available again');
      isDown = false;
    },
  };
}
