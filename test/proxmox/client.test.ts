import { describe, expect, test } from 'vitest';
import { createLimiter } from '../../src/lib/concurrency.ts';
import {
  createProxmoxClient,
  type ProxmoxClient,
  type ProxmoxClientOptions,
} from '../../src/proxmox/client.ts';
import { convertToTemplate } from '../../src/proxmox/endpoints/guest-tasks.ts';
import { listGuests } from '../../src/proxmox/endpoints/guests.ts';
import { getVersion } from '../../src/proxmox/endpoints/nodes.ts';
import { ProxmoxError } from '../../src/proxmox/errors.ts';
import type { ObservedCall } from '../../src/proxmox/http/requester.ts';
import {
  TransportError,
  type TransportRequest,
  type TransportResponse,
} from '../../src/proxmox/http/transport.ts';
import { ManualClock } from '../support/manual-clock.ts';

const minute = 60_000;
const version = { version: '8.4.21', release: '8.4', repoid: 'ab' };
const guest = { kind: 'qemu', node: 'pve1', vmid: 100 } as const;
const template = 'UPID:pve1:0035D677:03AB00C3:66DC5987:qmtemplate:100:hub@pve:';

describe('ticket authentication', () => {
  test('shares one login between concurrent requests', async () => {
    const { client, requests, logins } = withPassword();
    await Promise.all([getVersion(client), getVersion(client), convertToTemplate(client, guest)]);
    expect(logins()).toEqual(['password']);
    const [, ...others] = requests;
    expect(others.map(({ headers }) => headers['cookie'])).toEqual(Array(3).fill('PVEAuthCookie=PVE:t1'));
    expect(others.map(({ headers }) => headers['csrfpreventiontoken'])).toEqual([
      undefined,
      undefined,
      'csrf1',
    ]);
  });

  test('renews a ticket before it expires', async () => {
    const { client, clock, logins } = withPassword();
    await getVersion(client);
    await clock.advance(89 * minute);
    await getVersion(client);
    await clock.advance(minute);
    await getVersion(client);
    expect(logins()).toEqual(['password', 'PVE:t1']);
  });

  test('logs in again after the ticket expires', async () => {
    const { client, clock, logins } = withPassword();
    await getVersion(client);
    await clock.advance(121 * minute);
    await getVersion(client);
    expect(logins()).toEqual(['password', 'password']);
  });

  test('logs in again if Proxmox refuses to renew the ticket', async () => {
    const { client, clock, logins } = withPassword({
      onLogin: (password) => (password === 'PVE:t1' ? unauthorized : undefined),
    });
    await getVersion(client);
    await clock.advance(100 * minute);
    await getVersion(client);
    expect(logins()).toEqual(['password', 'PVE:t1', 'password']);
  });

  test('logs in again and resends a write after HTTP 401', async () => {
    const { client, requests, logins } = withPassword({
      onRequest: (count) => (count === 1 ? unauthorized : undefined),
    });
    expect(await convertToTemplate(client, guest)).toBe(template);
    expect(logins()).toEqual(['password', 'password']);
    expect(requests).toHaveLength(4);
  });

  test('fails with UNAUTHENTICATED if a request is still rejected after a second login', async () => {
    const { client, logins } = withPassword({ onRequest: () => unauthorized });
    expect(await failure(getVersion(client))).toMatchObject({ code: 'UNAUTHENTICATED', status: 401 });
    expect(logins()).toHaveLength(2);
  });

  test('logs in only once if concurrent requests are rejected', async () => {
    const { client, logins } = withPassword({
      onRequest: (count) => (count <= 5 ? unauthorized : undefined),
    });
    await Promise.all(Array.from({ length: 5 }, () => getVersion(client)));
    expect(logins()).toEqual(['password', 'password']);
  });

  test('recommends an API token if the user requires two-factor authentication', async () => {
    const half = okResponse({ ticket: 'PVE:!tfa!x', NeedTFA: 1 });
    const { client } = withPassword({ onLogin: () => half });
    const error = await failure(getVersion(client));
    expect(error.code).toBe('UNAUTHENTICATED');
    expect(error.message).toContain('API token');
  });

  test('completes a shared login even if the request that started it is aborted', async () => {
    const { client, logins, clock } = withPassword({ slowLogin: true });
    const controller = new AbortController();
    const aborted = getVersion(client, { signal: controller.signal });
    const pending = getVersion(client);
    controller.abort(new Error('enough'));
    await expect(aborted).rejects.toThrow('enough');
    await advanceClock(clock, 1_000);
    expect(await pending).toEqual(version);
    expect(logins()).toEqual(['password']);
  });
});

