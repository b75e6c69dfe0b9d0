import { ActionButton } from '../../actions/action.tsx';
import { ClusterTags } from '../../components/cluster-tags.tsx';
import { ProgressBar } from '../../components/progress.tsx';
import { Advice } from '../../components/snippet.tsx';
import { Age } from '../../components/time.tsx';
import { send } from '../../live/client.ts';
import type { ClusterRow } from '../../live/fragments.ts';
import { canActAs } from '../../live/session.ts';
import { clusterCardTexts as texts } from '../../texts/overview.ts';
import { resumeDocument, scanDocument } from '../clusters/cluster-actions.tsx';
import { sumPlacements, type PlacementCount } from '../clusters/coverage.ts';

interface ClusterCardProps {
  readonly cluster: ClusterRow;
  readonly counts: readonly PlacementCount[];
  /** Seconds between scans, or null if periodic scans are disabled. */
  readonly scanInterval: number | null;
}

/** Renders a card that shows a cluster's status, replication progress and problems. */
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
      <ClusterProblems cluster={cluster} />
    </article>
  );
}

function CoverageBar({ name, counts: placements }: { name: string; counts: readonly PlacementCount[] }) {
  const { covered, required, counts } = sumPlacements(placements);
  if (required === 0) return <p class="figures">{texts.noPlacements}</p>;
  if (counts.get('UNKNOWN') === required) return <p class="figures">{texts.unknown(required)}</p>;
  return (
    <>
      <ProgressBar percent={(covered / required) * 100} label={texts.coverage(name)} />
      <p class="figures">{texts.covered(covered, required)}</p>
    </>
  );
}

/** Shows each cluster problem with a button or command to resolve it. */
function ClusterProblems({ cluster }: { cluster: ClusterRow }) {
  const { clusterId, status, paused, pausedAt, lastErrorMessage, nodes } = cluster;
  const offline = nodes.filter(({ state }) => state === 'OFFLINE').map(({ name }) => name);
  const scan = async () => (await send(scanDocument, { input: { clusterId } })).scanCluster.userErrors;
  const resume = async () =>
    (await send(resumeDocument, { input: { clusterId } })).resumeReplication.userErrors;
  return (
    <>
      {status !== 'ONLINE' && (
        <div class={status === 'UNREACHABLE' ? 'notice bad' : 'notice warn'}>
          {status !== 'UNREACHABLE' && offline.length > 0 && <p>{texts.offline(offline)}</p>}
          {lastErrorMessage !== null && <Advice message={lastErrorMessage} />}
          {canActAs('OPERATOR') && <ActionButton action={scan}>{texts.scan}</ActionButton>}
        </div>
      )}
      {paused && (
        <div class="notice warn">
          <p>
            {pausedAt === null ? (
              texts.paused
            ) : (
              <>
                {texts.pausedSince} <Age at={pausedAt} />
              </>
            )}
          </p>
          {canActAs('OPERATOR') && <ActionButton action={resume}>{texts.resume}</ActionButton>}
        </div>
      )}
    </>
  );
}
