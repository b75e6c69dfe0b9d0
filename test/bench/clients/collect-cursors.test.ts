import { buildSchema, graphql } from 'graphql';
import { afterEach, expect, test, vi } from 'vitest';
import { z } from 'zod';
import { collectCursors } from '../../../bench/clients/collect-cursors.ts';

const schema = buildSchema(`
  type Query { total: Int, templates(after: String): Connection }
  type Connection { totalCount: Int, pageInfo: PageInfo }
  type PageInfo { endCursor: String }
`);
const rootValue = {
  templates: ({ after }: { after: string | null }) => {
    if (after === '') throw new Error('Invalid cursor');
    return { pageInfo: { endCursor: Number(after) < 3 ? String(Number(after) + 1) : null } };
  },
};
const requestSchema = z.object({ query: z.string(), variables: z.record(z.string(), z.unknown()) });
const list = 'templates(after: $cursor) { totalCount @include(if: $count) }';

afterEach(() => vi.unstubAllGlobals());

test.each([
  ['a field', `{ ${list} }`],
  ['a fragment spread', `{ ...A } fragment A on Query { ${list} }`],
  [
    'nested fragments',
    `{ ...A } fragment A on Query { ... on Query { ...B } } fragment B on Query { ${list} }`,
  ],
  ['several fields', `{ __typename total ...A } fragment A on Query { page: ${list} }`],
])(
  'the benchmark client collects pagination cursors if the root selection of the query is %s',
  async (name, selection) => {
    vi.stubGlobal('fetch', async (_url: string, { body }: { body: string }) => {
      const { query, variables } = requestSchema.parse(JSON.parse(body));
      return Response.json(await graphql({ schema, rootValue, source: query, variableValues: variables }));
    });
    const query = `query ($cursor: String, $count: Boolean!) ${selection}`;
    const variables = { cursor: '$CURSOR', count: true };
    const values = await collectCursors(
      { name, screen: 'list_page2', query, variables, extra: {}, headers: {} },
      'http://127.0.0.1',
    );
    expect([0, 1].map((iteration) => values['$CURSOR']?.(iteration))).toEqual(['1', '2']);
  },
);
