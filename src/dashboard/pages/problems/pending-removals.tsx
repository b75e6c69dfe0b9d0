import { useState } from 'preact/hooks';
import { ActionSheet, type ActionRequest } from '../../actions/sheets.tsx';
import { DataTable } from '../../components/data-table.tsx';
import { Card } from '../../components/page.tsx';
import { mutate } from '../../live/client.ts';
import { graphql, mutation, type ResultOf } from '../../live/graphql.ts';
import { refetchAll, useQuery } from '../../live/queries.ts';
import { canActAs } from '../../live/session.ts';

const removalFields = graphql(`
  fragment PendingRemovalRow on PendingRemoval {
    vmid
    name
    node
    cause
    needsApproval
    reason
  }
`);

const removalsDocument = graphql(
  `
    query PendingRemovals($clusterId: String!) {
      pendingRemovals(clusterId: $clusterId) {
        ...PendingRemovalRow
      }
    }
  `,
  [removalFields],
);

const approveDocument = graphql(
  mutation('approveRemovals', 'removals { ...PendingRemovalRow } caution digest'),
  [removalFields],
);

type Removals = ResultOf<typeof removalsDocument>['pendingRemovals'];

/** Lists a cluster's pending removals and lets an administrator approve them. */
export function PendingRemovals({ clusterId }: { clusterId: string }) {
  const { data } = useQuery(removalsDocument, { clusterId }, { kinds: ['clusters', 'runs'] });
  const [isReviewing, setReviewing] = useState(false);
  const removals = data?.pendingRemovals ?? [];
  if (removals.length === 0) return null;
  return (
    <Card title="Pending removals">
      {canActAs('ADMIN') && removals.some(({ needsApproval }) => needsApproval) && (
        <div class="actions above">
          <button type="button" onClick={() => setReviewing(true)}>
            Approve removals
          </button>
        </div>
      )}
      <RemovalTable removals={removals} />
      {isReviewing && <ApprovalSheet clusterId={clusterId} onClose={() => setReviewing(false)} />}
    </Card>
  );
}

interface ApprovalSheetProps {
  readonly clusterId: string;
  /** Defaults to all removals that need approval. */
  readonly vmids?: number[];
  onClose(): void;
}

type Approval = ResultOf<typeof approveDocument>['payload'];

/** Lists the removals that need approval, and approves exactly those. */
export function ApprovalSheet({ clusterId, vmids, onClose }: ApprovalSheetProps) {
  const approve = async ({ dryRun, expectedDigest }: ActionRequest, reviewed?: Approval) => {
    const payload = await mutate(approveDocument, {
      clusterId,
      vmids: reviewed?.removals.map(({ vmid }) => vmid) ?? vmids,
      confirm: clusterId,
      dryRun,
      expectedDigest,
    });
    if (!dryRun) refetchAll();
    return { ...payload, plan: payload };
  };
  const warning = 'Later replication runs will permanently delete these templates.';
  return (
    <ActionSheet<Approval>
      title="Approve removals"
      start="Approve deletion"
      success="Removals approved."
      warning={warning}
      word={({ caution }) => (caution === null ? {} : { warning: `${warning} ${caution}` })}
      submit={approve}
      hasWork={({ removals }) => removals.length > 0}
      describe={({ removals }) => <RemovalTable removals={removals} />}
      onClose={onClose}
    />
  );
}

function RemovalTable({ removals }: { removals: Removals }) {
  return (
    <DataTable
      label="Pending removals"
      rows={removals}
      getKey={({ vmid }) => vmid}
      columns={[
        { name: 'Template', value: ({ name, vmid }) => `${name} (${vmid})` },
        { name: 'Node', value: ({ node }) => node },
        {
          name: 'Kind',
          value: ({ cause }) => (cause === 'RETIRED_ORIGINAL' ? 'Original' : 'Copy'),
        },
        {
          name: 'Reason',
          value: ({ reason }) => reason ?? 'The template will be removed once the deletion checks pass.',
        },
      ]}
    />
  );
}
