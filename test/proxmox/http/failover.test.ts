import { expect, test } from 'vitest';
import { ManualClock } from '../../../src/lib/manual-clock.ts';
import { createFailover, FailoverNode } from '../../../src/proxmox/http/failover.ts';
import {
  TransportError,
  type TransportRequest,
  type TransportResponse,
} from '../../../src/proxmox/http/transport.ts';
import { drive } from '../../../src/simulator/drive.ts';

/** What is wrong with a node: nobody listens, its connections break, it never answers, it lost quorum, it reaches no other. */
type NodeFailure = 'refuses' | 'breaks' | 'hangs' | 'parted' | 'cut off';

const get = { method: 'GET', path: '/api2/json/version', headers: { cookie: 'ticket' } } as const;
const status = { ...get, path: '/api2/json/cluster/status' } as const;
const post = { method: 'POST', path: '/api2/json/pools', headers: {}, body: '' } as const;
const login = { ...post, path: '/api2/json/access/ticket' } as const;

/** Roads to three nodes. `asked` tells who was asked, and for what where that is the status. */
function createNodes(troubles: Record<string, NodeFailure>) {
  const asked: string[] = [];
  const clock = new ManualClock();
  const trouble = new Map(Object.entries(troubles));
  const open = (place: string) => {
    const road = {
      endpoint: place,
      transport: async (request: TransportRequest) => {
        const isStatus = request.path === status.path;
        asked.push(isStatus ? `${place} status` : place);
        return respond(place, trouble.get(place), { isStatus, isWrite: request === post });
      },
    };
    return new FailoverNode(road, clock);
  };
  const ways = [open('pve1'), open('pve2'), open('pve3')] as const;
  const transport = createFailover(() => [...ways]);
  const ask = async (request: Parameters<typeof transport>[0]) => drive(clock, transport(request));
  return { asked, ask, trouble, clock, takeAsked: () => asked.splice(0) };
}

async function respond(
  place: string,
  trouble: NodeFailure | undefined,
  { isStatus, isWrite }: { isStatus: boolean; isWrite: boolean },
): Promise<TransportResponse> {
  const fail = (phase: 'connect' | 'exchange', code: string) =>
    new TransportError({ phase, code, message: trouble ?? '' });
  if (trouble === 'refuses') throw fail('connect', 'ECONNREFUSED');
  if (trouble === 'breaks') throw fail('exchange', 'ECONNRESET');
  if (trouble === 'hangs') return new Promise(() => undefined);
  if (isStatus)
    return { status: 200, reason: 'OK', body: `"quorate":${trouble === 'parted' ? 0 : 1}, ${place}` };
  if (trouble === 'parted' && isWrite)
    return { status: 500, reason: 'cluster not ready - no quorum?', body: '' };
  if (trouble === 'cut off') return { status: 595, reason: `No route to host, says ${place}`, body: '' };
  return { status: 200, reason: 'OK', body: place };
}

test('the first node is asked while it answers', async () => {
  const { asked, ask } = createNodes({});
  await ask(get);
  await ask(get);
  expect(asked).toEqual(['pve1 status', 'pve1', 'pve1']);
});

test('the next node is asked while one cannot be reached, and kept while it answers', async () => {
  const { asked, ask, trouble } = createNodes({ pve1: 'refuses' });
  expect((await ask(get)).body).toBe('pve2');
  await ask(get);
  expect(asked).toEqual(['pve1 status', 'pve2 status', 'pve2', 'pve2']);
  trouble.set('pve2', 'refuses').set('pve3', 'refuses').delete('pve1');
  expect((await ask(get)).body).toBe('pve1');
});

test('a node that was left is asked once a minute for its quorum, and used again when it has it', async () => {
  const { takeAsked, ask, trouble, clock } = createNodes({ pve1: 'refuses' });
  await ask(get);
  trouble.set('pve1', 'parted');
  takeAsked();
  for (const _ of [1, 2]) {
    await clock.advance(60_000);
    await ask(get);
    await ask(get);
    expect(takeAsked()).toEqual(['pve1 status', 'pve2 status', 'pve2', 'pve2']);
  }
  trouble.clear();
  await clock.advance(60_000);
  await ask(get);
  await ask(get);
  expect(takeAsked()).toEqual(['pve1 status', 'pve2 status', 'pve1', 'pve1']);
});

