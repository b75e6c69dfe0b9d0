import { Plus } from 'lucide-preact';
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { DataTable } from '../../components/data-table.tsx';
import { Fact } from '../../components/fact.tsx';
import { useTabs } from '../../components/hooks.ts';
import { Card, PageHeader } from '../../components/page.tsx';
import { QueryResult } from '../../components/query-result.tsx';
import { Age, createAgeColumn } from '../../components/time.tsx';
import { graphql, type ResultOf } from '../../live/graphql.ts';
import { usePageQuery } from '../../live/page-query.ts';
import { canActAs, isHubAdmin, session, useSessionEnd } from '../../live/session.ts';
import { formatDuration } from '../../texts/format.ts';
import { Audit } from './audit.tsx';
import { roleLabels, Tokens } from './tokens.tsx';
import { Webhooks } from './webhooks.tsx';

const createLabels: Readonly<Record<string, string>> = {
  webhooks: 'New webhook',
  tokens: 'New token',
};

const viewLabels = { server: 'Server', webhooks: 'Webhooks', tokens: 'Tokens', audit: 'Audit log' };

/**
 * Shows details of the user and the server. Administrators with access to all clusters also see webhooks,
 * tokens and the audit log.
 */
export function SettingsPage() {
  const [isCreating, setCreating] = useState(false);
  // The form of a new webhook shows its secret.
  useSessionEnd(() => setCreating(false));
  const tabs = useTabs(viewLabels, 'server');
  const viewer = session.state.value.data?.viewer;
  const isAdmin = isHubAdmin.value;
  const view = isAdmin ? tabs.view : 'server';
  const createLabel = canActAs('ADMIN') && createLabels[view];
  return (
    <>
      <PageHeader
        title="Administration"
        description="Server status, notifications and access."
        tabs={isAdmin ? tabs : undefined}
        actions={
          createLabel && (
            <button type="button" class="primary" onClick={() => setCreating(true)}>
              <Plus />
              {createLabel}
            </button>
          )
        }
      />
      {view === 'webhooks' && <Webhooks isCreating={isCreating} setCreating={setCreating} />}
      {view === 'tokens' && <Tokens isCreating={isCreating} setCreating={setCreating} />}
      {view === 'audit' && <Audit />}
      {view === 'server' && viewer && <ServerInfo viewer={viewer} isAdmin={isAdmin} />}
    </>
  );
}

const serverDocument = graphql(`
  query Server($isAdmin: Boolean!) {
    servers {
      host
      pid
      startedAt
      clusters {
        name
      }
    }
    server {
      version
      mode
      database
      startedAt
      scanInterval
      replicationInterval
      nextScanAt
      nextRunAt
      settings @include(if: $isAdmin) {
        name
        value
      }
    }
  }
`);

interface ServerInfoProps {
  readonly viewer: NonNullable<NonNullable<typeof session.state.value.data>['viewer']>;
  readonly isAdmin: boolean;
}

const modeLabels = { ONLINE: 'Online', OFFLINE: 'Offline (read-only)' };

const databaseLabels = { SQLITE: 'SQLite', POSTGRESQL: 'PostgreSQL' };

function ServerInfo({ viewer, isAdmin }: ServerInfoProps) {
  const result = usePageQuery(serverDocument, { isAdmin }, { kinds: ['clusters', 'runs'] });
  return (
    <QueryResult result={result}>
      {({ server, servers }) => (
        <>
          <div class="grid">
            <Card title="This server">
              <dl class="facts">
                <Fact name="Version">{server.version}</Fact>
                <Fact name="Mode">{modeLabels[server.mode]}</Fact>
                <Fact name="Database">{databaseLabels[server.database]}</Fact>
                <Fact name="Started">
                  <Age at={server.startedAt} />
                </Fact>
                <Fact name="Scans">{renderSchedule(server.scanInterval, server.nextScanAt)}</Fact>
                <Fact name="Replication">{renderSchedule(server.replicationInterval, server.nextRunAt)}</Fact>
              </dl>
            </Card>
            <Card title="Your access">
              <dl class="facts">
                <Fact name="Name">{viewer.isAnonymous ? 'Anonymous' : viewer.name}</Fact>
                <Fact name="Role">{roleLabels[viewer.role]}</Fact>
                <Fact name="Clusters">{viewer.clusterIds?.join(', ') ?? 'All'}</Fact>
              </dl>
            </Card>
          </div>
          {servers.length > 1 && <ServerList servers={servers} />}
          {server.settings && (
            <details class="card">
              <summary>Environment variables</summary>
              <p>
                <small>These are the values in effect, including defaults. Secret values are hidden.</small>
              </p>
              <DataTable
                label="Environment variables"
                hasFilter
                rows={server.settings}
                getKey={({ name }) => name}
                columns={[
                  {
                    name: 'Setting',
                    value: ({ name }) => name,
                    render: ({ name }) => <code>{name}</code>,
                  },
                  {
                    name: 'Value',
                    value: ({ value }) => value,
                    render: ({ value }) => <span class="breakable">{value}</span>,
                  },
                ]}
              />
            </details>
          )}
        </>
      )}
    </QueryResult>
  );
}

function ServerList({ servers }: Pick<ResultOf<typeof serverDocument>, 'servers'>) {
  return (
    <Card title="Servers using this database">
      <DataTable
        label="Servers using this database"
        rows={servers}
        getKey={({ host, pid, startedAt }) => `${host} ${pid} ${startedAt}`}
        columns={[
          { name: 'Host', value: ({ host }) => host },
          { name: 'Clusters', value: ({ clusters }) => clusters.map(({ name }) => name).join(', ') },
          createAgeColumn('Started', 'startedAt'),
          { name: 'Process ID', isNumeric: true, value: ({ pid }) => pid },
        ]}
      />
    </Card>
  );
}

/** Renders how often a periodic job runs and when it runs next. `interval` is in seconds. */
function renderSchedule(interval: number | null, next: string | null): ComponentChildren {
  return (
    <>
      {interval === null ? 'On demand only' : `Every ${formatDuration(interval * 1000)}`}
      {next !== null && (
        <>
          , next <Age at={next} />
        </>
      )}
    </>
  );
}
