import { ClusterTags } from '../../components/cluster-tags.tsx';
import { ProgressBar } from '../../components/progress.tsx';
import { Age } from '../../components/time.tsx';
import { sumCoverage, type Coverage } from '../../live/coverage.ts';
import type { ClusterRow } from '../../live/fragments.ts';
import { clusterCardTexts as texts } from '../../texts/overview.ts';

interface ClusterCardProps {
  readonly cluster: ClusterRow;
  readonly counts: readonly Coverage[];
  /** Seconds between scans, or null if periodic scans are disabled. */
  readonly scanInterval: number | null;
}

/** Renders a card that shows a cluster's status and coverage. */
export function ClusterCard({ cluster, counts, scanInterval }: ClusterCardProps) {
  const { clusterId, name, nodes, status, version, lastScanAt } = cluster;
  const online = nodes.filter(({ state }) => state === 'ONLINE').length;
  const nodeSummary =
    status === 'UNREACHABLE' ? texts.unknownNodes(nodes.length) : texts.nodes(online, nodes.length);
  const facts = [nodeSummary, version !== null && texts.version(version)];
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
          {texts.scanned}: <Age at={lastScanAt} fallback={texts.never} />
        </small>
      </p>
    </article>
  );
}

function CoverageBar({ name, counts }: { name: string; counts: readonly Coverage[] }) {
  const { cloneable, required } = sumCoverage(counts);
  if (required === 0) return <p class="figures">{texts.noPlacements}</p>;
  return (
    <>
      <ProgressBar percent={(cloneable / required) * 100} label={texts.coverage(name)} />
      <p class="figures">{texts.covered(cloneable, required)}</p>
    </>
  );
}
