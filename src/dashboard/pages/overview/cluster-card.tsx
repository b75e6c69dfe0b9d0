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
import { sumPlacements, type PlacementCount } from './coverage.ts';

interface ClusterCardProps {
  readonly cluster: ClusterRow;
  /** Of this cluster only. */
  readonly counts: readonly PlacementCount[];
  /** Seconds between two scans; null without any. */
  readonly scanInterval: number | null;
}

/** A cluster: whether it is well, how much of what it should have is there, and what to do about its faults. */
export function ClusterCard({ cluster, counts, scanInterval }: ClusterCardProps) {
  const { clusterId, name, nodes, status, version, lastScanAt } = cluster;
  const online = nodes.filter(({ state }) => state === 'ONLINE').length;
  const nodesTold =
    status === 'UNREACHABLE' ? texts.unseenNodes(nodes.length) : texts.nodes(online, nodes.length);
  const facts = [nodesTold, version !== null && texts.version(version)];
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
          {texts.scanned}: {lastScanAt === null ? texts.never : <Age at={lastScanAt} />}
        </small>
      </p>
      <ClusterProblems cluster={cluster} />
    </article>
  );
}

/** How much of what a cluster should have is there; of one that was not seen nobody knows. */
function CoverageBar({ name, counts: places }: { name: string; counts: readonly PlacementCount[] }) {
  const { covered, wanted, counts } = sumPlacements(places);
  if (wanted === 0) return <p class="figures">{texts.noPlaces}</p>;
  if (counts.get('UNKNOWN') === wanted) return <p class="figures">{texts.unknown(wanted)}</p>;
  return (
    <>
      <ProgressBar percent={(covered / wanted) * 100} label={texts.coverage(name)} />
      <p class="figures">{texts.covered(covered, wanted)}</p>
    </>
  );
}

/** What is wrong with a cluster, in words, each with the button or the command that helps. */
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
