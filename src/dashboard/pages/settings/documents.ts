import { graphql, type FragmentOf, type ResultOf } from '../../live/graphql.ts';

export const webhooksDocument = graphql(`
  query Webhooks {
    webhooks {
      id
      url
      format
      active
      clusterId
      events
      kinds
      createdAt
    }
  }
`);

export const deliveriesDocument = graphql(`
  query Deliveries($id: ID!, $after: String) {
    node(id: $id) {
      ... on Webhook {
        deliveries(first: 20, after: $after) {
          totalCount
          pageInfo {
            hasNextPage
            endCursor
          }
          nodes {
            id
            state
            attempts
            lastStatus
            lastError
            createdAt
            change {
              kind
              name
              clusterId
            }
            event {
              kind
              clusterId
            }
          }
        }
      }
    }
  }
`);

export const createWebhookDocument = graphql(`
  mutation CreateWebhook($input: CreateWebhookInput!) {
    payload: createWebhook(input: $input) {
      __typename
    }
  }
`);

export const updateWebhookDocument = graphql(`
  mutation UpdateWebhook($input: UpdateWebhookInput!) {
    payload: updateWebhook(input: $input) {
      __typename
    }
  }
`);

export const deleteWebhookDocument = graphql(`
  mutation DeleteWebhook($input: DeleteWebhookInput!) {
    payload: deleteWebhook(input: $input) {
      __typename
    }
  }
`);

export const testWebhookDocument = graphql(`
  mutation TestWebhook($input: TestWebhookInput!) {
    payload: testWebhook(input: $input) {
      test {
        delivered
        status
        error
      }
    }
  }
`);

const tokenFields = graphql(`
  fragment TokenRow on ApiToken {
    id
    name
    role
    clusterIds
    state
    expiresAt
    lastUsedAt
  }
`);

export const tokensDocument = graphql(
  `
    query Tokens($after: String) {
      apiTokens(first: 50, after: $after) {
        totalCount
        pageInfo {
          hasNextPage
          endCursor
        }
        nodes {
          ...TokenRow
        }
      }
    }
  `,
  [tokenFields],
);

export const createTokenDocument = graphql(`
  mutation CreateToken($input: CreateTokenInput!) {
    payload: createToken(input: $input) {
      token
    }
  }
`);

export const rotateTokenDocument = graphql(`
  mutation RotateToken($input: RotateTokenInput!) {
    payload: rotateToken(input: $input) {
      token
    }
  }
`);

export const revokeTokenDocument = graphql(`
  mutation RevokeToken($input: RevokeTokenInput!) {
    payload: revokeToken(input: $input) {
      __typename
    }
  }
`);

export const auditDocument = graphql(`
  query Audit($after: String, $actor: String, $outcome: AuditOutcome, $includeDryRuns: Boolean) {
    auditEvents(first: 50, after: $after, actor: $actor, outcome: $outcome, includeDryRuns: $includeDryRuns) {
      totalCount
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        id
        at
        actor
        action
        target
        dryRun
        clientAddress
        outcome
        code
        count
        input
        runId
      }
    }
  }
`);

export type Webhook = ResultOf<typeof webhooksDocument>['webhooks'][number];
type WebhookNode = Extract<NonNullable<ResultOf<typeof deliveriesDocument>['node']>, { deliveries: unknown }>;
export type Delivery = WebhookNode['deliveries']['nodes'][number];
export type ApiToken = FragmentOf<typeof tokenFields>;
export type AuditEvent = ResultOf<typeof auditDocument>['auditEvents']['nodes'][number];

/** Connects a tab to the create button in the page header. */
export interface CreationProps {
  readonly isCreating: boolean;
  setCreating(isCreating: boolean): void;
}

export interface WebhookForm {
  readonly url: string;
  readonly format: Webhook['format'];
  readonly secret: string;
  /** The cluster ID, or an empty string to include all clusters. */
  readonly clusterId: string;
  readonly events: Webhook['events'];
  readonly kinds: Webhook['kinds'];
}

export interface TokenForm {
  readonly name: string;
  readonly role: ApiToken['role'];
  /** The last day on which the token is valid, such as 2026-12-31. */
  readonly expiresAt: string;
  readonly clusterIds: readonly string[];
}
