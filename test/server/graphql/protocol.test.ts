/** Tests the parts of the HTTP protocol in which Yoga's defaults differ from the server's. */
import { Writable } from 'node:stream';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { createLogger } from '../../../src/telemetry/logger.ts';
import { startHub, type StartedHub } from '../start-hub.ts';

let hub: StartedHub;
let log = '';
beforeAll(async () => {
  const output = new Writable({
    write: (chunk, _encoding, done) => {
      log += String(chunk);
      done();
    },
  });
  hub = await startHub({ empty: true, logger: createLogger({ level: 'error', format: 'json', output }) });
});
afterAll(() => hub.close());

function post(body: object, accept = 'application/json'): Promise<Response> {
  const headers = { 'content-type': 'application/json', accept };
  return fetch(`${hub.url}/graphql`, { method: 'POST', headers, body: JSON.stringify(body) });
}

/** Makes each statement on a table fail, until the result is disposed. */
async function hideTable(table: string): Promise<AsyncDisposable> {
  const rename = async (from: string, to: string) => {
    await hub.store.prisma.$executeRawUnsafe(`ALTER TABLE ${from} RENAME TO ${to}`);
  };
  await rename(table, 'hidden');
  return { [Symbol.asyncDispose]: () => rename('hidden', table) };
}

test('the header, the error and the log have the same request ID', async () => {
  await using _ = await hideTable('webhooks');
  const response = await post({ query: '{ webhooks { url } }' });
  const requestId = response.headers.get('x-request-id');
  expect(await response.json()).toMatchObject({
    errors: [{ extensions: { code: 'INTERNAL_SERVER_ERROR', requestId } }],
  });
  expect(log).toContain(`"requestId":"${requestId}"`);
});

test('a subscription that fails reports its request ID, and ends without `complete`', async () => {
  await using _ = await hideTable('replication_runs');
  const query = 'subscription { replicationRun(id: 1) { status } }';
  const response = await post({ query }, 'text/event-stream');
  const requestId = response.headers.get('x-request-id');
  let text = '';
  const read = async () => {
    for await (const chunk of response.body?.pipeThrough(new TextDecoderStream()) ?? []) text += chunk;
  };
  await expect(read()).rejects.toThrow('terminated');
  expect(text).toContain(`"code":"INTERNAL_SERVER_ERROR","requestId":"${requestId}"`);
  expect(text).not.toContain('event: complete');
  expect(log).toContain(`"requestId":"${requestId}"`);
});

test.each([{}, { query: 1 }, { query: '{ __typename }', variables: 1 }])(
  'the response to the request %j advertises only methods that are served',
  async (body) => {
    const response = await post(body, 'application/graphql-response+json');
    expect([response.status, response.headers.get('allow')]).toEqual([400, 'GET, HEAD, POST, OPTIONS']);
  },
);

test('a mutation in a GET request is told to use POST', async () => {
  const response = await fetch(`${hub.url}/graphql?query=mutation{__typename}`);
  expect([response.status, response.headers.get('allow')]).toEqual([405, 'POST']);
});

test.each(['HALT', 'NULL', 'other'])(
  'onError=%s is refused in a body and ignored in a URL',
  async (onError) => {
    const refused = await post({ query: '{ __typename }', onError });
    expect(refused.status).toBe(400);
    expect(await refused.json()).toMatchObject({ errors: [{ extensions: { code: 'BAD_REQUEST' } }] });
    const ignored = await fetch(`${hub.url}/graphql?query={__typename}&onError=${onError}`);
    expect(await ignored.json()).toEqual({ data: { __typename: 'Query' } });
  },
);
