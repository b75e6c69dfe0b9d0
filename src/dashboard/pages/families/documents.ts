import { userErrorFields } from '../../actions/action.tsx';
import { graphql, type ResultOf } from '../../live/graphql.ts';

export const familyRefreshOptions = { kinds: ['families', 'templates'] } as const;

export const familiesDocument = graphql(`
  query Families {
    families {
      name
      rules
      versions {
        name
        state
        originals {
          placements {
            status
          }
        }
      }
      channels {
        name
        version
      }
    }
  }
`);

export const familyDocument = graphql(`
  query Family($name: String!) {
    family(name: $name) {
      name
      warnings
      rules
      managedByConfig
      channels {
        name
        version
      }
      versions {
        name
        state
        firstSeenAt
        revokedReason
        blockers {
          clusterId
          node
          reason
        }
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
        actor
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
      node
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
      result: promoteVersion(input: $input) {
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
      result: rollbackChannel(input: $input) {
        moved {
          toVersion
        }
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
      result: revokeVersion(input: $input) {
        userErrors {
          ...UserErrors
        }
      }
    }
  `,
  [userErrorFields],
);

export const unrevokeDocument = graphql(
  `
    mutation Unrevoke($input: UnrevokeVersionInput!) {
      result: unrevokeVersion(input: $input) {
        userErrors {
          ...UserErrors
        }
      }
    }
  `,
  [userErrorFields],
);

export const removeChannelDocument = graphql(
  `
    mutation RemoveChannel($input: RemoveChannelInput!) {
      result: removeChannel(input: $input) {
        userErrors {
          ...UserErrors
        }
      }
    }
  `,
  [userErrorFields],
);

export const saveDocument = graphql(
  `
    mutation SaveFamily($input: SaveFamilyInput!) {
      result: saveFamily(input: $input) {
        members {
          clusterId
          vmid
          name
          version
          claimedBy
        }
        userErrors {
          ...UserErrors
        }
      }
    }
  `,
  [userErrorFields],
);

export const removeFamilyDocument = graphql(
  `
    mutation RemoveFamily($input: RemoveFamilyInput!) {
      result: removeFamily(input: $input) {
        userErrors {
          ...UserErrors
        }
      }
    }
  `,
  [userErrorFields],
);

/** Form values for promoting, rolling back or revoking a version. */
export interface FamilyForm {
  readonly channel: string;
  readonly reason: string;
  readonly force: boolean;
}
