/** Decides who gets in while authentication is off. */
import type { FastifyRequest } from 'fastify';
import { createTokenCommand, localAdmin, localViewer, type Caller } from '../../access/caller.ts';
import { firstTokenCaution } from '../../domain/first-token.ts';
import { isOpenOnLoopback } from '../paths.ts';
import { replyError, type Reply } from '../response/reply.ts';
import type { IdentifyLocalUser } from './local-user.ts';
import { checkLocalRequest } from './origin.ts';

export interface LocalAccessOptions {
  /** Whether a proxy is configured. Unauthenticated access is never allowed behind a proxy. */
  readonly isBehindProxy: boolean;
  /** Origins that can read responses, and therefore never get unauthenticated access. */
  readonly corsOrigins: readonly string[];
  readonly identifyLocalUser: IdentifyLocalUser;
}

export type LocalRequest = Pick<FastifyRequest, 'headers' | 'socket' | 'routeOptions'>;

type LocalAccess = { readonly caller: Caller } | { readonly denied: Reply };

export const corsNeedsAuthMessage = `Requests from CORS_ORIGINS are refused while authentication is disabled. Run "${createTokenCommand}" or set API_TOKEN. ${firstTokenCaution}`;

const otherUser = replyError(
  401,
  `Authentication is off, so only the server's own user and root have access. To let others in, run "${createTokenCommand}" as one of them, and use that token. ${firstTokenCaution}`,
  // The second parameter tells the dashboard to show this message.
  { 'www-authenticate': 'Bearer realm="Template Hub", authentication="off"' },
);

/** Returns the caller of a request to a loopback server that has no token, `API_TOKEN` or OIDC. */
export function authorizeLocalRequest(
  request: LocalRequest,
  { isBehindProxy, corsOrigins, identifyLocalUser }: LocalAccessOptions,
): LocalAccess | Promise<LocalAccess> {
  const { headers } = request;
  if (corsOrigins.includes(headers.origin ?? '')) return { denied: replyError(403, corsNeedsAuthMessage) };
  const denialReason = checkLocalRequest(headers, isBehindProxy);
  if (denialReason !== undefined) return { denied: replyError(403, denialReason) };
  if (isOpenOnLoopback(request.routeOptions.url)) return { caller: localViewer };
  return identifyLocalUser(request.socket).then((user) => {
    if (user === 'UNTRUSTED') return { denied: otherUser };
    return { caller: user === 'TRUSTED' ? localAdmin : localViewer };
  });
}
