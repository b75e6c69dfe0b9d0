import { userErrorFields } from '../../actions/action.tsx';
import { runFields } from '../../live/fragments.ts';
import { graphql, type ResultOf } from '../../live/graphql.ts';

export const familyRefreshOptions = { kinds: ['families', 'templates'] } as const;

/** Also follows runs, because a check or a build changes no family or template until it succeeds. */
export const buildRefreshOptions = { kinds: [...familyRefreshOptions.kinds, 'runs'] } as const;

const imageFields = graphql(`
  fragment ImageRow on CloudImage {
    url
    digest
    upstreamVersion
    publishedAt
    verification
    keyFingerprint
  }
`);

export type CloudImage = ResultOf<typeof imageFields>;

export const familiesDocument = graphql(`
  query Families {
    families {
      name
      rules
      source {
        image
        publishedAt
        isStale
        lastRun {
          outcome
          stepsTotal
        }
      }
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

export const familyDocument = graphql(
  `
    query Family($name: String!) {
      family(name: $name) {
        name
        warnings
        rules
        managedByConfig
        source {
          image
          clusterId
          publishedAt
          isStale
          lastRun {
            ...RunRow
          }
        }
        builds {
          version
          state
          phase
          runId
          errorMessage
          startedAt
          finishedAt
          image {
            upstreamVersion
          }
        }
        channels {
          name
          version
          alias
        }
        versions {
          name
          state
          firstSeenAt
          revokedReason
          provenance {
            recipeHash
            bootTest
            finishedAt
            runId
            image {
              ...ImageRow
            }
          }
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
              cloneable
              required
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
  `,
  [runFields, imageFields],
);

export type Family = NonNullable<ResultOf<typeof familyDocument>['family']>;
export type Version = Family['versions'][number];
export type Channel = Family['channels'][number];

export type Source = NonNullable<Family['source']>;
export type Build = Family['builds'][number];
export type Provenance = NonNullable<Version['provenance']>;

export const presetsDocument = graphql(`
  query ImagePresets {
    imagePresets {
      name
      title
    }
  }
`);

export const buildDocument = graphql(
  `
    mutation BuildFamily($input: BuildFamilyInput!) {
      result: buildFamily(input: $input) {
        run {
          databaseId
        }
        userErrors {
          ...UserErrors
        }
      }
    }
  `,
  [userErrorFields],
);

export const checkSourceDocument = graphql(
  `
    mutation CheckFamilySource($input: CheckFamilySourceInput!) {
      result: checkFamilySource(input: $input) {
        check {
          action
          version
          reason
          node
          storage
          image {
            ...ImageRow
          }
          preconditions {
            isBlocking
            message
            commands
          }
        }
        userErrors {
          ...UserErrors
        }
      }
    }
  `,
  [userErrorFields, imageFields],
);

export type SourceCheck = NonNullable<ResultOf<typeof checkSourceDocument>['result']['check']>;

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

export type Member = NonNullable<ResultOf<typeof saveDocument>['result']['members']>[number];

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
  /** Whether a revocation also rolls back the channels that point to the version. */
  readonly rollBack: boolean;
}
