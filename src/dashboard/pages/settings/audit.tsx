import { ScrollText } from 'lucide-preact';
import { useState } from 'preact/hooks';
import { nameState } from '../../../domain/state-names.ts';
import { Checkbox } from '../../actions/fields.tsx';
import { DataTable } from '../../components/data-table.tsx';
import { useListControls, useSearchParams } from '../../components/hooks.ts';
import { EmptyState } from '../../components/page.tsx';
import { Pager, usePagination } from '../../components/pager.tsx';
import { QueryResult } from '../../components/query-result.tsx';
import { FilterSelect } from '../../components/selectors.tsx';
import { Sheet } from '../../components/sheet.tsx';
import { Snippet } from '../../components/snippet.tsx';
import { StateTag } from '../../components/state-tag.tsx';
import { Age } from '../../components/time.tsx';
import { useQuery } from '../../live/queries.ts';
import { pluralize } from '../../texts/format.ts';
import { auditDocument, type AuditEvent } from './documents.ts';

const outcomes = ['DONE', 'FAILED', 'DENIED', 'STARTED'] as const;

/** Shows the audit log, with filters for actor and outcome. */
export function Audit() {
  const [query, change] = useSearchParams();
  const actor = query['actor']?.trim() || null;
  const outcome = outcomes.find((name) => name === query['outcome']) ?? null;
  const includeDryRuns = query['previews'] === 'yes';
  const pagination = usePagination(JSON.stringify([actor, outcome, includeDryRuns]));
  const [opened, setOpened] = useState<AuditEvent>();
  const kinds = ['runs', 'clusters'] as const;
  const result = useQuery(
    auditDocument,
    { after: pagination.after, actor, outcome, includeDryRuns },
    { kinds },
  );
  const hasControls = useListControls(result.data?.auditEvents.totalCount, (actor ?? outcome) !== null);
  return (
    <>
      <search class="filters">
        {hasControls && (
          <>
            <label>
              Actor
              <input
                type="search"
                value={query['actor'] ?? ''}
                onInput={({ currentTarget }) => change({ actor: currentTarget.value })}
              />
            </label>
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
                (actor ?? outcome) && (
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
        { name: 'Target', render: ({ target }) => target },
        {
          name: 'Actor',
          render: ({ actor, clientAddress }) => (
            <>
              {actor} <small class="minor">{clientAddress}</small>
            </>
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
