import { graphql, mutation, type ResultOf } from '../../live/graphql.ts';

export const webhooksDocument = graphql(`
  query Webhooks {
    problems {
      key
      code
      clusterId
    }
    webhooks {
      id
      databaseId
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

export const createWebhookDocument = graphql(mutation('createWebhook', '__typename'));
export const updateWebhookDocument = graphql(mutation('updateWebhook', '__typename'));
export const deleteWebhookDocument = graphql(mutation('deleteWebhook', '__typename'));
export const testWebhookDocument = graphql(mutation('testWebhook', '__typename'));

export const tokensDocument = graphql(`
  query Tokens($after: String) {
    page: apiTokens(first: 100, after: $after) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        id
        databaseId
        name
        role
        clusterIds
        state
        expiresAt
        lastUsedAt
        isOwn
      }
    }
  }
`);

export const createTokenDocument = graphql(mutation('createToken', 'token'));
export const rotateTokenDocument = graphql(mutation('rotateToken', 'token'));
export const revokeTokenDocument = graphql(mutation('revokeToken', '__typename'));

export const auditDocument = graphql(`
  query Audit(
    $after: String
    $actor: String
    $action: String
    $outcome: AuditOutcome
    $includeDryRuns: Boolean
  ) {
    auditEvents(
      first: 50
      after: $after
      actorContains: $actor
      actionContains: $action
      outcome: $outcome
      includeDryRuns: $includeDryRuns
    ) {
      totalCount
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        id
        at
        actor
        tokenId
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

export type ListedProblem = ResultOf<typeof webhooksDocument>['problems'][number];
export type Webhook = ResultOf<typeof webhooksDocument>['webhooks'][number];
type WebhookNode = Extract<NonNullable<ResultOf<typeof deliveriesDocument>['node']>, { deliveries: unknown }>;
export type Delivery = WebhookNode['deliveries']['nodes'][number];
export type ApiToken = ResultOf<typeof tokensDocument>['page']['nodes'][number];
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
