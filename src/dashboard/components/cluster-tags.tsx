import { now } from '../live/connection.ts';
import type { ClusterRow } from '../live/fragments.ts';
import { StateTag } from './state-tag.tsx';
import { Age } from './time.tsx';

type ClusterSummary = Pick<ClusterRow, 'status' | 'paused' | 'quorate' | 'lastScanAt'>;

/**
 * Returns whether the last scan is older than twice the scan interval. `interval` is in seconds, or null if
 * periodic scans are disabled.
 */
function isStale(lastScanAt: string | null, interval: number | null, time: number): boolean {
  return lastScanAt !== null && interval !== null && time - Date.parse(lastScanAt) > 2 * interval * 1000;
}

/** Renders badges for the cluster status and for paused replication, lost quorum or stale data. */
export function ClusterTags({
  cluster,
  scanInterval,
}: {
  cluster: ClusterSummary;
  scanInterval: number | null;
}) {
  return (
    <span class="tags">
      <StateTag state={cluster.status} />
      {cluster.paused && <span class="tag warn">Paused</span>}
      {cluster.quorate === false && <span class="tag bad">No quorum</span>}
      {isStale(cluster.lastScanAt, scanInterval, now.value) && (
        <span
          class="tag warn"
          title="The last scan was more than two scan intervals ago, so this data may be out of date."
        >
          Last scanned <Age at={cluster.lastScanAt} />
        </span>
      )}
    </span>
  );
}
