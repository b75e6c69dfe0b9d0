import { afterEach, expect, test, vi } from 'vitest';
import { systemClock } from '../../../src/lib/clock.ts';
import { createLogger } from '../../../src/telemetry/logger.ts';
import { startHub, type StartedHub } from '../start-hub.ts';

const apiToken = 'a-token-that-is-long-enough-for-this';
const authorization = `Bearer ${apiToken}`;
const origin = 'http://localhost:5173';
const settings = { apiToken, corsOrigins: [origin] };
const clock = { ...systemClock, now: () => 1_000_000 };
const stats = '/api/templates/stats';

let hub: StartedHub;
afterEach(() => hub.close());

/** Returns the status of the response and the origin that may read it. */
async function call(path: string, headers: Record<string, string> = {}, method = 'GET') {
  const response = await fetch(`${hub.url}${path}`, { method, headers: { origin, ...headers } });
  await response.text();
  expect(response.headers.get('vary')).toMatch(/\borigin\b/i);
  expect(response.headers.has('access-control-allow-credentials')).toBe(false);
  return [response.status, response.headers.get('access-control-allow-origin')];
}

test('only a listed origin can read responses, and only those of the API', async () => {
  hub = await startHub({ settings, empty: true });
  for (const path of [stats, '/graphql?query={__typename}', '/openapi.json']) {
    expect(await call(path, {}, 'OPTIONS')).toEqual([204, origin]);
    expect(await call(path, { authorization })).toEqual([200, origin]);
    expect(await call(path, { authorization, origin: `${origin}0` })).toEqual([200, null]);
    expect(await call(path, { authorization })).toEqual([200, origin]);
  }
  expect(await call('/api/unknown', { authorization })).toEqual([404, origin]);
  expect(await call('/auth/session', {}, 'OPTIONS')).toEqual([401, null]);
});

test('a listed origin can read why it was denied', async () => {
  const perMinute = { requests: 1, mutations: 1 };
  hub = await startHub({ settings: { ...settings, perMinute }, clock, empty: true });
  expect(await call(stats)).toEqual([401, origin]);
  expect(await call(stats)).toEqual([429, origin]);
});

test('a session cookie does not authenticate a listed origin', async () => {
  hub = await startHub({ settings, empty: true });
  const login = await fetch(`${hub.url}/auth/session`, { method: 'POST', headers: { authorization } });
  const cookie = login.headers.get('set-cookie')?.split(';')[0] ?? '';
  expect(await call(stats, { cookie, origin: hub.url })).toEqual([200, null]);
  expect(await call(stats, { cookie })).toEqual([403, origin]);
});

test('a listed origin is refused while authentication is off', async () => {
  hub = await startHub({ settings: { corsOrigins: [origin] }, empty: true });
  expect(await call(stats)).toEqual([403, origin]);
  expect(await call('/graphql', { authorization }, 'POST')).toEqual([403, origin]);
  expect(await call(stats, { origin: hub.url })).toEqual([200, null]);
});

test('rejected origins are logged with the name of the setting, at a limited rate', async () => {
  const logger = createLogger({ level: 'fatal', format: 'json' });
  const warn = vi.spyOn(logger, 'warn');
  hub = await startHub({ logger, clock, empty: true });
  for (let digit = 0; digit < 10; digit += 1)
    await fetch(`${hub.url}/graphql`, { method: 'OPTIONS', headers: { origin: `${origin}${digit}` } });
  expect(warn).toHaveBeenCalledWith({ origin: `${origin}0` }, expect.stringContaining('CORS_ORIGINS'));
  expect(warn).toHaveBeenCalledTimes(5);
});