test('a node that takes the place of another tells first whether it has quorum, and again after seconds', async () => {
  const { takeAsked, ask, trouble, clock } = createNodes({ pve1: 'refuses', pve2: 'parted' });
  expect((await ask(get)).body).toBe('pve3');
  expect(takeAsked()).toEqual(['pve1 status', 'pve2 status', 'pve3 status', 'pve3']);
  trouble.delete('pve2');
  trouble.set('pve3', 'parted');
  await clock.advance(11_000);
  expect((await ask(get)).body).toBe('pve2');
});

test('what a restarted server reads is not what a parted node knew long ago', async () => {
  const { ask } = createNodes({ pve1: 'parted' });
  expect((await ask(get)).body).toBe('pve2');
});

test('a node without quorum answers reads, and is left all the same when its status tells', async () => {
  const { takeAsked, ask, trouble } = createNodes({ pve1: 'parted' });
  expect((await ask(status)).body).toContain('pve2');
  expect((await ask(get)).body).toBe('pve2');
  expect(takeAsked()).toEqual(['pve1 status', 'pve2 status', 'pve2']);
  trouble.set('pve2', 'parted').set('pve3', 'hangs');
  expect((await ask(status)).body).toMatch(/"quorate":0/);
});

test('a write that was refused for want of quorum has done nothing: the next node is asked', async () => {
  const { ask, trouble } = createNodes({ pve1: 'parted', pve2: 'refuses' });
  expect((await ask(post)).body).toBe('pve3');
  trouble.set('pve3', 'parted');
  expect((await ask(post)).reason).toContain('no quorum');
});

test('a read that a node cannot pass on is asked of one other; a write is not', async () => {
  const { takeAsked, ask, trouble } = createNodes({ pve1: 'cut off' });
  expect((await ask(get)).body).toBe('pve2');
  expect((await ask(post)).status).toBe(595);
  trouble.set('pve2', 'cut off').set('pve3', 'cut off');
  expect((await ask(get)).reason).toContain('says pve1');
  expect(takeAsked().filter((one) => !one.endsWith('status'))).toEqual([
    'pve1',
    'pve2',
    'pve1',
    'pve1',
    'pve2',
  ]);
});

test('while no node answers two are asked at a time, and in the end each that is back', async () => {
  const { takeAsked, ask, trouble, clock } = createNodes({
    pve1: 'refuses',
    pve2: 'refuses',
    pve3: 'refuses',
  });
  await expect(ask(get)).rejects.toThrow('refuses');
  expect(takeAsked()).toEqual(['pve1 status', 'pve2 status', 'pve3 status']);
  for (const other of ['pve2', 'pve3', 'pve2']) {
    await clock.advance(1000);
    await expect(ask(login)).rejects.toThrow('refuses');
    expect(takeAsked()).toEqual(['pve1', other]);
  }
  trouble.delete('pve3');
  expect((await ask(login)).body).toBe('pve3');
});

test('a write that must not be sent any more goes to no other node', async () => {
  const { takeAsked, ask } = createNodes({ pve1: 'refuses' });
  const beforeSending = () => {
    throw new Error('the lease is lost');
  };
  await expect(ask({ ...post, beforeSending })).rejects.toThrow('the lease is lost');
  expect(takeAsked()).toEqual(['pve1']);
});

test.each(['breaks', 'hangs'] as const)(
  'a node that %s costs one read or login its time',
  async (trouble) => {
    for (const request of [get, login]) {
      const { takeAsked, ask, clock } = createNodes({ pve1: trouble });
      const started = clock.now();
      expect((await ask(request)).body).toBe('pve2');
      expect(clock.now() - started).toBe(trouble === 'hangs' ? 35_000 : 0);
      // The question whether it is back is nobody's delay.
      await clock.advance(60_000);
      const later = clock.now();
      expect((await ask(get)).body).toBe('pve2');
      expect(clock.now()).toBe(later);
      const first = request === get ? ['pve1 status', 'pve2 status', 'pve2'] : ['pve1', 'pve2'];
      expect(takeAsked()).toEqual([...first, 'pve1 status', 'pve2 status', 'pve2']);
    }
  },
);

test('a write that may have arrived is given to nobody else', async () => {
  const { takeAsked, ask } = createNodes({ pve1: 'breaks' });
  await expect(ask(post)).rejects.toMatchObject({ phase: 'exchange' });
  expect(takeAsked()).toEqual(['pve1']);
  expect((await ask(post)).body).toBe('pve2');
});

test('when no node can be reached, each is named', async () => {
  const { ask } = createNodes({ pve1: 'refuses', pve2: 'refuses', pve3: 'refuses' });
  await expect(ask(get)).rejects.toMatchObject({
    phase: 'connect',
    code: 'ECONNREFUSED',
    message: 'pve1: refuses; pve2: refuses; pve3: refuses',
  });
});