describe('the Proxmox client', () => {
  test.each(['password', 'token'] as const)(
    'waits before authenticating again after Proxmox rejects the configured %s',
    async (kind) => {
      const { client, clock, requests } =
        kind === 'token'
          ? withToken(async () => unauthorized)
          : withPassword({ onLogin: () => unauthorized });
      const errors = [await failure(getVersion(client)), await failure(getVersion(client))];
      expect(errors.map(({ code }) => code)).toEqual(['UNAUTHENTICATED', 'UNAUTHENTICATED']);
      expect(errors[1]?.message).toContain('will not be retried before');
      expect(requests).toHaveLength(1);
      await clock.advance(5 * minute);
      await failure(getVersion(client));
      await clock.advance(5 * minute);
      await failure(getVersion(client));
      expect(requests).toHaveLength(2);
      await clock.advance(5 * minute);
      await failure(getVersion(client));
      expect(requests).toHaveLength(3);
    },
  );

  test('cannot be created without credentials', () => {
    const connection = { clusterId: 'lab', host: 'pve', user: 'root@pam', tls: { mode: 'system' } } as const;
    expect(() => createProxmoxClient({ connection, clock: new ManualClock(), random: () => 0 })).toThrow(
      /has no credentials/,
    );
  });
});

describe('the request concurrency limiter', () => {
  test('allows five concurrent requests per cluster and queues additional requests', async () => {
    const gate = new Gate();
    const { client, clock } = withToken(gate.pass);
    const all = Promise.all(Array.from({ length: 12 }, () => getVersion(client)));
    for (const expected of [5, 5, 2]) {
      await clock.advance(0);
      expect(gate.waiting).toBe(expected);
      gate.open();
    }
    expect(await all).toHaveLength(12);
  });

  test('enforces the shared limit across clusters', async () => {
    const gate = new Gate();
    const limiter = createLimiter(7);
    const clients = [1, 2, 3].map(() => withToken(gate.pass, { limiter }));
    const all = Promise.all(
      clients.flatMap(({ client }) => Array.from({ length: 5 }, () => getVersion(client))),
    );
    for (const expected of [7, 7, 1]) {
      await clients[0]?.clock.advance(0);
      expect(gate.waiting).toBe(expected);
      expect(limiter.running).toBe(expected);
      gate.open();
    }
    await all;
    expect(limiter.running).toBe(0);
  });

  test('allows a queued request to be aborted', async () => {
    const gate = new Gate();
    const { client, clock } = withToken(gate.pass, { maxInFlight: 1 });
    const controller = new AbortController();
    const active = getVersion(client);
    const waiting = getVersion(client, { signal: controller.signal });
    await clock.advance(0);
    controller.abort(new Error('enough'));
    await expect(waiting).rejects.toThrow('enough');
    gate.open();
    expect(await active).toEqual(version);
  });
});

