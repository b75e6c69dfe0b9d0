import type { ComparableResponse } from './compare.ts';
import { type Credentials, decodeLoosely, readCredentials, readHeader } from './credentials.ts';
import { toText } from './json.ts';
import { type Caller, describeForm, type RecordedRequest } from './line-formats.ts';
import type { Machine } from './machine.ts';
import type { Exchange, Series } from './recording.ts';
import { fillSecret } from './remote-endpoint.ts';
import type { Translation } from './translation.ts';

const CONTRACT_PASSWORD = 'contract-password';

type Headers = Readonly<Record<string, string>>;

/**
 * Provides credentials for the requests of a series. If Proxmox accepted a ticket or secret that the
 * recording never issues, an equivalent is created in the simulator. Rejected credentials are sent unchanged.
 * If the recording only names the caller, credentials for that caller are added.
 */
export class Identities {
  readonly #machine: Machine;
  readonly #translation: Translation;
  readonly #accepted: ReadonlySet<string>;
  readonly #logins = new Map<string, Headers>();

  constructor(series: Series, machine: Machine, translation: Translation) {
    this.#machine = machine;
    this.#translation = translation;
    this.#accepted = collectAccepted(series);
  }

  /** Returns the request with its credentials, registering them in the simulator if necessary. */
  async complete(exchange: Exchange): Promise<RecordedRequest> {
    const { request, caller } = exchange;
    if (caller === undefined) {
      await this.#prepare(exchange);
      return request;
    }
    const presented = await this.#present(caller, exchange.node);
    const body = await fillSecret(exchange, (token, host) => this.#getSecret(token, host));
    return { ...request, body, headers: { ...request.headers, ...describeForm(body), ...presented } };
  }

  /** Logs in as a user and returns the authentication headers. */
  async login(id: string, address = this.#machine.anyAddress): Promise<Headers> {
    const password = await this.#getPassword(id, address);
    const body = new URLSearchParams({ username: id, password }).toString();
    const headers = {
      'Content-Type': 'application/x-www-form-urlencoded',
      'Content-Length': String(body.length),
    };
    const request = { method: 'POST', path: '/api2/json/access/ticket', headers, body };
    const { ticket, csrf } = readLogin(await this.#machine.send(request, address));
    return { Cookie: `PVEAuthCookie=${encodeURIComponent(ticket)}`, CSRFPreventionToken: csrf };
  }

  async #present(caller: Caller, address: string): Promise<Headers> {
    if (caller.kind === 'anonymous') return {};
    if (caller.kind === 'ticket') {
      const key = `${this.#machine.findCluster(address)} ${caller.user}`;
      const headers = this.#logins.get(key) ?? (await this.login(caller.user, address));
      this.#logins.set(key, headers);
      return headers;
    }
    const { user, id } = caller;
    return { Authorization: `PVEAPIToken=${user}!${id}=${await this.#getSecret(caller, address)}` };
  }

  /** Returns the secret of a token, creating the token if the cluster does not have it. */
  async #getSecret({ user, id }: { user: string; id: string }, address: string): Promise<string> {
    const existing = this.#machine.token({ user, id }, address)?.secret;
    if (existing !== undefined) return existing;
    await this.#getPassword(user, address);
    const secret = '00000000-0000-4000-8000-000000000000';
    const cluster = this.#machine.findCluster(address);
    await this.#machine.control({ do: 'set-token', cluster, token: { user, id, secret, privsep: false } });
    return secret;
  }

  /** Registers the credentials of an exchange in the simulator if Proxmox accepted them. */
  async #prepare(exchange: Exchange): Promise<void> {
    const { ticket, token } = readCredentials(exchange.request);
    if (ticket !== undefined && this.#accepted.has(ticket)) await this.#prepareTicket(ticket, exchange);
    else if (token !== undefined && this.#accepted.has(token.secret)) await this.#prepareToken(token);
  }

  async #prepareTicket(ticket: string, exchange: Exchange): Promise<void> {
    const csrf = readHeader(exchange.request, 'csrfpreventiontoken');
    const isNewTicket = this.#translation.getReplayed(ticket) === undefined;
    const isNewCsrf =
      csrf !== undefined &&
      exchange.response.status !== 401 &&
      this.#translation.getReplayed(csrf) === undefined;
    if (!isNewTicket && !isNewCsrf) return;
    const headers = await this.login(ticket.split(':')[1] ?? '');
    const replayed = decodeLoosely((headers['Cookie'] ?? '').replace('PVEAuthCookie=', ''));
    if (isNewTicket) this.#translation.put(ticket, replayed);
    if (isNewCsrf) this.#translation.put(csrf, headers['CSRFPreventionToken'] ?? '');
  }

  async #prepareToken(token: NonNullable<Credentials['token']>): Promise<void> {
    if (this.#translation.getReplayed(token.secret) !== undefined) return;
    const existing = this.#machine.token(token);
    if (existing?.secret !== token.secret) {
      await this.#machine.control({ do: 'set-token', token: { privsep: false, ...existing, ...token } });
    }
    this.#translation.put(token.secret, token.secret);
  }

  /** Returns a user's password, creating the user or the password if necessary. */
  async #getPassword(id: string, address: string): Promise<string> {
    const user = this.#machine.user(id, address);
    if (user?.password !== undefined) return user.password;
    const cluster = this.#machine.findCluster(address);
    const updated = { ...user, id, password: CONTRACT_PASSWORD };
    await this.#machine.control({ do: 'set-user', cluster, user: updated });
    return CONTRACT_PASSWORD;
  }
}

/** Collects the tickets and secrets that received at least one response other than 401. */
function collectAccepted(series: Series): Set<string> {
  const accepted = new Set<string>();
  for (const exchange of series.exchanges) {
    if (exchange.response.status === 401) continue;
    const { ticket, token } = readCredentials(exchange.request);
    if (ticket !== undefined) accepted.add(ticket);
    if (token !== undefined) accepted.add(token.secret);
  }
  return accepted;
}

function readLogin(response: ComparableResponse): { ticket: string; csrf: string } {
  const { body } = response;
  const data = body !== null && typeof body === 'object' && !Array.isArray(body) ? body['data'] : null;
  const login = data !== null && typeof data === 'object' && !Array.isArray(data) ? data : {};
  return { ticket: toText(login?.['ticket']), csrf: toText(login?.['CSRFPreventionToken']) };
}
