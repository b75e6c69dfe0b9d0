import { ScrollText } from 'lucide-preact';
import { useState } from 'preact/hooks';
import { nameState } from '../../../domain/state-names.ts';
import { Checkbox } from '../../actions/fields.tsx';
import { DataTable } from '../../components/data-table.tsx';
import { useListControls, useSearchParams } from '../../components/hooks.ts';
import { EmptyState } from '../../components/page.tsx';
import { Pager, usePagination } from '../../components/pager.tsx';
import { QueryResult } from '../../components/query-result.tsx';
import { FilterSelect, TextFilter } from '../../components/selectors.tsx';
import { Sheet } from '../../components/sheet.tsx';
import { Snippet } from '../../components/snippet.tsx';
import { StateTag } from '../../components/state-tag.tsx';
import { Age } from '../../components/time.tsx';
import { usePageQuery } from '../../live/page-query.ts';
import { pluralize } from '../../texts/format.ts';
import { auditDocument, type AuditEvent } from './documents.ts';

const outcomes = ['DONE', 'FAILED', 'DENIED', 'STARTED'] as const;

/** Shows the audit log, with filters for actor, action and outcome. */
export function Audit() {
  const [query, change] = useSearchParams();
  const actor = query['actor']?.trim() || null;
  const action = query['action']?.trim() || null;
  const outcome = outcomes.find((name) => name === query['outcome']) ?? null;
  const includeDryRuns = query['previews'] === 'yes';
  const pagination = usePagination('Audit log', JSON.stringify([actor, action, outcome, includeDryRuns]));
  const [opened, setOpened] = useState<AuditEvent>();
  const kinds = ['runs', 'clusters'] as const;
  const result = usePageQuery(
    auditDocument,
    { after: pagination.after, actor, action, outcome, includeDryRuns },
    { kinds, isPolled: true },
  );
  const isFiltered = (actor ?? action ?? outcome) !== null;
  const hasControls = useListControls(result.data?.auditEvents.totalCount, isFiltered);
  return (
    <>
      <search class="filters">
        {hasControls && (
          <>
            <TextFilter label="Actor" value={query['actor']} change={(actor) => change({ actor })} />
            <TextFilter label="Action" value={query['action']} change={(action) => change({ action })} />
            <FilterSelect
              label="Outcome"
              value={outcome ?? ''}
              choices={outcomes.map((name) => [name, nameState(name)])}
              change={(name) => change({ outcome: name })}
            />
          </>
        )}
        <Checkbox
          label="Show previews"
          value={includeDryRuns}
          change={(isOn) => change({ previews: isOn ? 'yes' : undefined })}
        />
      </search>
      <QueryResult result={result}>
        {({ auditEvents }) =>
          auditEvents.totalCount === 0 ? (
            <EmptyState
              icon={ScrollText}
              title="No matching audit events"
              docs="operations/authentication.md"
              action={
                isFiltered && (
                  <a class="button" href="/settings?view=audit">
                    Clear filters
                  </a>
                )
              }
            />
          ) : (
            <>
              <AuditTable events={auditEvents.nodes} open={setOpened} />
              <Pager page={auditEvents} pagination={pagination} />
            </>
          )
        }
      </QueryResult>
      {opened?.input && (
        <Sheet title={opened.action} onClose={() => setOpened(undefined)}>
          <Snippet text={opened.input} />
        </Sheet>
      )}
    </>
  );
}

function AuditTable({ events, open }: { events: readonly AuditEvent[]; open: (event: AuditEvent) => void }) {
  return (
    <DataTable
      label="Audit log"
      rows={events}
      getKey={({ id }) => id}
      columns={[
        {
          name: 'Action',
          render: ({ action, runId }) => (runId === null ? action : <a href={`/runs/${runId}`}>{action}</a>),
        },
        { name: 'Target', render: ({ target }) => target && <span class="breakable">{target}</span> },
        {
          name: 'Actor',
          render: ({ actor, tokenId, clientAddress }) => (
            <span class="breakable">
              {actor} {tokenId !== null && <small>token&nbsp;{tokenId}</small>}{' '}
              <small class="minor">{clientAddress}</small>
            </span>
          ),
        },
        {
          name: 'Outcome',
          render: ({ outcome, code, count, dryRun }) => (
            <>
              <StateTag state={outcome} color={outcome === 'FAILED' ? 'warn' : undefined} />{' '}
              <small>
                {[code, dryRun && 'preview', count > 1 && pluralize(count, 'time')]
                  .filter(Boolean)
                  .join(', ')}
              </small>
            </>
          ),
        },
        { name: 'Time', render: ({ at }) => <Age at={at} /> },
        {
          name: 'Input',
          isActions: true,
          render: (event) =>
            event.input !== null && (
              <button type="button" onClick={() => open(event)}>
                Show
              </button>
            ),
        },
      ]}
    />
  );
}
