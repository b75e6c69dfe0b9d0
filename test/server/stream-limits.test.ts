import * as fc from 'fast-check';
import { afterEach, describe, expect, it } from 'vitest';
import { createStreamLimiter } from '../../src/server/limits.ts';
import { FakeEngine } from '../graphql/fake-engine.ts';
import { startHub, type StartedHub } from './start-hub.ts';

const anonymous = { name: 'anyone', tokenId: null };

describe('createStreamLimiter', () => {
  it('limits streams per caller and in total', () => {
    const limiter = createStreamLimiter({ each: 2, all: 3 });
    expect(limiter.take(anonymous, '10.0.0.1')).toBeDefined();
    const release = limiter.take(anonymous, '10.0.0.1');
    expect(limiter.take(anonymous, '10.0.0.1')).toBeUndefined();
    expect(limiter.take(anonymous, '10.0.0.2')).toBeDefined();
    expect(limiter.take(anonymous, '10.0.0.3')).toBeUndefined();
    release?.();
    expect(limiter.take(anonymous, '10.0.0.3')).toBeDefined();
  });

  it('applies one limit to all streams that use the same token, regardless of the client address', () => {
    const limiter = createStreamLimiter({ each: 1, all: 9 });
    expect(limiter.take({ name: 'grafana', tokenId: 1 }, '10.0.0.1')).toBeDefined();
    expect(limiter.take({ name: 'grafana', tokenId: 1 }, '10.0.0.2')).toBeUndefined();
    expect(limiter.take({ name: 'grafana', tokenId: 2 }, '10.0.0.1')).toBeDefined();
  });

  it('enforces the limits when streams open and close in any order', async () => {
    const step = fc.record({ client: fc.integer({ min: 0, max: 3 }), opens: fc.boolean() });
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 60 }), (steps) => {
        const limiter = createStreamLimiter({ each: 2, all: 5 });
        const open = new Map<number, (() => void)[]>();
        for (const { client, opens } of steps) {
          const own = open.get(client) ?? [];
          const total = [...open.values()].flat().length;
          if (!opens) own.pop()?.();
          else {
            const release = limiter.take(anonymous, String(client));
            expect(release !== undefined).toBe(own.length < 2 && total < 5);
            if (release) own.push(release);
          }
          open.set(client, own);
        }
        for (const release of [...open.values()].flat()) release();
        for (let index = 0; index < 5; index += 1)
          expect(limiter.take(anonymous, String(Math.floor(index / 2)))).toBeDefined();
      }),
    );
  });
});

describe('a server with stream limits', () => {
  let hub: StartedHub;
  afterEach(() => hub.close());

  it('rejects excess streams with 429 and Retry-After until a stream closes', async () => {
    const engine = new FakeEngine();
    hub = await startHub({ services: engine.services, settings: { streams: { each: 2, all: 9 } } });
    engine.store = hub.store;
    const [run] = await engine.request({ clusterId: 'cluster1', trigger: 'MUTATION' });
    const id = Buffer.from(`ReplicationRun:${run?.id ?? 0}`).toString('base64');
    const query = `subscription { replicationRun(id: "${id}") { status } }`;
    const subscribe = (signal?: AbortSignal) =>
      fetch(`${hub.url}/graphql`, {
        method: 'POST',
        headers: { 'content-type': 'application/json', accept: 'text/event-stream' },
        body: JSON.stringify({ query }),
        signal,
      });
    const first = new AbortController();
    const opened = [await subscribe(first.signal), await subscribe()];
    expect(opened.map(({ status }) => status)).toEqual([200, 200]);
    const third = await subscribe();
    expect(third.status).toBe(429);
    expect(third.headers.get('retry-after')).toBe('5');
    expect(await third.json()).toEqual({ error: expect.stringContaining('Too many open streams') });
    expect((await fetch(`${hub.url}/health`)).status).toBe(200);
    first.abort();
    await expect.poll(async () => (await subscribe()).status).toBe(200);
  });
});
