import { expect, test } from 'vitest';
import { createFailover, FailoverNode } from '../../../src/proxmox/http/failover.ts';
import {
  TransportError,
  type TransportRequest,
  type TransportResponse,
} from '../../../src/proxmox/http/transport.ts';
import { drive, ManualClock } from '../../support/manual-clock.ts';

/**
 * Simulated failures: an unpinned certificate, connection refused, connection reset, no response, lost quorum, no route
 * to other nodes, a stopped cluster file system, or a reverse proxy that receives no response.
 */
type NodeFailure =
  | 'renewed'
  | 'refuses'
  | 'breaks'
  | 'hangs'
  | 'partitioned'
  | 'cut off'
  | 'no pmxcfs'
  | 'gateway';

const initFailure = {
  status: 500,
  reason: 'RPCEnvironment init request failed: Unable to load access control list: Connection refused',
  body: '',
};

const get = { method: 'GET', path: '/api2/json/version', headers: { cookie: 'ticket' } } as const;
const status = { ...get, path: '/api2/json/cluster/status' } as const;
const post = { method: 'POST', path: '/api2/json/pools', headers: {}, body: '' } as const;
const login = { ...post, path: '/api2/json/access/ticket' } as const;

/**
 * Creates a failover transport over three nodes. `requests` records the node of each request and flags status
 * requests.
 */
function createNodes(initialFailures: Record<string, NodeFailure>) {
  const requests: string[] = [];
  const clock = new ManualClock();
  const failure = new Map(Object.entries(initialFailures));
  const open = (name: string) => {
    const connection = {
      endpoint: name,
      transport: async (request: TransportRequest) => {
        const isStatus = request.path === status.path;
        requests.push(isStatus ? `${name} status` : name);
        return respond(name, failure.get(name), { isStatus, isWrite: request === post });
      },
    };
    return new FailoverNode(connection, clock);
  };
  const nodes = [open('pve1'), open('pve2'), open('pve3')] as const;
  const transport = createFailover(() => [...nodes]);
  const send = async (request: Parameters<typeof transport>[0]) => drive(clock, transport(request));
  return { requests, send, failure, clock, takeRequests: () => requests.splice(0) };
}

async function respond(
  name: string,
  failure: NodeFailure | undefined,
  { isStatus, isWrite }: { isStatus: boolean; isWrite: boolean },
): Promise<TransportResponse> {
  const fail = (phase: 'connect' | 'exchange', code: string) =>
    new TransportError({ phase, code, message: failure ?? '' });
  if (failure === 'renewed') throw fail('connect', 'FINGERPRINT_MISMATCH');
  if (failure === 'refuses') throw fail('connect', 'ECONNREFUSED');
  if (failure === 'breaks') throw fail('exchange', 'ECONNRESET');
  if (failure === 'hangs') return new Promise(() => undefined);
  if (failure === 'no pmxcfs') return initFailure;
  if (failure === 'gateway') return { status: 524, reason: '', body: '' };
  if (isStatus)
    return { status: 200, reason: 'OK', body: `"quorate":${failure === 'partitioned' ? 0 : 1}, ${name}` };
  if (failure === 'partitioned' && isWrite)
    return { status: 500, reason: 'cluster not ready - no quorum?', body: '' };
  if (failure === 'cut off') return { status: 595, reason: `No route to host, says ${name}`, body: '' };
  return { status: 200, reason: 'OK', body: name };
}

test('the failover transport uses the first configured node while that node is healthy', async () => {
  const { requests, send } = createNodes({});
  await send(get);
  await send(get);
  expect(requests).toEqual(['pve1 status', 'pve1', 'pve1']);
});

test('the failover transport switches to a fallback node if a node is unreachable', async () => {
  const { requests, send, failure } = createNodes({ pve1: 'refuses' });
  expect((await send(get)).body).toBe('pve2');
  await send(get);
  expect(requests).toEqual(['pve1 status', 'pve2 status', 'pve2', 'pve2']);
  failure.set('pve2', 'refuses').set('pve3', 'refuses').delete('pve1');
  expect((await send(get)).body).toBe('pve1');
});

test('the failover transport switches back to a recovered node once that node has quorum', async () => {
  const { takeRequests, send, failure, clock } = createNodes({ pve1: 'refuses' });
  await send(get);
  failure.set('pve1', 'partitioned');
  takeRequests();
  for (const _ of [1, 2]) {
    await clock.advance(60_000);
    await send(get);
    await send(get);
    expect(takeRequests()).toEqual(['pve1 status', 'pve2 status', 'pve2', 'pve2']);
  }
  failure.clear();
  await clock.advance(60_000);
  await send(get);
  await send(get);
  expect(takeRequests()).toEqual(['pve1 status', 'pve2 status', 'pve1', 'pve1']);
});

test('the failover transport checks that a fallback node has quorum before using it', async () => {
  const { takeRequests, send, failure, clock } = createNodes({ pve1: 'refuses', pve2: 'partitioned' });
  expect((await send(get)).body).toBe('pve3');
  expect(takeRequests()).toEqual(['pve1 status', 'pve2 status', 'pve3 status', 'pve3']);
  failure.delete('pve2');
  failure.set('pve3', 'partitioned');
  await clock.advance(11_000);
  expect((await send(get)).body).toBe('pve2');
});

test('the first read request fails over if the preferred node has no quorum', async () => {
  const { send } = createNodes({ pve1: 'partitioned' });
  expect((await send(get)).body).toBe('pve2');
});

