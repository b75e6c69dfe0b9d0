import { useRoute } from 'preact-iso/router';
import { ClusterTags } from '../../components/cluster-tags.tsx';
import { DataTable } from '../../components/data-table.tsx';
import { Fact } from '../../components/fact.tsx';
import { usePageTitle, useSearchParams } from '../../components/hooks.ts';
import { Card, PageHeader } from '../../components/page.tsx';
import { ProgressBar } from '../../components/progress.tsx';
import { NotFound, QueryResult } from '../../components/query-result.tsx';
import { Age, Duration } from '../../components/time.tsx';
import { now } from '../../live/connection.ts';
import { useQuery } from '../../live/queries.ts';
import { canActAs } from '../../live/session.ts';
import { clusterStatusLabels, clustersTexts, clusterTexts as texts } from '../../texts/clusters.ts';
import { formatBytes, formatDuration, formatDateTime } from '../../texts/format.ts';
import { policyTexts } from '../../texts/policy.ts';
import { Links } from '../links/links.tsx';
import { PolicyEditor } from '../policy/policy-editor.tsx';
import { ClusterActions } from './cluster-actions.tsx';
import { clusterDocument, type ClusterView } from './documents.ts';
import { Findings } from './findings.tsx';
import { PendingRemovals } from './pending-removals.tsx';

