/** Lets a command that has made one original stop following the runs that also copy other templates. */
import type { ApiClient } from '../../api/client.ts';
import { graphql } from '../../api/graphql.ts';
import type { RunDetails } from './run-view.ts';

const progressDocument = graphql(`
  query ($clusterId: String!, $vmid: Int!) {
    servers {
      clusters {
        clusterId
      }
    }
    template(clusterId: $clusterId, vmid: $vmid) {
      placements {
        required
        cloneable
        nodeState
      }
    }
  }
`);

/**
 * Returns whether every online node can clone an original, while a server goes on to copy other templates. Without a
 * server, this process executes the runs, and would leave incomplete guests behind if it stopped.
 */
export async function isOnlyOtherWorkLeft(
  api: ApiClient,
  original: { clusterId: string; vmid: number },
  runs: readonly RunDetails[],
): Promise<boolean> {
  const copies = runs
    .flatMap(({ steps }) => steps)
    .filter(({ kind, phase }) => kind !== 'REMOVE' && !['DONE', 'FAILED', 'CANCELLED'].includes(phase));
  if (copies.length === 0 || copies.some(({ sourceVmid }) => sourceVmid === original.vmid)) return false;
  const { servers, template } = await api.request(progressDocument, original);
  const hasServer = servers.some(({ clusters }) =>
    clusters.some(({ clusterId }) => clusterId === original.clusterId),
  );
  if (!hasServer || !template) return false;
  return template.placements.every(
    ({ required, cloneable, nodeState }) => cloneable || !required || nodeState === 'OFFLINE',
  );
}