test('the failover transport switches nodes if the cluster status reports no quorum', async () => {
  const { takeRequests, send, failure } = createNodes({ pve1: 'partitioned' });
  expect((await send(status)).body).toContain('pve2');
  expect((await send(get)).body).toBe('pve2');
  expect(takeRequests()).toEqual(['pve1 status', 'pve2 status', 'pve2']);
  failure.set('pve2', 'partitioned').set('pve3', 'hangs');
  expect((await send(status)).body).toMatch(/"quorate":0/);
});

test('a write request is resent to the next node after a "no quorum" error', async () => {
  const { send, failure } = createNodes({ pve1: 'partitioned', pve2: 'refuses' });
  expect((await send(post)).body).toBe('pve3');
  failure.set('pve3', 'partitioned');
  expect((await send(post)).reason).toContain('no quorum');
});

test('only read requests are retried on another node after a proxy failure', async () => {
  const { takeRequests, send, failure } = createNodes({ pve1: 'cut off' });
  expect((await send(get)).body).toBe('pve2');
  expect((await send(post)).status).toBe(595);
  failure.set('pve2', 'cut off').set('pve3', 'cut off');
  expect((await send(get)).reason).toContain('says pve1');
  expect(takeRequests().filter((entry) => !entry.endsWith('status'))).toEqual([
    'pve1',
    'pve2',
    'pve1',
    'pve1',
    'pve2',
  ]);
});

test('requests rotate through the fallback nodes while all nodes are unreachable', async () => {
  const { takeRequests, send, failure, clock } = createNodes({
    pve1: 'refuses',
    pve2: 'refuses',
    pve3: 'refuses',
  });
  await expect(send(get)).rejects.toThrow('refuses');
  expect(takeRequests()).toEqual(['pve1 status', 'pve2 status', 'pve3 status']);
  for (const other of ['pve2', 'pve3', 'pve2']) {
    await clock.advance(1000);
    await expect(send(login)).rejects.toThrow('refuses');
    expect(takeRequests()).toEqual(['pve1', other]);
  }
  failure.delete('pve3');
  expect((await send(login)).body).toBe('pve3');
});

test('the client does not fail over to another node if the beforeSending hook throws', async () => {
  const { takeRequests, send } = createNodes({ pve1: 'refuses' });
  const beforeSending = () => {
    throw new Error('the lease is lost');
  };
  await expect(send({ ...post, beforeSending })).rejects.toThrow('the lease is lost');
  expect(takeRequests()).toEqual(['pve1']);
});

test.each(['breaks', 'hangs'] as const)(
  'a read request fails over if the connection to a node %s',
  async (failure) => {
    for (const request of [get, login]) {
      const { takeRequests, send, clock } = createNodes({ pve1: failure });
      const started = clock.now();
      expect((await send(request)).body).toBe('pve2');
      expect(clock.now() - started).toBe(failure === 'hangs' ? 35_000 : 0);
      // The recovery check runs in the background.
      await clock.advance(60_000);
      const later = clock.now();
      expect((await send(get)).body).toBe('pve2');
      expect(clock.now()).toBe(later);
      const first = request === get ? ['pve1 status', 'pve2 status', 'pve2'] : ['pve1', 'pve2'];
      expect(takeRequests()).toEqual([...first, 'pve1 status', 'pve2 status', 'pve2']);
    }
  },
);

test('the failover transport does not resend a write request that may have reached a node', async () => {
  const { takeRequests, send } = createNodes({ pve1: 'breaks' });
  await expect(send(post)).rejects.toMatchObject({ phase: 'exchange' });
  expect(takeRequests()).toEqual(['pve1']);
  expect((await send(post)).body).toBe('pve2');
});

test('the connection error lists every node if no node is reachable', async () => {
  const { send } = createNodes({ pve1: 'refuses', pve2: 'refuses', pve3: 'refuses' });
  await expect(send(get)).rejects.toMatchObject({
    phase: 'connect',
    code: 'ECONNREFUSED',
    message: 'pve1: refuses; pve2: refuses; pve3: refuses',
  });
});

test.each([get, status, login, post])(
  "the request $method $path fails over if a node's cluster file system is down",
  async (request) => {
    const { send, takeRequests } = createNodes({ pve1: 'no pmxcfs' });
    expect((await send(request)).body).toContain('pve2');
    takeRequests();
    await send(post);
    expect(takeRequests()).toEqual(['pve2']);
  },
);

test('a file system error relayed from another node does not trigger a failover', async () => {
  const { send, failure } = createNodes({});
  await send(get);
  failure.set('pve1', 'no pmxcfs');
  await send({ ...get, path: '/api2/json/nodes/pve4/qemu' });
  failure.clear();
  expect((await send(get)).body).toBe('pve1');
});

test('only read requests fail over after a gateway error', async () => {
  expect((await createNodes({ pve1: 'gateway' }).send(get)).body).toBe('pve2');
  expect((await createNodes({ pve1: 'gateway' }).send(post)).status).toBe(524);
});

test('a repeated request still names every node whose certificate was renewed', async () => {
  const { send } = createNodes({ pve1: 'renewed', pve2: 'renewed', pve3: 'renewed' });
  await expect(send(status)).rejects.toThrow(/pve1.*pve2.*pve3/);
  await expect(send(status)).rejects.toThrow(/pve1.*pve2.*pve3/);
});
