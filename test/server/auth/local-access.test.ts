import { expect, it, onTestFinished } from 'vitest';
import { createTokenService } from '../../../src/access/token-service.ts';
import { systemClock } from '../../../src/lib/clock.ts';
import { startHub, type StartedHub } from '../start-hub.ts';

/** Returns the statuses of three cacheable requests: REST, GraphQL by GET and GraphQL by POST. */
async function readStatuses({ url }: StartedHub, headers: Record<string, string> = {}): Promise<number[]> {
  const query = '{ stats { totalTemplates } }';
  const responses = await Promise.all([
    fetch(`${url}/api/templates`, { headers }),
    fetch(`${url}/graphql?query=${encodeURIComponent(query)}`, { headers }),
    fetch(`${url}/graphql`, {
      method: 'POST',
      headers: { 'content-type': 'application/json', ...headers },
      body: JSON.stringify({ query }),
    }),
  ]);
  return responses.map(({ status }) => status);
}

it('the server rejects forwarded requests without a token, even if the response is cached', async () => {
  const hub = await startHub({ empty: true });
  onTestFinished(() => hub.close());
  for (let round = 0; round < 3; round += 1) expect(await readStatuses(hub)).toEqual([200, 200, 200]);
  expect(await (await fetch(`${hub.url}/metrics`)).text()).toMatch(/"hit"\} [1-9]/);
  const names = [
    'Forwarded',
    'Via',
    'X-Forwarded-For',
    'X-Forwarded-Host',
    'X-Forwarded-Proto',
    'X-Real-IP',
    'CF-Connecting-IP',
    'True-Client-IP',
  ];
  for (const name of names)
    for (const value of ['127.0.0.1', ''])
      expect(await readStatuses(hub, { [name]: value }), name).toEqual([403, 403, 403]);
});

it('with TRUST_PROXY set, the server serves only health probes until an API token exists', async () => {
  const hub = await startHub({ settings: { trustProxy: ['127.0.0.1'] }, empty: true });
  onTestFinished(() => hub.close());
  expect(await readStatuses(hub)).toEqual([403, 403, 403]);
  expect((await fetch(`${hub.url}/readyz`)).status).toBe(200);
  const tokens = createTokenService({ store: hub.store, clock: systemClock });
  const { text } = await tokens.create({
    name: 'ci',
    role: 'VIEWER',
    expiresAt: new Date(Date.now() + 3_600_000),
  });
  const headers = { authorization: `Bearer ${text}`, 'x-forwarded-for': '192.0.2.1' };
  expect(await readStatuses(hub, headers)).toEqual([200, 200, 200]);
});
