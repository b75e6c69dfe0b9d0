import { Plus } from 'lucide-preact';
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { isOption } from '../../actions/input-parsers.ts';
import { DataTable } from '../../components/data-table.tsx';
import { Fact } from '../../components/fact.tsx';
import { useSearchParams } from '../../components/hooks.ts';
import { Card, PageHeader } from '../../components/page.tsx';
import { QueryResult } from '../../components/query-result.tsx';
import { Age } from '../../components/time.tsx';
import { graphql, type ResultOf } from '../../live/graphql.ts';
import { useQuery } from '../../live/queries.ts';
import { canActAs, session } from '../../live/session.ts';
import { formatDuration } from '../../texts/format.ts';
import { roleLabels, settingsTexts as texts, tokensTexts, webhooksTexts } from '../../texts/settings.ts';
import { Audit } from './audit.tsx';
import { Tokens } from './tokens.tsx';
import { Webhooks } from './webhooks.tsx';

const createLabels: Readonly<Record<string, string>> = {
  webhooks: webhooksTexts.create,
  tokens: tokensTexts.create,
};

/**
 * Shows details of the user and the server. Administrators with access to all clusters also see webhooks,
 * tokens and the audit log.
 */
export function SettingsPage() {
  const [isCreating, setCreating] = useState(false);
  const [query, change] = useSearchParams();
  const viewer = session.state.value.data?.viewer;
  const isAdmin = viewer?.role === 'ADMIN' && viewer.clusterIds === null;
  const requested = query['view'];
  const view = isAdmin && isOption(texts.views, requested) ? requested : 'server';
  const tabs = {
    label: texts.viewsLabel,
    views: texts.views,
    view,
    change: (name: string) => change({ view: name === 'server' ? undefined : name }),
  };
  const createLabel = canActAs('ADMIN') && createLabels[view];
  return (
    <>
      <PageHeader
        title={texts.title}
        description={texts.description}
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
  readonly viewer: {
    readonly name: string;
    readonly isAnonymous: boolean;
    readonly role: keyof typeof roleLabels;
    readonly clusterIds: readonly string[] | null;
  };
  readonly isAdmin: boolean;
}

function ServerInfo({ viewer, isAdmin }: ServerInfoProps) {
  const result = useQuery(serverDocument, { isAdmin }, { kinds: ['clusters', 'runs'] });
  return (
    <QueryResult result={result}>
      {({ server, servers }) => (
        <>
          <div class="grid">
            <Card title={texts.server}>
              <dl class="facts">
                <Fact name={texts.version}>{server.version}</Fact>
                <Fact name={texts.mode}>{texts.modes[server.mode]}</Fact>
                <Fact name={texts.database}>{texts.databases[server.database]}</Fact>
                <Fact name={texts.started}>
                  <Age at={server.startedAt} />
                </Fact>
                <Fact name={texts.scans}>{renderSchedule(server.scanInterval, server.nextScanAt)}</Fact>
                <Fact name={texts.replications}>
                  {renderSchedule(server.replicationInterval, server.nextRunAt)}
                </Fact>
              </dl>
            </Card>
            <Card title={texts.you}>
              <dl class="facts">
                <Fact name={texts.name}>{viewer.isAnonymous ? texts.anonymous : viewer.name}</Fact>
                <Fact name={texts.role}>{roleLabels[viewer.role]}</Fact>
                <Fact name={texts.clusters}>{viewer.clusterIds?.join(', ') ?? texts.allClusters}</Fact>
              </dl>
            </Card>
          </div>
          {servers.length > 0 && <ServerList servers={servers} />}
          {server.settings && (
            <Card title={texts.effective} actions={<small>{texts.effectiveHint}</small>}>
              <DataTable
                label={texts.effective}
                hasFilter
                rows={server.settings}
                getKey={({ name }) => name}
                columns={[
                  {
                    name: texts.setting,
                    value: ({ name }) => name,
                    render: ({ name }) => <code>{name}</code>,
                  },
                  {
                    name: texts.value,
                    value: ({ value }) => value,
                    render: ({ value }) => <span class="breakable">{value}</span>,
                  },
                ]}
              />
            </Card>
          )}
        </>
      )}
    </QueryResult>
  );
}

function ServerList({ servers }: Pick<ResultOf<typeof serverDocument>, 'servers'>) {
  return (
    <Card title={texts.servers}>
      <DataTable
        label={texts.servers}
        rows={servers}
        getKey={({ host, pid, startedAt }) => `${host} ${pid} ${startedAt}`}
        columns={[
          { name: texts.host, value: ({ host }) => host },
          { name: texts.clusters, value: ({ clusters }) => clusters.map(({ name }) => name).join(', ') },
          {
            name: texts.started,
            value: ({ startedAt }) => startedAt,
            render: ({ startedAt }) => <Age at={startedAt} />,
          },
          { name: texts.pid, isNumeric: true, value: ({ pid }) => pid },
        ]}
      />
    </Card>
  );
}

/** Renders how often a periodic job runs and when it runs next. `interval` is in seconds. */
function renderSchedule(interval: number | null, next: string | null): ComponentChildren {
  return (
    <>
      {interval === null ? texts.onRequest : texts.every(formatDuration(interval * 1000))}
      {next !== null && (
        <>
          , {texts.next} <Age at={next} />
        </>
      )}
    </>
  );
}
