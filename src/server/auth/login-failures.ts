/** Names the cause of a failed single sign-on, for the user and for the log. */
import { AuthorizationResponseError, ResponseBodyError, WWWAuthenticateChallengeError } from 'openid-client';
import { z } from 'zod';
import { describeIssuerError, IssuerError } from './issuer.ts';

export interface LoginFailure {
  readonly status: number;
  readonly message: string;
  /** The reason to log, if an administrator may have to act. */
  readonly reason?: string;
}

export const expiredLogin: LoginFailure = {
  status: 400,
  message: 'The login has expired or was started in another browser. Sign in again.',
};

/** Outages are logged where they are detected, so this has no reason. */
export const unavailableIssuer: LoginFailure = {
  status: 503,
  message: 'The single sign-on provider is unavailable. Try again later or use an API token.',
};

/** An OAuth error code. The provider's descriptions are never used, because they can quote credentials. */
const codeSchema = z.string().regex(/^[\w.-]{1,64}$/);

/** Explains an error of the redirect from the provider, or of the exchange of its authorization code. */
export async function explainLoginError(error: unknown): Promise<LoginFailure> {
  if (error instanceof IssuerError) return unavailableIssuer;
  const code = await readErrorCode(error);
  if (code === undefined) return explainBrokenResponse(error);
  if (code === 'invalid_grant') return expiredLogin;
  if (code === 'access_denied')
    return { status: 403, message: 'The sign-in was cancelled or refused at the single sign-on provider.' };
  if (code === 'invalid_client' || code === 'unauthorized_client')
    return {
      status: 502,
      message: `The single sign-on provider does not accept this server (${code}). An administrator must check OIDC_CLIENT_ID and OIDC_CLIENT_SECRET.`,
      reason: `${code}: check OIDC_CLIENT_ID and OIDC_CLIENT_SECRET`,
    };
  if (code === 'server_error' || code === 'temporarily_unavailable')
    return {
      status: 503,
      message: `The single sign-on provider has failed (${code}). Try again later or use an API token.`,
      reason: code,
    };
  return {
    status: error instanceof AuthorizationResponseError ? 403 : 502,
    message: `The single sign-on provider rejected the sign-in (${code}). If this happens again, an administrator must check the OIDC settings.`,
    reason: code,
  };
}

/** Explains a request that failed without an OAuth error, or one for the user's claims, whose errors concern no setting. */
export function explainBrokenResponse(error: unknown): LoginFailure {
  const reason = describeIssuerError(error);
  const message =
    'The single sign-on provider did not respond in time, or sent an invalid response. The server log has the details. Try again later or use an API token.';
  return { status: 503, message, reason };
}

async function readErrorCode(failure: unknown): Promise<string | undefined> {
  if (failure instanceof AuthorizationResponseError || failure instanceof ResponseBodyError)
    return codeSchema.catch('unknown error').parse(failure.error);
  if (!(failure instanceof WWWAuthenticateChallengeError)) return undefined;
  const body: unknown = await failure.response.json().catch(() => undefined);
  const codes: unknown[] = [Object(body).error, ...failure.cause.map(({ parameters }) => parameters.error)];
  // A token endpoint sends a challenge only if it cannot authenticate the client (RFC 6749, section 5.2).
  return codes.map((code) => codeSchema.safeParse(code).data).find(Boolean) ?? 'invalid_client';
}
