import { graphql, type ResultOf } from './api/graphql.ts';
import type { HubApi } from './api/hub-api.ts';
import type { Block } from './output.ts';
import { paint, type Text } from './output/line.ts';
import { makeTable, toMoment } from './output/table.ts';
import { count, toWords } from './words.ts';

/** The fields that commands print with `--json`. */
export const tokenFields = graphql(`
  fragment TokenFields on ApiToken {
    databaseId
    name
    role
    clusterIds
    state
    createdAt
    expiresAt
    rotatedAt
    lastUsedAt
    revokedAt
  }
`);

export type TokenShown = ResultOf<typeof tokenFields>;

const listDocument = graphql(
  `
    query ($after: String) {
      apiTokens(first: 100, after: $after) {
        nodes {
          ...TokenFields
        }
        pageInfo {
          hasNextPage
          endCursor
        }
      }
    }
  `,
  [tokenFields],
);

/** All tokens, in the order they were made. */
export async function listTokens(api: HubApi): Promise<TokenShown[]> {
  const tokens: TokenShown[] = [];
  for (let after: string | null = null; ;) {
    const answer: ResultOf<typeof listDocument> = await api.ask(listDocument, { after });
    tokens.push(...answer.apiTokens.nodes);
    const { hasNextPage, endCursor } = answer.apiTokens.pageInfo;
    if (!hasNextPage) return tokens;
    after = endCursor;
  }
}

/** Tokens for people. */
export function describeTokens(tokens: readonly TokenShown[]): Block[] {
  return [
    makeTable(
      ['token', 'name', 'role', 'clusters', 'state', 'expires', 'last used'],
      tokens.map((one) => [
        one.databaseId,
        one.name,
        toWords(one.role),
        one.clusterIds?.join(', ') ?? 'all',
        showTokenState(one.state),
        toMoment(one.expiresAt),
        toMoment(one.lastUsedAt),
      ]),
    ),
    count(tokens.length, 'token'),
  ];
}

function showTokenState(state: string): Text {
  return paint(state === 'ACTIVE' ? 'green' : 'yellow', toWords(state));
}