describe('the retry policy of the Proxmox client', () => {
  test('doubles the delay after each failed attempt', async () => {
    const { client, clock, requests } = withToken(async () => unreachable('connect'), { attempts: 4 });
    const failed = failure(getVersion(client));
    const times: number[] = [];
    const start = clock.now();
    for (;;) {
      await clock.advance(0);
      times.push(clock.now() - start);
      if (requests.length === 4) break;
      await clock.advanceToNext();
    }
    expect(times).toEqual([0, 500, 1_500, 3_500]);
    expect(await failed).toMatchObject({ code: 'UNREACHABLE' });
  });

  test('retries a write request only if the failed attempt definitely did not reach the server', async () => {
    const lost = withToken(async () => unreachable('exchange'), { attempts: 3 });
    expect(await failure(convertToTemplate(lost.client, guest))).toMatchObject({ code: 'OUTCOME_UNKNOWN' });
    expect(lost.requests).toHaveLength(1);
    const offline = withToken(async () => unreachable('connect'), { attempts: 3 });
    const failed = failure(convertToTemplate(offline.client, guest));
    await advanceClock(offline.clock, minute);
    expect(await failed).toMatchObject({ code: 'UNREACHABLE', retryable: 'safe' });
    expect(offline.requests).toHaveLength(3);
  });

  test('does not immediately retry a request that failed with a server error or a guest lock', async () => {
    for (const reason of ['something broke', 'VM 100 is locked (backup)']) {
      const { client, requests } = withToken(async () => errorResponse(500, reason), { attempts: 3 });
      expect(await failure(getVersion(client))).toMatchObject({ retryable: 'safe' });
      expect(requests).toHaveLength(1);
    }
  });

  test('retries listing guests if a concurrent guest deletion makes the request fail', async () => {
    const gone = errorResponse(500, "Configuration file 'nodes/pve1/qemu-server/100.conf' does not exist");
    let count = 0;
    const { client, clock } = withToken(async () => ((count += 1) === 1 ? gone : okResponse([])), {
      attempts: 2,
    });
    const rows = listGuests(client, { kind: 'qemu', node: 'pve1' });
    await advanceClock(clock, minute);
    expect(await rows).toEqual([]);
  });

  test('stops retrying when the request is aborted', async () => {
    const controller = new AbortController();
    const { client, clock } = withToken(async () => unreachable('connect'), { attempts: 9 });
    const call = getVersion(client, { signal: controller.signal });
    await clock.advance(0);
    controller.abort(new Error('enough'));
    await expect(call).rejects.toThrow('enough');
  });
});

test.each([
  [{ user: 'root@pam', password: 'x' }, true],
  [{ user: 'hub@pve', password: 'x' }, false],
  [{ user: 'root@pam', token: 'root@pam!hub=secret' }, false],
])('a client with the credentials %j has isRoot set to %s', (credentials, isRoot) => {
  expect(connect(credentials, undefined).client.isRoot).toBe(isRoot);
});

test('the Proxmox client notifies its observer when a request finishes', async () => {
  const reported: ObservedCall[] = [];
  const observe = (call: ObservedCall) => reported.push(call);
  const responses = [okResponse(version), errorResponse(403, 'no'), okResponse('odd')];
  const { client } = withToken(async () => responses.shift() ?? new Promise(() => {}), { observe });
  await getVersion(client);
  await failure(getVersion(client));
  await failure(getVersion(client));
  const signal = AbortSignal.timeout(1);
  await expect(getVersion(client, { signal })).rejects.toThrow(/aborted/);
  expect(reported.map(({ code }) => code)).toEqual(['OK', 'FORBIDDEN', 'MALFORMED_RESPONSE']);
  expect(reported[0]).toEqual({ clusterId: 'lab', method: 'GET', path: '/version', code: 'OK', seconds: 0 });
});

test.each([
  [200, '{"data":{"version":"8.4.21","release":"8.4","repoid":"ab"}}', undefined],
  [200, '<html></html>', 'MALFORMED_RESPONSE'],
  [302, '{"data":{"version":"8.4.21","release":"8.4","repoid":"ab"}}', 'MALFORMED_RESPONSE'],
  [400, '{"data":{"version":"8.4.21","release":"8.4","repoid":"ab"}}', 'PARAMETER'],
])('the Proxmox client maps HTTP %i with body %s to the error code %s', async (status, body, code) => {
  const { client } = withToken(async () => ({ status, reason: '', body }));
  if (code === undefined) expect(await getVersion(client)).toEqual(version);
  else expect(await failure(getVersion(client))).toMatchObject({ code });
});

