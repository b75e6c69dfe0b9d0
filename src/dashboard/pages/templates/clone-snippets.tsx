import { useState } from 'preact/hooks';
import { QueryResult } from '../../components/query-result.tsx';
import { Snippet } from '../../components/snippet.tsx';
import type { TemplateRow } from '../../live/fragments.ts';
import { graphql } from '../../live/graphql.ts';
import { useQuery } from '../../live/queries.ts';
import { curlCommand } from '../../live/session.ts';
import { toAbsoluteUrl } from '../../live/urls.ts';
import { buildSnippets } from './clone-snippets.ts';

const nearestDocument = graphql(`
  query Nearest($clusterId: String!, $vmid: Int!, $node: String!) {
    resolveTemplate(clusterId: $clusterId, vmid: $vmid, node: $node) {
      reason
      template {
        vmid
        node
        kind
        linkedClones
      }
    }
  }
`);

const tools = [
  ['shell', 'Node shell'],
  ['terraform', 'Terraform (bpg/proxmox)'],
  ['ansible', 'Ansible'],
  ['lookup', 'API request (curl)'],
] as const;

/** Prefers a channel, which follows a family's rebuilds. */
function getLookupName({ family, version, channels, versionedName }: TemplateRow): string {
  return family && version ? `${family.name}@${(channels[0] ?? version).name}` : versionedName;
}

/** Shows commands for cloning a template, using the copy that is nearest to the selected node. */
export function CloneSnippets({ template }: { template: TemplateRow }) {
  const nodes = template.placements.map(({ node }) => node);
  const [node, setNode] = useState(template.node ?? nodes[0] ?? '');
  const clusterId = template.clusterId ?? '';
  const variables = { clusterId, vmid: template.vmid, node };
  const result = useQuery(nearestDocument, variables, { kinds: ['templates', 'families'] });
  if (nodes.length === 0) return null;
  return (
    <section class="card">
      <h2>Clone this template</h2>
      <label class="field">
        Target node
        <select value={node} onChange={({ currentTarget }) => setNode(currentTarget.value)}>
          {nodes.map((name) => (
            <option key={name}>{name}</option>
          ))}
        </select>
      </label>
      <QueryResult result={result}>
        {({ resolveTemplate: { template: nearest, reason } }) => {
          if (!nearest) return <p>{reason}</p>;
          const server = { origin: toAbsoluteUrl('/').slice(0, -1), curl: curlCommand.value };
          const name = getLookupName(template);
          const snippets = buildSnippets({ ...server, name, clusterId, node, nearest });
          return (
            <>
              <p>
                {`The nearest copy is template ${nearest.vmid} on ${nearest.node ? `node ${nearest.node}` : 'an unknown node'}.`}
                {` Terraform, Ansible and curl look up the current image of ${name}.`}
              </p>
              {tools.map(([tool, label]) => (
                <details key={tool} open={tool === 'shell'}>
                  <summary>{label}</summary>
                  <Snippet text={snippets[tool]} label={label} />
                </details>
              ))}
            </>
          );
        }}
      </QueryResult>
    </section>
  );
}