/** Renders the cluster page, which has a status view and a replication policy view. */
export function ClusterPage() {
  const { clusterId = '' } = useRoute().params;
  const [query, change] = useSearchParams();
  const result = useQuery(clusterDocument, { clusterId }, { kinds: ['clusters'] });
  usePageTitle(result.data?.cluster?.name ?? clusterId);
  const view = query['view'] === 'policy' ? 'policy' : 'state';
  return (
    <QueryResult result={result}>
      {({ cluster, server }) =>
        cluster === null ? (
          <NotFound text={texts.missing} />
        ) : (
          <>
            <PageHeader
              title={cluster.name}
              breadcrumbs={[{ name: clustersTexts.title, href: '/clusters' }]}
              badges={<ClusterTags cluster={cluster} scanInterval={server.scanInterval} />}
              actions={
                canActAs('OPERATOR') &&
                cluster.configured && <ClusterActions cluster={cluster} onDone={result.refetch} />
              }
              tabs={{
                label: texts.viewsLabel,
                views: texts.views,
                view,
                change: (name) => change({ view: name === 'state' ? undefined : name }),
              }}
            />
            {view === 'state' && <ClusterState cluster={cluster} />}
            {view === 'policy' && cluster.replicationPolicy === null && (
              <p class="empty">{policyTexts.none}</p>
            )}
            {view === 'policy' && cluster.replicationPolicy && (
              <PolicyEditor cluster={cluster} policy={cluster.replicationPolicy} onSaved={result.refetch} />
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
      {!configured && <p class="notice warn">{texts.removed}</p>}
      {status !== 'ONLINE' && lastErrorMessage !== null && <p class="notice bad">{lastErrorMessage}</p>}
      {paused && (
        <p class="notice warn">
          {texts.pausedSince} <Age at={pausedAt} />
          {pausedBy !== null && texts.by(pausedBy)}. {texts.pausedHint}
        </p>
      )}
      <div class="grid">
        <Card title={texts.summary}>
          <Facts cluster={cluster} />
        </Card>
        {canActAs('OPERATOR') && configured && <Findings clusterId={clusterId} />}
      </div>
      <PendingRemovals clusterId={clusterId} />
      <Card title={texts.nodes.title}>
        <Nodes nodes={cluster.nodes} />
      </Card>
      <Card title={texts.storages.title}>
        <Storages storages={cluster.storages} />
      </Card>
      <Links clusterId={clusterId} />
      {leftoverGuests.length > 0 && <LeftoverGuests guests={leftoverGuests} />}
    </>
  );
}

function Facts({ cluster }: { cluster: ClusterView }) {
  const { host, port, pveName, version, quorate, status, statusSince, lastScanAt, templateCount } = cluster;
  const { certificateExpiresAt } = cluster;
  const quorum = quorate === null ? 'unknown' : quorate ? 'yes' : 'no';
  return (
    <dl class="facts">
      <Fact name={texts.state}>
        {statusSince === null ? (
          clusterStatusLabels[status]
        ) : (
          <>
            {texts.statusFor(clusterStatusLabels[status])} <Duration from={statusSince} to={null} />
          </>
        )}
      </Fact>
      <Fact name={clustersTexts.columns.scanned}>
        <Age at={lastScanAt} fallback={clustersTexts.never} />
      </Fact>
      <Fact name={texts.address}>
        <a href={`https://${host.includes(':') ? `[${host}]` : host}:${port}/`} rel="noreferrer">
          {host}:{port}
        </a>
      </Fact>
      {pveName !== null && <Fact name={texts.pveName}>{pveName}</Fact>}
      {version !== null && <Fact name={clustersTexts.columns.version}>{version}</Fact>}
      <Fact name={texts.quorum}>{texts.quorate[quorum]}</Fact>
      {certificateExpiresAt !== null && (
        <Fact name={texts.certificate}>
          <Certificate end={certificateExpiresAt} />
        </Fact>
      )}
      <Fact name={texts.templates}>
        <a href={`/templates?cluster=${encodeURIComponent(cluster.clusterId)}`}>{templateCount}</a>
      </Fact>
    </dl>
  );
}

/** Shows the remaining certificate lifetime. The 30-day warning threshold matches `hub doctor`. */
function Certificate({ end }: { end: string }) {
  const left = Date.parse(end) - now.value;
  return (
    <span
      class={left < 0 ? 'tag bad' : left < 30 * 86_400_000 ? 'tag warn' : ''}
      title={formatDateTime(Date.parse(end))}
    >
      {left < 0 ? texts.expired : texts.valid(formatDuration(left))}
    </span>
  );
}

/** Formats two sizes as `2 GiB of 8 GiB`. Returns null if either is unknown. */
function formatShare(part: number | string | null, total: number | string | null): string | null {
  return part === null || total === null ? null : texts.of(formatBytes(part), formatBytes(total));
}

function Nodes({ nodes }: Pick<ClusterView, 'nodes'>) {
  const names = texts.nodes;
  return (
    <DataTable
      label={names.title}
      rows={nodes}
      sort={{ column: names.name }}
      getKey={({ id }) => id}
      columns={[
        { name: names.name, value: ({ name }) => name },
        {
          name: names.state,
          value: ({ state }) => state,
          render: ({ state, lastErrorMessage }) => (
            <span>
              <span class={`tag ${{ ONLINE: 'good', OFFLINE: 'bad', UNKNOWN: '' }[state]}`}>
                {texts.nodeStates[state]}
              </span>{' '}
              {lastErrorMessage}
            </span>
          ),
        },
        { name: clustersTexts.columns.version, value: ({ version }) => version, isMinor: true },
        { name: names.guests, value: ({ guests }) => guests, isNumeric: true },
        { name: names.cpus, value: ({ cpus }) => cpus, isNumeric: true, isMinor: true },
        {
          name: names.memory,
          value: ({ memoryUsed }) => Number(memoryUsed),
          render: ({ memoryUsed, memoryTotal }) => formatShare(memoryUsed, memoryTotal),
          isNumeric: true,
          isMinor: true,
        },
        {
          name: names.seen,
          value: ({ lastSeenAt }) => lastSeenAt,
          render: ({ lastSeenAt }) => <Age at={lastSeenAt} />,
          isMinor: true,
        },
      ]}
    />
  );
}

/** Lists the storages of a cluster. Shared storages appear only once. */
function Storages({ storages }: Pick<ClusterView, 'storages'>) {
  const names = texts.storages;
  const groups = Map.groupBy(storages, ({ node, name, shared }) => (shared ? name : `${node} ${name}`));
  const rows = [...groups.values()].flatMap(([first, ...others]) =>
    first ? { ...first, node: [first, ...others].map(({ node }) => node).join(', ') } : [],
  );
  return (
    <DataTable
      label={names.title}
      rows={rows}
      sort={{ column: names.node }}
      getKey={({ node, name }) => `${node} ${name}`}
      hasFilter={rows.length > 10}
      empty={<p>{texts.noStorages}</p>}
      columns={[
        { name: names.name, value: ({ name }) => name },
        { name: names.node, value: ({ node }) => node },
        {
          name: names.type,
          value: ({ type, shared }) => (shared ? `${type}, ${texts.shared}` : type),
          isMinor: true,
        },
        {
          name: names.free,
          value: ({ availableBytes }) => Number(availableBytes),
          render: ({ availableBytes, totalBytes }) => formatShare(availableBytes, totalBytes),
          isNumeric: true,
        },
        {
          name: names.full,
          render: ({ node, name, availableBytes, totalBytes }) =>
            Number(totalBytes) > 0 && (
              <ProgressBar
                percent={100 - (Number(availableBytes) / Number(totalBytes)) * 100}
                label={`${names.full}: ${name}, ${node}`}
              />
            ),
          isMinor: true,
        },
        { name: names.state, value: ({ active }) => (active ? texts.active : texts.inactive) },
      ]}
    />
  );
}

function LeftoverGuests({ guests }: { guests: ClusterView['leftoverGuests'] }) {
  const names = texts.leftover;
  return (
    <Card title={names.title}>
      <p>{names.hint}</p>
      <DataTable
        label={names.title}
        rows={guests}
        getKey={({ vmid }) => vmid}
        columns={[
          { name: names.name, value: ({ name, vmid }) => `${name} (${vmid})` },
          { name: names.node, value: ({ node }) => node },
          { name: names.role, value: ({ role }) => texts.leftoverRoles[role], isMinor: true },
          { name: names.since, value: ({ since }) => since, render: ({ since }) => <Age at={since} /> },
          { name: names.reason, value: ({ reason }) => reason ?? texts.pendingRemoval },
        ]}
      />
    </Card>
  );
}
