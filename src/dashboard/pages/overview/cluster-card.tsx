import { ClusterTags } from '../../components/cluster-tags.tsx';
import { ProgressBar } from '../../components/progress.tsx';
import { Age } from '../../components/time.tsx';
import { sumCoverage, type PlacementCount } from '../../live/coverage.ts';
import type { ClusterRow } from '../../live/fragments.ts';
import { formatNumber, pluralize } from '../../texts/format.ts';

interface ClusterCardProps {
  readonly cluster: ClusterRow;
  readonly counts: readonly PlacementCount[];
  /** Seconds between scans, or null if periodic scans are disabled. */
  readonly scanInterval: number | null;
}

/** Renders a card that shows a cluster's status and coverage. */
export function ClusterCard({ cluster, counts, scanInterval }: ClusterCardProps) {
  const { clusterId, name, nodes, status, version, lastScanAt } = cluster;
  const online = nodes.filter(({ state }) => state === 'ONLINE').length;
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
        <ClusterTags cluster={cluster} scanInterval={scanInterval} />
      </div>
      <CoverageBar name={name} counts={counts} />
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

function CoverageBar({ name, counts }: { name: string; counts: readonly PlacementCount[] }) {
  const { cloneable, required, unknown } = sumCoverage(counts);
  if (required === 0)
    return <p class="figures">{unknown > 0 ? 'Coverage is unknown.' : 'No templates found yet.'}</p>;
  return (
    <>
      <ProgressBar percent={(cloneable / required) * 100} label={`Coverage of ${name}`} />
      <p class="figures">
        {formatNumber(cloneable)} of {pluralize(required, 'placement')} can be cloned
        {unknown > 0 && `, ${formatNumber(unknown)} unknown`}
      </p>
    </>
  );
}
