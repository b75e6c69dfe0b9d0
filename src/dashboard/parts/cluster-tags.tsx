import { now } from '../live/currency.ts';
import type { ClusterRow } from '../live/rows.ts';
import { Age } from './time.tsx';
import { clusterStatusWords, clustersTexts as texts } from '../texts/clusters.ts';

type Shown = Pick<ClusterRow, 'status' | 'paused' | 'quorate' | 'lastScanAt'>;

const looks = { ONLINE: 'good', DEGRADED: 'warn', UNREACHABLE: 'bad', NEVER_SCANNED: '' };

/** Whether what is known of a cluster is older than two scans should leave it. `interval` is in seconds, null without any. */
function isOld(lastScanAt: string | null, interval: number | null, time: number): boolean {
  return lastScanAt !== null && interval !== null && time - Date.parse(lastScanAt) > 2 * interval * 1000;
}

/** How a cluster is, in words: whether it answers, and what is out of the ordinary. */
export function ClusterTags({ cluster, scanInterval }: { cluster: Shown; scanInterval: number | null }) {
  return (
    <span class="tags">
      <span class={`tag ${looks[cluster.status]}`}>{clusterStatusWords[cluster.status]}</span>
      {cluster.paused && <span class="tag warn">{texts.paused}</span>}
      {cluster.quorate === false && <span class="tag bad">{texts.noQuorum}</span>}
      {isOld(cluster.lastScanAt, scanInterval, now.value) && (
        <span class="tag warn" title={texts.oldHint}>
          {texts.old} {cluster.lastScanAt !== null && <Age at={cluster.lastScanAt} />}
        </span>
      )}
    </span>
  );
}
