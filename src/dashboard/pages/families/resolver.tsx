import { useState } from 'preact/hooks';
import { quoteShell } from '../../../lib/shell.ts';
import { QueryResult } from '../../components/query-result.tsx';
import { Select } from '../../components/selectors.tsx';
import { Snippet } from '../../components/snippet.tsx';
import type { VariablesOf } from '../../live/graphql.ts';
import { useQuery } from '../../live/queries.ts';
import { curlCommand } from '../../live/session.ts';
import { toAbsoluteUrl } from '../../live/urls.ts';
import { useClusterNames } from '../../live/use-clusters.ts';
import { compareNames } from '../../texts/format.ts';
import { buildCloneCommand, buildResolveCommand } from '../templates/clone-snippets.ts';
import { resolveDocument, familyRefreshOptions, type Family } from './documents.ts';

/** Renders a form that looks up the VMID for a channel and node, and shows matching shell commands. */
export function TemplateResolver(props: { family: Family }) {
  const { name: family, channels, versions, source } = props.family;
  const targets = new Map<string, Pick<ResolveVariables, 'clusterId' | 'node'>>(
    versions.flatMap(({ originals }) =>
      originals.flatMap(({ clusterId, placements }) =>
        placements.map(({ node }) => [`${clusterId}/${node}`, { clusterId: clusterId ?? '', node }] as const),
      ),
    ),
  );
  const [channel, setChannel] = useState('latest');
  const [selected, setSelected] = useState('');
  const clusterNames = useClusterNames();
  const keys = [...targets.keys()].sort(compareNames);
  const target = targets.get(selected) ?? targets.get(keys[0] ?? '');
  if (!target) return null;
  return (
    <section class="card">
      <h2>Find the template to clone on a node</h2>
      <div class="filters">
        <Select
          label="Channel or version"
          value={channel}
          choices={[...channels, ...versions].map(({ name }) => [name, name])}
          change={setChannel}
        />
        <Select
          label="Node"
          value={`${target.clusterId}/${target.node}`}
          choices={keys.map((key) => [key, key.replace(/^[^/]*/, (id) => clusterNames[id] ?? id)])}
          change={setSelected}
        />
      </div>
      <Commands family={family} channel={channel} {...target} />
      {source && (
        <p>
          cloud-init gives each clone the family's login user and SSH keys, and no password. To change the
          login, use the clone's Cloud-Init tab or <code>qm set</code> before its first start.
        </p>
      )}
    </section>
  );
}

type ResolveVariables = VariablesOf<typeof resolveDocument>;

function Commands(variables: ResolveVariables) {
  const { family, channel, clusterId, node } = variables;
  const result = useQuery(resolveDocument, variables, familyRefreshOptions);
  const query = new URLSearchParams({ cluster_id: clusterId, node }).toString();
  const url = toAbsoluteUrl(`/api/families/${family}/channels/${channel}?${query}`);
  return (
    <QueryResult result={result}>
      {({ resolveTemplate: { vmid, version, reason, template, node: host } }) =>
        vmid === null || template === null ? (
          <p class="notice warn">{reason}</p>
        ) : (
          <>
            <p>
              <strong>{`VMID ${vmid}, version ${version}`}</strong>
            </p>
            <h3>Look up the current VMID</h3>
            <Snippet
              text={buildResolveCommand({ name: `${family}@${channel}`, clusterId, node })}
              label="template-hub"
            />
            <Snippet
              text={`${curlCommand.value} -fsS -H 'Accept: text/plain' ${quoteShell(url)}`}
              label="curl"
            />
            <h3>Clone this version on the selected node</h3>
            <Snippet
              text={buildCloneCommand({ ...template, vmid, node: host }, node)}
              label="Clone this version on the selected node"
            />
          </>
        )
      }
    </QueryResult>
  );
}
