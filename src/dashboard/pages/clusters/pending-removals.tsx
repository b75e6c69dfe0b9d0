import { useState } from 'preact/hooks';
import { FormSheet } from '../../actions/sheets.tsx';
import { DataTable } from '../../components/data-table.tsx';
import { Card } from '../../components/page.tsx';
import { mutate } from '../../live/client.ts';
import { graphql, mutation, type ResultOf } from '../../live/graphql.ts';
import { useQuery } from '../../live/queries.ts';
import { canActAs } from '../../live/session.ts';

const removalsDocument = graphql(`
  query PendingRemovals($clusterId: String!) {
    pendingRemovals(clusterId: $clusterId) {
      vmid
      name
      node
      cause
      needsApproval
      reason
    }
  }
`);

const approveDocument = graphql(mutation('approveRemovals', '__typename'));

type Removals = ResultOf<typeof removalsDocument>['pendingRemovals'];

/** Lists a cluster's pending removals and lets an administrator approve them. */
export function PendingRemovals({ clusterId }: { clusterId: string }) {
  const { data, refetch } = useQuery(removalsDocument, { clusterId }, { kinds: ['clusters', 'runs'] });
  // The dialog keeps its own list, so that a live update cannot add removals to the approval.
  const [reviewed, setReviewed] = useState<Removals>();
  const removals = data?.pendingRemovals ?? [];
  if (removals.length === 0) return null;
  const waiting = removals.filter(({ needsApproval }) => needsApproval);
  const approve = async (vmids: number[]) => {
    const payload = await mutate(approveDocument, { clusterId, vmids, confirm: clusterId });
    await refetch();
    return payload;
  };
  return (
    <Card title="Pending removals">
      {canActAs('ADMIN') && waiting.length > 0 && (
        <div class="actions above">
          <button type="button" onClick={() => setReviewed(waiting)}>
            Approve removals
          </button>
        </div>
      )}
      <RemovalTable removals={removals} />
      {reviewed && (
        <FormSheet
          title="Approve removals"
          start="Approve deletion"
          success="Removals approved."
          warning="Later replication runs will permanently delete these templates."
          action={() => approve(reviewed.map(({ vmid }) => vmid))}
          onClose={() => setReviewed(undefined)}
        >
          <RemovalTable removals={reviewed} />
        </FormSheet>
      )}
    </Card>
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
