import { graphql } from '../../live/graphql.ts';
import { useQuery } from '../../live/queries.ts';
import { getTemplatePath } from '../templates/template-tag.tsx';

const successorsDocument = graphql(`
  query Successors($clusterId: String, $name: String!) {
    currentOriginals(clusterId: $clusterId, name: $name) {
      original {
        vmid
        state
        integrity
        pool
        createdAt
      }
    }
  }
`);

interface DeletedOriginal {
  readonly clusterId: string | null;
  readonly versionedName: string;
  readonly pool: string | null;
  readonly createdAt: string;
}

/** Leads from a deleted original to the template that has its name now, if there is one. */
export function DeletedNotice({ template }: { template: DeletedOriginal }) {
  const { clusterId, versionedName: name, pool, createdAt } = template;
  const { data } = useQuery(successorsDocument, { clusterId, name }, { kinds: ['templates'] });
  const namesakes = (data?.currentOriginals ?? [])
    .map(({ original }) => original)
    .filter(({ state, integrity }) => state !== 'MISSING' && integrity !== 'UNTRUSTED');
  return namesakes.map((other) => {
    // An older namesake, or one in another pool, may be unrelated.
    const isRebuild = other.pool === pool && other.createdAt > createdAt;
    return (
      <p key={other.vmid} class="notice">
        This template was deleted{isRebuild ? ', and rebuilt as' : `. The name ${name} also belongs to`}{' '}
        <a href={getTemplatePath({ clusterId, vmid: other.vmid })}>template {other.vmid}</a>.
      </p>
    );
  });
}
