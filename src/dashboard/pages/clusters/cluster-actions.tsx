import { useState } from 'preact/hooks';
import { ActionButton, userErrorFields } from '../../actions/action.tsx';
import { send } from '../../live/client.ts';
import { graphql } from '../../live/graphql.ts';
import { ReplicateSheet } from '../templates/replica-sheets.tsx';
import type { ClusterView } from './documents.ts';

const scanDocument = graphql(
  `
    mutation Scan($input: ScanClusterInput!) {
      scanCluster(input: $input) {
        userErrors {
          ...UserErrors
        }
      }
    }
  `,
  [userErrorFields],
);

const pauseDocument = graphql(
  `
    mutation Pause($input: PauseReplicationInput!) {
      pauseReplication(input: $input) {
        userErrors {
          ...UserErrors
        }
      }
    }
  `,
  [userErrorFields],
);

const resumeDocument = graphql(
  `
    mutation Resume($input: ResumeReplicationInput!) {
      resumeReplication(input: $input) {
        userErrors {
          ...UserErrors
        }
      }
    }
  `,
  [userErrorFields],
);

interface ClusterActionsProps {
  readonly cluster: Pick<ClusterView, 'clusterId' | 'paused'>;
  onDone(): Promise<void>;
}

/** Renders the buttons that scan a cluster and start, pause or resume its replication. */
export function ClusterActions({ cluster, onDone }: ClusterActionsProps) {
  const [isReplicating, setReplicating] = useState(false);
  const input = { clusterId: cluster.clusterId };
  const scan = async () => {
    const { scanCluster } = await send(scanDocument, { input });
    await onDone();
    return scanCluster.userErrors;
  };
  const pause = async () => {
    const { pauseReplication } = await send(pauseDocument, { input });
    await onDone();
    return pauseReplication.userErrors;
  };
  const resume = async () => {
    const { resumeReplication } = await send(resumeDocument, { input });
    await onDone();
    return resumeReplication.userErrors;
  };
  return (
    <>
      <ActionButton action={scan} success="Scan finished.">
        Scan now
      </ActionButton>
      <ActionButton action={cluster.paused ? resume : pause} isPrimary={cluster.paused}>
        {cluster.paused ? 'Resume replication' : 'Pause replication'}
      </ActionButton>
      {!cluster.paused && (
        <button type="button" class="primary" onClick={() => setReplicating(true)}>
          Replicate now
        </button>
      )}
      {isReplicating && <ReplicateSheet templates={[input]} onClose={() => setReplicating(false)} />}
    </>
  );
}
