import { createRemoteJWKSet, errors, type JWTVerifyGetKey } from 'jose';
import {
  allowInsecureRequests,
  ClientSecretBasic,
  discovery,
  None,
  ResponseBodyError,
  type Configuration,
} from 'openid-client';
import type { OidcConfig } from '../../config/oidc.ts';
import { describeError, HubError } from '../../lib/hub-error.ts';
import type { Logger } from '../../telemetry/logger.ts';

/** What is known of an issuer. */
export interface IssuerMetadata {
  /** For openid-client. */
  readonly client: Configuration;
  /** As it calls itself, and its tokens it. */
  readonly name: string;
  /** Finds the key that a token says it is signed with; new ones are fetched. @throws {IssuerError} */
  readonly findKey: JWTVerifyGetKey;
}

/** Who is asked for descriptions and keys. */
export interface Issuer {
  /** Asked for once, when it is first needed, and again as long as it did not answer. @throws {IssuerError} */
  discover(): Promise<IssuerMetadata>;
}

/** The issuer does not answer, or not as it should. */
export class IssuerError extends HubError {
  constructor(cause: unknown) {
    super('ISSUER_AWAY', `The issuer of single sign-on does not answer: ${describeIssuerError(cause)}`, {
      cause,
    });
  }
}

/** Why an issuer did not do as it was asked, for logs: its answers may hold tokens, and are not repeated. */
export function describeIssuerError(error: unknown): string {
  if (error instanceof ResponseBodyError) return error.error;
  if (error instanceof Error && error.cause instanceof Error) return describeIssuerError(error.cause);
  return describeError(error) || 'no connection';
}

/** For one answer of the issuer, milliseconds. */
const requestTimeoutMs = 5000;

/** What an issuer is made of. */
export interface IssuerOptions {
  readonly config: OidcConfig;
  /** Told once when the issuer does not answer, and once when it does again. */
  readonly logger: Pick<Logger, 'info' | 'warn'>;
}

/** Makes the way to an issuer. Nothing is asked before it is needed: the server starts without it. */
export function createIssuer({ config, logger }: IssuerOptions): Issuer {
  const trouble = createOutageLog(config.issuer, logger);
  let known: Promise<IssuerMetadata> | undefined;
  const learn = async (): Promise<IssuerMetadata> => {
    try {
      const facts = await fetchMetadata(config, trouble);
      trouble.recordSuccess();
      return facts;
    } catch (error) {
      known = undefined;
      throw trouble.recordFailure(error);
    }
  };
  return { discover: () => (known ??= learn()) };
}

async function fetchMetadata(config: OidcConfig, trouble: OutageLog): Promise<IssuerMetadata> {
  const url = new URL(config.issuer);
  const { id = 'template-hub', secret } = config.client ?? {};
  const client = await discovery(url, id, {}, secret ? ClientSecretBasic(secret.reveal()) : None(), {
    timeout: requestTimeoutMs / 1000,
    execute: url.protocol === 'http:' ? [allowInsecureRequests] : [],
  });
  const { issuer: name, jwks_uri: keys = '' } = client.serverMetadata();
  const keysUrl = new URL(keys);
  if (keysUrl.protocol !== url.protocol)
    throw new TypeError(`its keys are not at an ${url.protocol} address`);
  return { client, name, findKey: createKeyResolver(keysUrl, trouble) };
}

/** A key that the issuer does not have is the token's fault; anything else is the issuer's. */
function createKeyResolver(url: URL, trouble: OutageLog): JWTVerifyGetKey {
  const keys = createRemoteJWKSet(url, { timeoutDuration: requestTimeoutMs });
  return async (header, token) => {
    try {
      const key = await keys(header, token);
      // They were fetched a moment ago: while that fails, kept ones are no sign that it is over.
      if (keys.coolingDown) trouble.recordSuccess();
      return key;
    } catch (error) {
      if (error instanceof errors.JWKSNoMatchingKey || error instanceof errors.JWKSMultipleMatchingKeys)
        throw error;
      throw trouble.recordFailure(error);
    }
  };
}

interface OutageLog {
  recordFailure(error: unknown): IssuerError;
  recordSuccess(): void;
}

function createOutageLog(issuer: string, logger: IssuerOptions['logger']): OutageLog {
  let isMet = false;
  return {
    recordFailure: (error) => {
      const reason = describeIssuerError(error);
      if (!isMet) logger.warn({ issuer, reason }, 'The issuer of single sign-on does not answer');
      isMet = true;
      return new IssuerError(error);
    },
    recordSuccess: () => {
      if (isMet) logger.info({ issuer }, 'The issuer of single sign-on answers again');
      isMet = false;
    },
  };
}
