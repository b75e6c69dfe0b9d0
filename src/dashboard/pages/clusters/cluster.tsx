import { useRoute } from 'preact-iso/router';
import { ClusterTags } from '../../components/cluster-tags.tsx';
import { Fact } from '../../components/fact.tsx';
import { formatBytes, formatDuration, formatDateTime } from '../../components/format.ts';
import { usePageTitle, useSearchParams } from '../../components/hooks.ts';
import { NotFound, QueryResult } from '../../components/query-result.tsx';
import { ViewSwitcher } from '../../components/selectors.tsx';
import { Table } from '../../components/table.tsx';
import { Age, Duration } from '../../components/time.tsx';
import { now } from '../../live/connection.ts';
import { useQuery } from '../../live/queries.ts';
import { canActAs } from '../../live/session.ts';
import { clusterStatusLabels, clustersTexts, clusterTexts as texts } from '../../texts/clusters.ts';
import { policyTexts } from '../../texts/policy.ts';
import { ClusterActions } from './cluster-actions.tsx';
import { clusterDocument, type ClusterView } from './documents.ts';
import { Findings } from './findings.tsx';
import { Links } from './links.tsx';
import { PendingRemovals } from './pending-removals.tsx';
import { PolicyEditor } from './policy-editor.tsx';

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
            <div class="heading">
              <div class="tags">
                <h1>{cluster.name}</h1>
                <ClusterTags cluster={cluster} scanInterval={server.scanInterval} />
              </div>
              <ViewSwitcher
                label={texts.viewsLabel}
                views={texts.views}
                view={view}
                change={(name) => change({ view: name === 'state' ? undefined : name })}
              />
            </div>
            {canActAs('OPERATOR') && cluster.configured && (
              <ClusterActions cluster={cluster} onDone={result.refetch} />
            )}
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
      <Facts cluster={cluster} />
      <PendingRemovals clusterId={clusterId} />
      <h2>{texts.nodes.title}</h2>
      <Nodes nodes={cluster.nodes} />
      <h2>{texts.storages.title}</h2>
      {cluster.storages.length === 0 ? (
        <p class="empty">{texts.noStorages}</p>
      ) : (
        <Storages storages={cluster.storages} />
      )}
      <Links clusterId={clusterId} />
      {leftoverGuests.length > 0 && <LeftoverGuests guests={leftoverGuests} />}
      {canActAs('OPERATOR') && configured && <Findings clusterId={clusterId} />}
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
    <Table
      label={names.title}
      rows={nodes}
      getKey={({ id }) => id}
      columns={[
        [names.name, ({ name }) => name],
        [
          names.state,
          ({ state, lastErrorMessage }) => (
            <span>
              <span class={`tag ${{ ONLINE: 'good', OFFLINE: 'bad', UNKNOWN: '' }[state]}`}>
                {texts.nodeStates[state]}
              </span>{' '}
              {lastErrorMessage}
            </span>
          ),
        ],
        [clustersTexts.columns.version, ({ version }) => version],
        [names.guests, ({ guests }) => guests],
        [names.cpus, ({ cpus }) => cpus],
        [names.memory, ({ memoryUsed, memoryTotal }) => formatShare(memoryUsed, memoryTotal)],
        [names.seen, ({ lastSeenAt }) => <Age at={lastSeenAt} />],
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
    <Table
      label={names.title}
      rows={rows}
      getKey={({ node, name }) => `${node} ${name}`}
      columns={[
        [names.name, ({ name }) => name],
        [names.node, ({ node }) => node],
        [names.type, ({ type, shared }) => (shared ? `${type}, ${texts.shared}` : type)],
        [names.free, ({ availableBytes, totalBytes }) => formatShare(availableBytes, totalBytes)],
        [
          names.full,
          ({ node, name, availableBytes, totalBytes }) =>
            Number(totalBytes) > 0 && (
              <progress
                max={Number(totalBytes)}
                value={Number(totalBytes) - Number(availableBytes)}
                aria-label={`${names.full}: ${name}, ${node}`}
              />
            ),
        ],
        [names.state, ({ active }) => (active ? texts.active : texts.inactive)],
      ]}
    />
  );
}

function LeftoverGuests({ guests }: { guests: ClusterView['leftoverGuests'] }) {
  const names = texts.leftover;
  return (
    <>
      <h2>{names.title}</h2>
      <p>{names.hint}</p>
      <Table
        label={names.title}
        rows={guests}
        getKey={({ vmid }) => vmid}
        columns={[
          [names.name, ({ name, vmid }) => `${name} (${vmid})`],
          [names.node, ({ node }) => node],
          [names.role, ({ role }) => texts.leftoverRoles[role]],
          [names.since, ({ since }) => <Age at={since} />],
          [names.reason, ({ reason }) => reason ?? texts.pendingRemoval],
        ]}
      />
    </>
  );
}
