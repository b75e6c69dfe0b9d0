import { ClusterTags } from '../../components/cluster-tags.tsx';
import { StateTag } from '../../components/state-tag.tsx';
import { Age } from '../../components/time.tsx';
import type { ClusterRow } from '../../live/fragments.ts';
import { formatNumber, pluralize } from '../../texts/format.ts';

interface ClusterCardProps {
  readonly cluster: ClusterRow;
}

/** Renders a card that shows a cluster's status and nodes. */
export function ClusterCard({ cluster }: ClusterCardProps) {
  const { clusterId, name, nodes, status, version, lastScanAt } = cluster;
  const online = nodes.filter(({ state }) => state === 'ONLINE').length;
  const offline = nodes.flatMap((node) => (node.state === 'OFFLINE' ? node.name : []));
  const nodeSummary =
    status === 'UNREACHABLE'
      ? `${pluralize(nodes.length, 'node')} (state unknown)`
      : `${formatNumber(online)} of ${pluralize(nodes.length, 'node')} online`;
  const facts = [nodeSummary, version !== null && `Proxmox VE ${version}`];
  return (
    <article class="card">
      <div class="heading">
        <h3>
          <a href={`/clusters/${encodeURIComponent(clusterId)}`}>{name}</a>
        </h3>
        <ClusterTags cluster={cluster} />
      </div>
      {offline.length > 0 && (
        <p>
          <StateTag state="OFFLINE" /> {offline.join(', ')}
        </p>
      )}
      <p>
        {facts.filter(Boolean).join(', ')}
        <br />
        <small>
          Last scan: <Age at={lastScanAt} fallback="Never" />
        </small>
      </p>
    </article>
  );
}