test('the Proxmox client uses the injected clock to time out a request to an unresponsive server', async () => {
  const { client, clock } = withToken(() => new Promise(() => {}), { timeouts: { responseMs: 30_000 } });
  const failed = failure(getVersion(client));
  await advanceClock(clock, 30_000);
  expect(await failed).toMatchObject({ code: 'TIMEOUT', retryable: 'safe' });
  expect(clock.sleeping).toBe(0);
});

test('the Proxmox client cancels the timeout timer of a request when the response arrives', async () => {
  const { client, clock } = withToken(async () => okResponse(version));
  await getVersion(client);
  expect(clock.sleeping).toBe(0);
});

const unauthorized = errorResponse(401, 'authentication failure');

interface PasswordOptions {
  /** Overrides the response to a login. Return undefined to issue a ticket. */
  onLogin?: (password: string) => TransportResponse | undefined;
  /** Overrides the response to the nth non-login request. Return undefined for success. */
  onRequest?: (count: number) => TransportResponse | undefined;
  slowLogin?: boolean;
}

function withPassword({ onLogin, onRequest, slowLogin }: PasswordOptions = {}) {
  const passwords: string[] = [];
  let count = 0;
  const transport = async ({ path, method, body }: TransportRequest) => {
    if (!path.endsWith('/access/ticket'))
      return onRequest?.((count += 1)) ?? okResponse(method === 'GET' ? version : template);
    const password = new URLSearchParams(body).get('password') ?? '';
    passwords.push(password);
    if (slowLogin) await connected.clock.sleep(1_000);
    const ticket = { ticket: `PVE:t${passwords.length}`, CSRFPreventionToken: `csrf${passwords.length}` };
    return onLogin?.(password) ?? okResponse(ticket);
  };
  const connected = connect({ user: 'root@pam', password: 'password' }, transport);
  return { ...connected, logins: () => passwords };
}

function withToken(
  transport: ProxmoxClientOptions['transport'],
  options: Partial<ProxmoxClientOptions> = {},
) {
  return connect({ token: 'hub@pve!hub=secret' }, transport, options);
}

function connect(
  credentials: { user?: string; password?: string; token?: string },
  transport: ProxmoxClientOptions['transport'],
  options: Partial<ProxmoxClientOptions> = {},
): { client: ProxmoxClient; clock: ManualClock; requests: TransportRequest[] } {
  const clock = new ManualClock();
  const requests: TransportRequest[] = [];
  const client = createProxmoxClient({
    connection: { clusterId: 'lab', host: 'pve', tls: { mode: 'system' }, ...credentials },
    clock,
    random: () => 0.5,
    attempts: 1,
    transport: async (request) => {
      requests.push(request);
      return (await transport?.(request)) ?? okResponse(null);
    },
    ...options,
  });
  return { client, clock, requests };
}

/** Blocks requests until `open` is called. */
class Gate {
  #held: (() => void)[] = [];

  get waiting(): number {
    return this.#held.length;
  }

  readonly pass = async (): Promise<TransportResponse> => {
    await new Promise<void>((resolve) => this.#held.push(resolve));
    return okResponse(version);
  };

  open(): void {
    for (const release of this.#held.splice(0)) release();
  }
}

/** Lets pending work register its timers, then advances the clock. */
async function advanceClock(clock: ManualClock, ms: number): Promise<void> {
  await clock.advance(0);
  await clock.advance(ms);
}

function okResponse(data: unknown): TransportResponse {
  return { status: 200, reason: 'OK', body: JSON.stringify({ data }) };
}

function errorResponse(status: number, reason: string): TransportResponse {
  return { status, reason, body: '' };
}

function unreachable(phase: 'connect' | 'exchange'): never {
  throw new TransportError({ phase, code: 'ECONNREFUSED', message: 'connect ECONNREFUSED' });
}

async function failure(promise: Promise<unknown>): Promise<ProxmoxError> {
  const error: unknown = await promise.then(
    () => new Error('Expected the call to fail'),
    (thrown: unknown) => thrown,
  );
  if (error instanceof ProxmoxError) return error;
  throw error;
}
