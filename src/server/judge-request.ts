import { anyoneHere, bootstrapAdmin } from '../access/caller.ts';
import { isSameHash, judgeToken } from '../access/judge-token.ts';
import type { TokenBook, Tokens } from '../access/token-book.ts';
import { hashSecret, parseToken } from '../access/token-text.ts';
import type { Clock } from '../lib/clock.ts';
import { replyError } from './answers/reply.ts';
import { checkLocalRequest } from './foreign-site.ts';
import type { AskedRequest, Judged, JudgeRequest } from './judged.ts';
import { readAuthorization } from './read-authorization.ts';
import { refuseUnknown } from './refuse-unknown.ts';
import { judgeJwt, judgeKnown } from './sign-on/judge-known.ts';
import { isFromOwnPage } from './sign-on/own-page.ts';
import { isJwt } from './sign-on/read-jwt.ts';
import type { Session, Sessions } from './sign-on/sessions.ts';
import type { SignOn } from './sign-on/sign-on.ts';

/** What requests are judged by. */
export interface JudgeOptions {
  /** The token of the environment: its owner is an administrator. */
  readonly apiToken: string | undefined;
  /** Only this machine reaches the server: without any token it is open. */
  readonly isLocal: boolean;
  /** Whether `TRUST_PROXY` is set, which disables access without a token. */
  readonly isBehindProxy: boolean;
  readonly book: TokenBook;
  readonly clock: Clock;
  readonly sessions: Sessions;
  /** Absent where there is no single sign-on. */
  readonly signOn: SignOn | undefined;
}

/** A token's number, and the hash of the secret that was given for it. */
interface GivenToken {
  readonly id: number;
  readonly hash: string;
}

/**
 * Makes the judge of all requests. A token is given as a bearer token, or (for browsers) as the password of basic
 * authentication; browsers that signed in have a cookie. As long as no token was ever made, there is none in the
 * environment and no single sign-on, the server is bound to loopback and answers whoever asks from this machine.
 * Proxied and cross-site requests are denied.
 */
export function createJudge(options: JudgeOptions): JudgeRequest {
  const { apiToken, isLocal, book, clock, sessions, signOn } = options;
  const expected = apiToken === undefined ? undefined : hashSecret(apiToken);
  const isClosed = expected !== undefined || signOn !== undefined;
  const refuse = (message: string, request: AskedRequest): Judged => ({
    refused: refuseUnknown(message, request, signOn?.config.client !== undefined),
  });
  const refuseStranger = (request: AskedRequest): Judged =>
    refuse(request.headers.authorization === undefined ? wantsToken : reasons.UNKNOWN, request);
  const judgeWith = (tokens: Tokens, given: GivenToken | undefined, request: AskedRequest): Judged => {
    if (isLocal && !isClosed && tokens.size === 0) {
      const foreign = checkLocalRequest(request.headers, options.isBehindProxy);
      return foreign === undefined ? { caller: anyoneHere } : { refused: replyError(403, foreign) };
    }
    if (!given) return refuseStranger(request);
    const verdict = judgeToken(tokens.get(given.id), given.hash, clock.now());
    if ('refused' in verdict) return refuse(reasons[verdict.refused], request);
    book.noteUse(given.id);
    return verdict;
  };
  const judgeGiven = (given: GivenToken | undefined, request: AskedRequest): Judged | Promise<Judged> => {
    const tokens = book.known();
    if (tokens) return judgeWith(tokens, given, request);
    return book.read().then((read) => judgeWith(read, given, request));
  };
  const judgeSession = ({ proof }: Session, request: AskedRequest): Judged | Promise<Judged> => {
    if (!isFromOwnPage(request)) return { refused: replyError(403, foreignPage) };
    if (proof.by === 'issuer' && signOn?.config.issuer === proof.issuer)
      return judgeKnown(proof.identity, signOn);
    if (proof.by === 'issuer') return judgeGiven(undefined, request);
    if (proof.id !== null) return judgeGiven({ id: proof.id, hash: proof.hash }, request);
    const isGood = expected !== undefined && isSameHash(proof.hash, expected);
    return isGood ? { caller: bootstrapAdmin } : judgeGiven(undefined, request);
  };
  return (request) => {
    const { authorization, cookie } = request.headers;
    if (authorization === undefined && cookie !== undefined)
      return sessions
        .read(request)
        .then((session) => (session ? judgeSession(session, request) : judgeGiven(undefined, request)));
    const given = readAuthorization(authorization);
    if (expected !== undefined) {
      if (given === undefined) return refuseStranger(request);
      if (isSameHash(hashSecret(given), expected)) return { caller: bootstrapAdmin };
    }
    if (signOn && signOn.config.audience.length > 0 && given !== undefined && isJwt(given))
      return judgeJwt(given, signOn, (reason) => refuse(reason, request));
    const parsed = given === undefined ? undefined : parseToken(given);
    return judgeGiven(parsed && { id: parsed.id, hash: hashSecret(parsed.secret) }, request);
  };
}

const wantsToken = 'this server asks for a token: send the header "Authorization: Bearer <token>"';
const foreignPage = 'who is signed in by a cookie is served on pages of this server only';

const reasons = {
  UNKNOWN:
    'this server asks for a token, and what was sent is none of its tokens: send the header "Authorization: Bearer <token>"',
  EXPIRED: 'the token has expired: ask an administrator to rotate it (hub token rotate)',
  REVOKED: 'the token was revoked: ask an administrator for another (hub token create)',
} as const;
