import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { startHub, type StartedHub } from '../start-hub.ts';

const documents = new Map([['count', 'query Count { stats { totalTemplates } }']]);
const expected = { data: { stats: { totalTemplates: 36 } } };

describe.each([
  ['alongside arbitrary queries', false],
  ['as an allow-list', true],
])('persisted operations %s', (_name, only) => {
  let hub: StartedHub;
  beforeAll(async () => {
    hub = await startHub({ settings: { persistedOperations: { documents, only } } });
  });
  afterAll(() => hub.close());

  const post = async (body: object): Promise<unknown> => {
    const headers = { 'content-type': 'application/json' };
    const response = await fetch(`${hub.url}/graphql`, {
      method: 'POST',
      headers,
      body: JSON.stringify(body),
    });
    return response.json();
  };

  test('finds an operation by documentId or by the persistedQuery extension', async () => {
    expect(await post({ documentId: 'count' })).toEqual(expected);
    expect(await post({ extensions: { persistedQuery: { version: 1, sha256Hash: 'count' } } })).toEqual(
      expected,
    );
    const response = await fetch(`${hub.url}/graphql?documentId=count`);
    expect(await response.json()).toEqual(expected);
  });

  test('returns PERSISTED_QUERY_NOT_FOUND for an unknown ID', async () => {
    expect(await post({ documentId: 'other' })).toMatchObject({
      errors: [{ extensions: { code: 'PERSISTED_QUERY_NOT_FOUND' } }],
    });
  });

  test("an ID that ends in /health does not reach Yoga's health check", async () => {
    const response = await fetch(`${hub.url}/graphql?documentId=cluster/health`);
    expect(await response.json()).toMatchObject({
      errors: [{ extensions: { code: 'PERSISTED_QUERY_NOT_FOUND' } }],
    });
  });

  test('executes operations that are not persisted only if the allowlist is disabled', async () => {
    expect(await post({ query: documents.get('count') })).toEqual(expected);
    const other = await post({ query: '{ stats { totalTemplates } }' });
    if (only) expect(other).toMatchObject({ errors: [{ extensions: { code: 'PERSISTED_QUERY_ONLY' } }] });
    else expect(other).toEqual(expected);
  });
});
