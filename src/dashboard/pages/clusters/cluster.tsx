import { useRoute } from 'preact-iso/router';
import { ClusterTags, nameClusterStatus } from '../../components/cluster-tags.tsx';
import { DataTable } from '../../components/data-table.tsx';
import { Fact } from '../../components/fact.tsx';
import { usePageTitle, useTabs } from '../../components/hooks.ts';
import { Card, PageHeader } from '../../components/page.tsx';
import { ProgressBar } from '../../components/progress.tsx';
import { NotFound, QueryResult } from '../../components/query-result.tsx';
import { Details } from '../../components/snippet.tsx';
import { StateTag } from '../../components/state-tag.tsx';
import { Age, createAgeColumn, Duration } from '../../components/time.tsx';
import { now } from '../../live/connection.ts';
import { usePageQuery } from '../../live/page-query.ts';
import { useQuery } from '../../live/queries.ts';
import { canActAs } from '../../live/session.ts';
import { formatBytes, formatDateTime, formatDuration } from '../../texts/format.ts';
import { Links } from '../links/links.tsx';
import { PolicyEditor } from '../policy/policy-editor.tsx';
import { PendingRemovals } from '../problems/pending-removals.tsx';
import { ClusterActions } from './cluster-actions.tsx';
import { clusterDocument, replicaSpaceDocument, type ClusterView } from './documents.ts';
import { ExcludedReplicas } from './excluded-replicas.tsx';
import { Findings } from './findings.tsx';

const viewLabels = { state: 'State', policy: 'Replication policy' };

/** Renders the cluster page, which has a status view and a replication policy view. */
export function ClusterPage() {
  const { clusterId = '' } = useRoute().params;
  const tabs = useTabs(viewLabels, 'state');
  const result = usePageQuery(clusterDocument, { clusterId }, { kinds: ['clusters', 'templates'] });
  usePageTitle(result.data?.cluster?.name ?? clusterId);
  const { view } = tabs;
  return (
    <QueryResult result={result}>
      {({ cluster }) =>
        cluster === null ? (
          <NotFound text="Cluster not found" />
        ) : (
          <>
            <PageHeader
              title={cluster.name}
              breadcrumbs={[{ name: 'Clusters', href: '/clusters' }]}
              badges={<ClusterTags cluster={cluster} />}
              actions={
                canActAs('OPERATOR') &&
                cluster.configured && <ClusterActions cluster={cluster} onDone={result.refetch} />
              }
              tabs={tabs}
            />
            {view === 'state' && <ClusterState cluster={cluster} />}
            {view === 'policy' && cluster.replicationPolicy === null && (
              <p class="empty">
                The policy is unavailable because the server is in offline mode or the cluster is no longer in
                the clusters file.
              </p>
            )}
            {view === 'policy' && cluster.replicationPolicy && (
              <PolicyEditor cluster={cluster} policy={cluster.replicationPolicy} onSaved={result.refetch}>
                <ExcludedReplicas cluster={cluster} />
              </PolicyEditor>
            )}
          </>
        )
      }
    </QueryResult>
  );
}

function ClusterState({ cluster }: { cluster: ClusterView }) {
  const { clusterId, configured, paused, pausedAt, pausedBy, lastErrorMessage, status, leftoverGuests } =
    cluster;
  return (
    <>
      {!configured && (
        <p class="notice warn">
          This cluster is no longer in the clusters file. Showing its last known state.
        </p>
      )}
      {status !== 'ONLINE' && lastErrorMessage !== null && (
        <div class="notice bad">
          {nameClusterStatus(cluster)}. The <a href="/">overview</a> says what to do.
          <Details message={lastErrorMessage} />
        </div>
      )}
      {paused && (
        <p class="notice warn">
          Replication was paused <Age at={pausedAt} />
          {pausedBy !== null && ` by ${pausedBy}`}. Copies in progress will finish, but no new copies will
          start.
        </p>
      )}
      <div class="grid">
        <Card title="Summary">
          <Facts cluster={cluster} />
        </Card>
        {canActAs('OPERATOR') && configured && <Findings clusterId={clusterId} />}
      </div>
      <PendingRemovals clusterId={clusterId} />
      <Card title="Nodes">
        <Nodes nodes={cluster.nodes} />
      </Card>
      <Card title="Storages">
        <Storages storages={cluster.storages} />
      </Card>
      <Links clusterId={clusterId} />
      {leftoverGuests.length > 0 && <LeftoverGuests guests={leftoverGuests} />}
    </>
  );
}

function Facts({ cluster }: { cluster: ClusterView }) {
  const { host, port, pveName, version, quorate, statusSince, lastScanAt, templateCount } = cluster;
  const { certificateExpiresAt } = cluster;
  const quorum = quorate === null ? 'Unknown' : quorate ? 'Yes' : 'No';
  return (
    <dl class="facts">
      <Fact name="State">
        {/* The number of online nodes may have changed since the cluster became DEGRADED. */}
        {statusSince === null || cluster.status === 'DEGRADED' ? (
          nameClusterStatus(cluster)
        ) : (
          <>
            {nameClusterStatus(cluster)} for <Duration from={statusSince} to={null} />
          </>
        )}
      </Fact>
      <Fact name="Last scan">
        <Age at={lastScanAt} fallback="Never" />
      </Fact>
      <Fact name="Address">
        <a href={`https://${host.includes(':') ? `[${host}]` : host}:${port}/`} rel="noreferrer">
          {host}:{port}
        </a>
      </Fact>
      {pveName !== null && <Fact name="Name in Proxmox">{pveName}</Fact>}
      {version !== null && <Fact name="Proxmox VE">{version}</Fact>}
      <Fact name="Quorum">{quorum}</Fact>
      {certificateExpiresAt !== null && (
        <Fact name="Certificate">
          <Certificate end={certificateExpiresAt} />
        </Fact>
      )}
      <Fact name="Templates">
        <a href={`/?cluster=${encodeURIComponent(cluster.clusterId)}`}>{templateCount}</a>, including replicas
      </Fact>
      <ReplicaSpace clusterId={cluster.clusterId} />
    </dl>
  );
}

