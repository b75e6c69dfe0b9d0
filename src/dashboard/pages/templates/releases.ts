import { useMemo } from 'preact/hooks';
import { graphql } from '../../live/graphql.ts';
import { useQuery } from '../../live/queries.ts';

const releasesDocument = graphql(`
  query Releases {
    families {
      name
      channels {
        name
        version
      }
      versions {
        name
        state
        originals {
          id
        }
      }
    }
  }
`);

/** The family version that an original belongs to, and the channels that point to that version. */
export interface Release {
  readonly family: string;
  readonly version: string;
  readonly state: ReturnType<typeof graphql.scalar<'FamilyVersionState'>>;
  readonly channels: readonly string[];
}

/** Returns the release of each original by template ID. The map is empty while loading. */
export function useReleases(): ReadonlyMap<string, Release> {
  const { data } = useQuery(releasesDocument, {}, { kinds: ['families'] });
  return useMemo(() => {
    const releases = new Map<string, Release>();
    for (const family of data?.families ?? []) {
      for (const { name: version, state, originals } of family.versions) {
        const channels = family.channels
          .filter((channel) => channel.version === version)
          .map(({ name }) => name);
        for (const { id } of originals) releases.set(id, { family: family.name, version, state, channels });
      }
    }
    return releases;
  }, [data]);
}
