import type { TadaDocumentNode } from 'gql.tada';
import { useState } from 'preact/hooks';
import { ActionButton } from '../../actions/action.tsx';
import { mutate } from '../../live/client.ts';
import { graphql, mutation } from '../../live/graphql.ts';
import { useLiveQuery } from '../../live/queries.ts';
import { isReadyToCopy } from '../templates/filter.ts';
import { originalsQuery } from '../templates/originals.ts';
import { ReplicateSheet } from '../templates/replica-sheets.tsx';
import type { ClusterView } from './documents.ts';

const scanDocument = graphql(mutation('scanCluster', '__typename'));
const pauseDocument = graphql(mutation('pauseReplication', '__typename'));
const resumeDocument = graphql(mutation('resumeReplication', '__typename'));

interface ClusterActionsProps {
  readonly cluster: Pick<ClusterView, 'clusterId' | 'paused'>;
  onDone(): Promise<void>;
}

/** Renders the buttons that scan a cluster and start, pause or resume its replication. */
export function ClusterActions({ cluster, onDone }: ClusterActionsProps) {
  const [isReplicating, setReplicating] = useState(false);
  const originals = useLiveQuery(originalsQuery).state.value.data;
  const hasWork = originals?.rows.some((row) => row.clusterId === cluster.clusterId && isReadyToCopy(row));
  const input = { clusterId: cluster.clusterId };
  const run = async (document: TadaDocumentNode<{ payload: unknown }, { input: typeof input }>) => {
    const outcome = await mutate(document, input);
    await onDone();
    return outcome;
  };
  return (
    <>
      {/* This button is first, so that the others stay in place when it appears. */}
      {!cluster.paused && hasWork && (
        <button type="button" class="primary" onClick={() => setReplicating(true)}>
          Replicate now
        </button>
      )}
      <ActionButton action={() => run(scanDocument)} success="Scan finished.">
        Scan now
      </ActionButton>
      <ActionButton
        action={() => run(cluster.paused ? resumeDocument : pauseDocument)}
        isPrimary={cluster.paused}
      >
        {cluster.paused ? 'Resume replication' : 'Pause replication'}
      </ActionButton>
      {isReplicating && <ReplicateSheet templates={[input]} onClose={() => setReplicating(false)} />}
    </>
  );
}