/** Shows what the replicas cost. The sizes have their own query, because they change with the templates. */
function ReplicaSpace({ clusterId }: { clusterId: string }) {
  const { data } = useQuery(replicaSpaceDocument, { clusterId }, { kinds: ['templates'] });
  if (!data) return null;
  return (
    <>
      <Fact name="Replicas">{formatBytes(data.stats.replicaBytes)} provisioned</Fact>
      <Fact name="Previous images">{formatBytes(data.stats.previousImageBytes)} provisioned</Fact>
    </>
  );
}

/** Shows the remaining certificate lifetime. The 30-day warning threshold matches `template-hub doctor`. */
function Certificate({ end }: { end: string }) {
  const left = Date.parse(end) - now.value;
  return (
    <span
      class={left < 0 ? 'tag bad' : left < 30 * 86_400_000 ? 'tag warn' : ''}
      title={formatDateTime(Date.parse(end))}
    >
      {left < 0 ? 'Expired' : `Valid for ${formatDuration(left)}`}
    </span>
  );
}

/** Formats two sizes as `2 GiB of 8 GiB`. Returns null if either is unknown. */
function formatShare(part: number | string | null, total: number | string | null): string | null {
  return part === null || total === null ? null : `${formatBytes(part)} of ${formatBytes(total)}`;
}

function Nodes({ nodes }: Pick<ClusterView, 'nodes'>) {
  return (
    <DataTable
      label="Nodes"
      rows={nodes}
      sort={{ column: 'Node' }}
      getKey={({ id }) => id}
      columns={[
        { name: 'Node', value: ({ name }) => name },
        {
          name: 'State',
          value: ({ state }) => state,
          render: ({ state, lastErrorMessage }) => (
            <span>
              <StateTag state={state} /> {lastErrorMessage}
            </span>
          ),
        },
        { name: 'Proxmox VE', value: ({ version }) => version, isMinor: true },
        { name: 'Guests', value: ({ guests }) => guests, isNumeric: true },
        { name: 'CPUs', value: ({ cpus }) => cpus, isNumeric: true, isMinor: true },
        {
          name: 'Memory used',
          value: ({ memoryUsed }) => Number(memoryUsed),
          render: ({ memoryUsed, memoryTotal }) => formatShare(memoryUsed, memoryTotal),
          isNumeric: true,
          isMinor: true,
        },
        { ...createAgeColumn('Last seen', 'lastSeenAt'), isMinor: true },
      ]}
    />
  );
}

/** Lists the storages of a cluster. Shared storages appear only once. */
function Storages({ storages }: Pick<ClusterView, 'storages'>) {
  const groups = Map.groupBy(storages, ({ node, name, shared }) => (shared ? name : `${node} ${name}`));
  const rows = [...groups.values()].flatMap(([first, ...others]) =>
    first ? { ...first, node: [first, ...others].map(({ node }) => node).join(', ') } : [],
  );
  return (
    <DataTable
      label="Storages"
      rows={rows}
      sort={{ column: 'Node' }}
      getKey={({ node, name }) => `${node} ${name}`}
      hasFilter
      empty={<p>No storages found yet. They appear after the next scan.</p>}
      columns={[
        { name: 'Storage', value: ({ name }) => name },
        { name: 'Node', value: ({ node }) => node },
        {
          name: 'Type',
          value: ({ type, shared }) => (shared ? `${type}, shared` : type),
          isMinor: true,
        },
        {
          name: 'Free',
          value: ({ availableBytes }) => Number(availableBytes),
          render: ({ availableBytes, totalBytes }) => formatShare(availableBytes, totalBytes),
          isNumeric: true,
        },
        {
          name: 'Used',
          render: ({ node, name, availableBytes, totalBytes }) =>
            Number(totalBytes) > 0 && (
              <ProgressBar
                isQuiet
                percent={100 - (Number(availableBytes) / Number(totalBytes)) * 100}
                label={`Used: ${name}, ${node}`}
              />
            ),
          isMinor: true,
        },
        { name: 'State', value: ({ active }) => (active ? 'Active' : 'Inactive') },
      ]}
    />
  );
}

const leftoverRoleLabels = {
  BASE: 'Class base template',
  REPLICA: 'Replica',
  STUDENT: 'Student VM',
  TRANSFER: 'Cross-cluster copy',
  TEACHER: 'Teacher VM',
};

function LeftoverGuests({ guests }: { guests: ClusterView['leftoverGuests'] }) {
  return (
    <Card title="Leftover guests">
      <p>
        Template Hub created these guests but no longer uses them. Guests marked “Pending removal” are deleted
        automatically once nothing prevents their deletion.
      </p>
      <DataTable
        label="Leftover guests"
        rows={guests}
        getKey={({ vmid }) => vmid}
        columns={[
          { name: 'Guest', value: ({ name, vmid }) => `${name} (${vmid})` },
          { name: 'Node', value: ({ node }) => node },
          { name: 'Role', value: ({ role }) => leftoverRoleLabels[role], isMinor: true },
          createAgeColumn('Since', 'since'),
          { name: 'Reason', value: ({ reason }) => reason ?? 'Pending removal' },
        ]}
      />
    </Card>
  );
}
