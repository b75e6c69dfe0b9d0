import { graphql } from '../../live/graphql.ts';
import { useQuery } from '../../live/queries.ts';

const digestDocument = graphql(`
  query TemplateDigest($clusterId: String!, $vmid: Int!) {
    template(clusterId: $clusterId, vmid: $vmid) {
      digest
    }
  }
`);

/** Loads the digest with which a dialog confirms a template that the page knows only by its VMID. */
export function useTemplateDigest(clusterId: string, vmid: number): string | undefined {
  return useQuery(digestDocument, { clusterId, vmid }, { kinds: [] }).data?.template?.digest;
}
