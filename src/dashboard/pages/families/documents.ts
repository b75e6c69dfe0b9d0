import { userErrorFields } from '../../actions/action.tsx';
import { graphql, type ResultOf } from '../../live/graphql.ts';

/** What makes an answer about families old. */
export const familyRefreshOptions = { kinds: ['families', 'templates'] } as const;

export const familiesDocument = graphql(`
  query Families {
    families {
      name
      channels {
        name
        version
      }
    }
  }
`);

/** All that the page of a family shows. */
export const familyDocument = graphql(`
  query Family($name: String!) {
    family(name: $name) {
      name
      remarks
      channels {
        name
        version
        movedAt
      }
      versions {
        name
        state
        appearedAt
        revokedReason
        clones {
          vmid
          name
          node
        }
        originals {
          id
          vmid
          clusterId
          placements {
            node
            status
          }
        }
      }
      moves {
        channel
        at
        who
        fromVersion
        toVersion
        reason
      }
    }
  }
`);

export type Family = NonNullable<ResultOf<typeof familyDocument>['family']>;
export type Version = Family['versions'][number];
export type Channel = Family['channels'][number];

export const resolveDocument = graphql(`
  query Resolve($family: String!, $channel: String!, $clusterId: String!, $node: String!) {
    resolveTemplate(family: $family, channel: $channel, clusterId: $clusterId, node: $node) {
      vmid
      version
      reason
      template {
        kind
      }
    }
  }
`);

export const promoteDocument = graphql(
  `
    mutation Promote($input: PromoteVersionInput!) {
      answer: promoteVersion(input: $input) {
        userErrors {
          ...UserErrors
        }
      }
    }
  `,
  [userErrorFields],
);

export const rollbackDocument = graphql(
  `
    mutation Rollback($input: RollbackChannelInput!) {
      answer: rollbackChannel(input: $input) {
        userErrors {
          ...UserErrors
        }
      }
    }
  `,
  [userErrorFields],
);

export const revokeDocument = graphql(
  `
    mutation Revoke($input: RevokeVersionInput!) {
      answer: revokeVersion(input: $input) {
        userErrors {
          ...UserErrors
        }
      }
    }
  `,
  [userErrorFields],
);

/** What is entered to move a channel or to revoke a version. */
export interface FamilyForm {
  readonly channel: string;
  readonly reason: string;
  readonly force: boolean;
}
