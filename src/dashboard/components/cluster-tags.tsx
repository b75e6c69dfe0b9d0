import { nameRefusal, nameState } from '../../domain/state-names.ts';
import type { ClusterRow } from '../live/fragments.ts';
import { StateTag } from './state-tag.tsx';
import { Age } from './time.tsx';

type ClusterSummary = Pick<
  ClusterRow,
  'status' | 'lastErrorCode' | 'paused' | 'quorate' | 'lastScanAt' | 'scanOverdue' | 'nodes'
>;

export function nameClusterStatus({ status, lastErrorCode, nodes }: ClusterSummary): string {
  if (status === 'UNREACHABLE') return nameRefusal(lastErrorCode) ?? nameState(status);
  if (status !== 'DEGRADED') return nameState(status);
  // Name the cause of the status DEGRADED, because the word "Degraded" could contradict the headline. Lost quorum
  // has a badge of its own.
  if (lastErrorCode !== null) return 'Partly scanned';
  return `${nodes.filter(({ state }) => state === 'ONLINE').length} of ${nodes.length} nodes online`;
}

/** Renders badges for the cluster status and for paused replication, lost quorum or stale data. */
export function ClusterTags({ cluster }: { cluster: ClusterSummary }) {
  return (
    <span class="tags">
      <StateTag state={cluster.status} name={nameClusterStatus(cluster)} />
      {cluster.paused && <span class="tag warn">Paused</span>}
      {cluster.quorate === false && <span class="tag bad">No quorum</span>}
      {cluster.scanOverdue && (
        <span class="tag warn" title="Scans have stopped, so this data may be out of date.">
          Last scanned <Age at={cluster.lastScanAt} />
        </span>
      )}
    </span>
  );
}
