import { parseToken } from '../../domain/account.ts';
import type { Cluster } from '../engine/cluster.ts';
import { HttpError } from '../errors.ts';
import type { RawRequest } from '../http/message.ts';
import type { Identity } from './permissions.ts';

/** Authenticates a request by ticket or API token. Throws a 401 with an empty body on failure. */
export function authenticate(cluster: Cluster, request: RawRequest): Identity {
  const header = request.headers?.['authorization'];
  const ticket = findTicket(request.headers?.['cookie']) ?? /^PVEAuthCookie=(.+)$/.exec(header ?? '')?.[1];
  if (ticket !== undefined) return checkTicket(cluster, decodeOnce(ticket), request);
  const token = /^PVEAPIToken(?:=|\s+)(.+)$/.exec(header ?? '')?.[1];
  if (token !== undefined) return checkToken(cluster, decodeOnce(token));
  throw new HttpError(401, 'No ticket');
}

function findTicket(cookie: string | undefined): string | undefined {
  const match = /(?:^|\s|;)PVEAuthCookie=([^;]*)/.exec(cookie ?? '');
  return match?.[1];
}

function checkTicket(cluster: Cluster, ticket: string, request: RawRequest): Identity {
  const now = cluster.nowSeconds();
  const user = cluster.tickets.checkTicket(ticket, now);
  if (user === undefined) throw authenticationError(cluster, 'permission denied - invalid PVE ticket');
  checkUser(cluster, user);
  const csrf = request.headers?.['csrfpreventiontoken'] ?? '';
  if (request.method !== 'GET' && !cluster.tickets.checkCsrf(csrf, user, now)) {
    throw new HttpError(401, 'Permission denied - invalid csrf token');
  }
  return { user };
}

function checkToken(cluster: Cluster, text: string): Identity {
  const parsed = parseToken(text);
  if (!parsed) {
    const isBare = !text.includes('!');
    throw authenticationError(
      cluster,
      isBare ? 'no tokenid specified' : `'${text.split('=')[0]}' is not a valid token ID`,
    );
  }
  const { user, id, secret } = parsed;
  checkUser(cluster, user);
  const token = cluster.access.findToken(user, id);
  if (!token) throw authenticationError(cluster, `no such token '${id}' for user '${user}'`);
  if (token.expire > 0 && token.expire <= cluster.nowSeconds()) {
    throw authenticationError(cluster, `token '${user}!${id}' access expired`);
  }
  if (token.secret !== secret) throw authenticationError(cluster, 'invalid token value!');
  return { user, token: id };
}

function checkUser(cluster: Cluster, id: string): void {
  const user = cluster.access.users.get(id);
  if (!user) throw authenticationError(cluster, `no such user ('${id}')`);
  if (!user.enabled) throw authenticationError(cluster, `user '${id}' is disabled`);
  if (user.expire > 0 && user.expire <= cluster.nowSeconds())
    throw authenticationError(cluster, `user '${id}' access expired`);
}

function authenticationError({ behaviour }: Cluster, reason: string): HttpError {
  return new HttpError(401, behaviour.specificAuthErrors ? reason : 'Authentication failed!');
}

/** Decodes a value if it is URL-encoded. A `%` that does not start an escape sequence is preserved. */
function decodeOnce(text: string): string {
  return text.replace(/%([0-9A-Fa-f]{2})/g, (_, hex: string) =>
    String.fromCharCode(Number.parseInt(hex, 16)),
  );
}
