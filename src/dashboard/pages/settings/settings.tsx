import type { ComponentChildren } from 'preact';
import { Fact } from '../../components/fact.tsx';
import { formatDuration } from '../../components/format.ts';
import { usePageTitle, useSearchParams } from '../../components/hooks.ts';
import { QueryResult } from '../../components/query-result.tsx';
import { ViewSwitcher } from '../../components/selectors.tsx';
import { Table } from '../../components/table.tsx';
import { Age } from '../../components/time.tsx';
import { graphql } from '../../live/graphql.ts';
import { useQuery } from '../../live/queries.ts';
import { session } from '../../live/session.ts';
import { roleLabels, settingsTexts as texts } from '../../texts/settings.ts';
import { Audit } from './audit.tsx';
import { Tokens } from './tokens.tsx';
import { Webhooks } from './webhooks.tsx';

/**
 * Shows details of the user and the server. Administrators with access to all clusters also see webhooks,
 * tokens and the audit log.
 */
export function SettingsPage() {
  usePageTitle(texts.title);
  const [query, change] = useSearchParams();
  const viewer = session.state.value.data?.viewer;
  const isAdmin = viewer?.role === 'ADMIN' && viewer.clusterIds === null;
  const view = isAdmin ? (query['view'] ?? 'server') : 'server';
  return (
    <>
      <div class="heading">
        <h1>{texts.title}</h1>
        {isAdmin && (
          <ViewSwitcher
            label={texts.viewsLabel}
            views={texts.views}
            view={view}
            change={(name) => change({ view: name === 'server' ? undefined : name })}
          />
        )}
      </div>
      {view === 'webhooks' && <Webhooks />}
      {view === 'tokens' && <Tokens />}
      {view === 'audit' && <Audit />}
      {view === 'server' && viewer && <ServerInfo viewer={viewer} isAdmin={isAdmin} />}
    </>
  );
}

const serverDocument = graphql(`
  query Server($isAdmin: Boolean!) {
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
    readonly role: keyof typeof roleLabels;
    readonly clusterIds: readonly string[] | null;
  };
  readonly isAdmin: boolean;
}

function ServerInfo({ viewer, isAdmin }: ServerInfoProps) {
  const result = useQuery(serverDocument, { isAdmin }, { kinds: ['clusters', 'runs'] });
  return (
    <>
      <h2>{texts.you}</h2>
      <dl class="facts">
        <Fact name={texts.name}>{viewer.name}</Fact>
        <Fact name={texts.role}>{roleLabels[viewer.role]}</Fact>
        <Fact name={texts.clusters}>{viewer.clusterIds?.join(', ') ?? texts.allClusters}</Fact>
      </dl>
      <QueryResult result={result}>
        {({ server }) => (
          <>
            <h2>{texts.server}</h2>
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
            {server.settings && (
              <>
                <h2>{texts.effective}</h2>
                <p>{texts.effectiveHint}</p>
                <Table
                  label={texts.effective}
                  rows={server.settings}
                  getKey={({ name }) => name}
                  columns={[
                    [texts.setting, ({ name }) => <code>{name}</code>],
                    [texts.value, ({ value }) => value],
                  ]}
                />
              </>
            )}
          </>
        )}
      </QueryResult>
    </>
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
