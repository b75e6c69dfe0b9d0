import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { startHub, type StartedHub } from '../start-hub.ts';

const documents = new Map([['count', 'query Count { stats { totalTemplates } }']]);
const expected = { data: { stats: { totalTemplates: 36 } } };

describe.each([
  ['disabled', false],
  ['enabled', true],
])('the GraphQL endpoint with PERSISTED_ONLY %s', (_name, only) => {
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

  test('finds a persisted operation by documentId or by the persistedQuery extension', async () => {
    expect(await post({ documentId: 'count' })).toEqual(expected);
    expect(await post({ extensions: { persistedQuery: { version: 1, sha256Hash: 'count' } } })).toEqual(
      expected,
    );
    const response = await fetch(`${hub.url}/graphql?documentId=count`);
    expect(await response.json()).toEqual(expected);
  });

  test('returns PERSISTED_QUERY_NOT_FOUND for an unknown document ID', async () => {
    expect(await post({ documentId: 'other' })).toMatchObject({
      errors: [{ extensions: { code: 'PERSISTED_QUERY_NOT_FOUND' } }],
    });
  });

  test('does not mistake a document ID that ends in /health for a health check', async () => {
    const response = await fetch(`${hub.url}/graphql?documentId=cluster/health`);
    expect(await response.json()).toMatchObject({
      errors: [{ extensions: { code: 'PERSISTED_QUERY_NOT_FOUND' } }],
    });
  });

  test('rejects a non-persisted operation only if PERSISTED_ONLY is enabled', async () => {
    expect(await post({ query: documents.get('count') })).toEqual(expected);
    const other = await post({ query: '{ stats { totalTemplates } }' });
    if (only) expect(other).toMatchObject({ errors: [{ extensions: { code: 'PERSISTED_QUERY_ONLY' } }] });
    else expect(other).toEqual(expected);
  });
});
