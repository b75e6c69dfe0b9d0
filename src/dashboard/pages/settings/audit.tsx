import { ScrollText } from 'lucide-preact';
import { useState } from 'preact/hooks';
import { Checkbox } from '../../actions/fields.tsx';
import { DataTable } from '../../components/data-table.tsx';
import { useSearchParams } from '../../components/hooks.ts';
import { EmptyState } from '../../components/page.tsx';
import { Pager, usePagination } from '../../components/pager.tsx';
import { QueryResult } from '../../components/query-result.tsx';
import { FilterSelect } from '../../components/selectors.tsx';
import { Sheet } from '../../components/sheet.tsx';
import { Snippet } from '../../components/snippet.tsx';
import { Age } from '../../components/time.tsx';
import { useQuery } from '../../live/queries.ts';
import { auditTexts as texts, settingsTexts } from '../../texts/settings.ts';
import { auditDocument, type AuditEvent } from './documents.ts';

const outcomes = ['DONE', 'FAILED', 'DENIED', 'STARTED'] as const;

/** Shows the audit log, with filters for actor and outcome. */
export function Audit() {
  const [query, change] = useSearchParams();
  const actor = query['actor'] || null;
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
  return (
    <>
      <search class="filters">
        <label>
          {texts.actor}
          <input
            type="search"
            value={actor ?? ''}
            onChange={({ currentTarget }) => change({ actor: currentTarget.value.trim() })}
          />
        </label>
        <FilterSelect
          label={texts.outcome}
          value={outcome ?? ''}
          choices={outcomes.map((name) => [name, texts.outcomes[name][0]])}
          change={(name) => change({ outcome: name })}
        />
        <Checkbox
          label={texts.showPreviews}
          value={includeDryRuns}
          change={(isOn) => change({ previews: isOn ? 'yes' : undefined })}
        />
      </search>
      <QueryResult result={result}>
        {({ auditEvents }) =>
          auditEvents.totalCount === 0 ? (
            <EmptyState
              icon={ScrollText}
              title={texts.none}
              docs="operations/authentication.md"
              action={
                (actor ?? outcome) && (
                  <a class="button" href="/settings?view=audit">
                    {texts.clear}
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
  const names = texts.columns;
  return (
    <DataTable
      label={settingsTexts.views.audit}
      rows={events}
      getKey={({ id }) => id}
      columns={[
        {
          name: names.action,
          render: ({ action, runId }) => (runId === null ? action : <a href={`/runs/${runId}`}>{action}</a>),
        },
        { name: names.target, render: ({ target }) => target },
        {
          name: names.actor,
          render: ({ actor, clientAddress }) => (
            <>
              {actor} <small class="minor">{clientAddress}</small>
            </>
          ),
        },
        {
          name: names.outcome,
          render: ({ outcome, code, count, dryRun }) => (
            <>
              <span class={`tag ${texts.outcomes[outcome][1]}`}>{texts.outcomes[outcome][0]}</span>{' '}
              <small>
                {[code, dryRun && texts.dryRunOnly, count > 1 && texts.times(count)]
                  .filter(Boolean)
                  .join(', ')}
              </small>
            </>
          ),
        },
        { name: names.when, render: ({ at }) => <Age at={at} /> },
        {
          name: names.input,
          isActions: true,
          render: (event) =>
            event.input !== null && (
              <button type="button" onClick={() => open(event)}>
                {texts.show}
              </button>
            ),
        },
      ]}
    />
  );
}
