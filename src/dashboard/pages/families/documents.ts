import { effectFields } from '../../components/effects.tsx';
import { runFields } from '../../live/fragments.ts';
import { graphql, mutation, type ResultOf, type VariablesOf } from '../../live/graphql.ts';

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

/** Selects every setting. A field missing from this fragment is lost when the form is saved. */
export const definitionFields = graphql(`
  fragment Definition on FamilyDefinition {
    name
    source {
      cluster
      image
      mirror
      url
      digest
      checksums
      pattern
      signature
      key {
        url
        file
        fingerprint
      }
      node
      storage
      importStorage
      pool
      vmidRange {
        first
        last
      }
      diskGiB
      options {
        cpu
        cores
        sockets
        memory
        balloon
        numa
        kvm
        bios
        machine
        vga
        agent
        ostype
        net0
        tags
        ciuser
        sshkeys
        ipconfig0
        nameserver
        searchdomain
        ciupgrade
      }
      packages
      cloudConfig
      buildAddress
      bootTest
      timeoutMinutes
      schedule
      staleAfterDays
    }
    originals {
      names
      tags
      pools
      vmids
      clusters
    }
    version {
      from
      pattern
      order
    }
    latestAfterMinutes
    channels
    aliases {
      channel
      name
    }
    keep {
      versions
      days
    }
    removeOriginals
    graceDays
  }
`);

export const familiesDocument = graphql(`
  query Families {
    families {
      name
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
            cloneable
            required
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
        digest
        warnings
        definition {
          ...Definition
        }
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
        }
        channels {
          name
          version
          alias
          aliasPlacements {
            clusterId
            node
            vmid
            version
            reason
          }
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
  [runFields, imageFields, definitionFields],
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

export const buildDocument = graphql(mutation('buildFamily', 'run { databaseId }'));

export const checkSourceDocument = graphql(
  `
    mutation CheckFamilySource($input: CheckFamilySourceInput!) {
      payload: checkFamilySource(input: $input) {
        check {
          action
          version
          reasonCode
          reason
          node
          storage
          image {
            ...ImageRow
          }
          preconditions {
            code
            isBlocking
            message
            commands
          }
        }
      }
    }
  `,
  [imageFields],
);

export type SourceCheck = NonNullable<ResultOf<typeof checkSourceDocument>['payload']['check']>;

export const resolveDocument = graphql(`
  query Resolve($family: String!, $channel: String!, $clusterId: String!, $node: String!) {
    resolveTemplate(name: $family, channel: $channel, clusterId: $clusterId, node: $node) {
      node
      vmid
      version
      reason
      template {
        kind
        linkedClones
      }
    }
  }
`);

export const promoteDocument = graphql(mutation('promoteVersion', '__typename'));
export const rollbackDocument = graphql(
  mutation('rollbackChannel', 'moved { fromVersion toVersion } digest'),
);
export const revokeDocument = graphql(
  mutation('revokeVersion', 'revocation { channels movesLatest latestVersion } digest'),
);
export const unrevokeDocument = graphql(mutation('unrevokeVersion', '__typename'));
export const removeChannelDocument = graphql(mutation('removeChannel', '__typename'));
export const saveDocument = graphql(
  mutation('saveFamily', 'members { clusterId vmid name version claimedBy } effects { ...Effect }'),
  [effectFields],
);

export type Definition = VariablesOf<typeof saveDocument>['input']['definition'];
export type Member = NonNullable<ResultOf<typeof saveDocument>['payload']['members']>[number];

export const deleteFamilyDocument = graphql(mutation('deleteFamily', '__typename'));

/** Form values for promoting, rolling back or revoking a version. */
export interface FamilyForm {
  readonly channel: string;
  readonly reason: string;
  readonly force: boolean;
  /** Whether a revocation also rolls back the channels that point to the version. */
  readonly rollBack: boolean;
}
