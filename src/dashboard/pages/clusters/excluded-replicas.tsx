import { useState } from 'preact/hooks';
import { ExcludedNodes } from '../policy/policy-editor.tsx';
import { RemoveSheet } from '../templates/replica-sheets.tsx';
import type { ClusterView } from './documents.ts';

/** Offers to remove the replicas on the nodes that the saved policy excludes. */
export function ExcludedReplicas({ cluster: { clusterId, replicationPolicy } }: { cluster: ClusterView }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <ExcludedNodes nodes={replicationPolicy?.excludedNodes ?? []}>
        <button type="button" class="danger" onClick={() => setOpen(true)}>
          Remove excluded replicas
        </button>
      </ExcludedNodes>
      {isOpen && (
        <RemoveSheet clusterId={clusterId} selection={{ excluded: true }} onClose={() => setOpen(false)} />
      )}
    </>
  );
}
