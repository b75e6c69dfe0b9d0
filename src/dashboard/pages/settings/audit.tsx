import { useSearchParams } from '../../components/hooks.ts';
import { Pager, usePagination } from '../../components/pager.tsx';
import { QueryResult } from '../../components/query-result.tsx';
import { FilterSelect } from '../../components/selectors.tsx';
import { Snippet } from '../../components/snippet.tsx';
import { Table } from '../../components/table.tsx';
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
  const pagination = usePagination(JSON.stringify([actor, outcome]));
  const kinds = ['runs', 'clusters'] as const;
  const result = useQuery(auditDocument, { after: pagination.after, actor, outcome }, { kinds });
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
      </search>
      <QueryResult result={result}>
        {({ auditEvents }) =>
          auditEvents.totalCount === 0 ? (
            <p class="empty">{texts.none}</p>
          ) : (
            <>
              <AuditTable events={auditEvents.nodes} />
              <Pager page={auditEvents} pagination={pagination} />
            </>
          )
        }
      </QueryResult>
    </>
  );
}

function AuditTable({ events }: { events: readonly AuditEvent[] }) {
  const names = texts.columns;
  return (
    <Table
      label={settingsTexts.views.audit}
      rows={events}
      getKey={({ id }) => id}
      columns={[
        [
          names.action,
          ({ action, runId }) => (runId === null ? action : <a href={`/runs/${runId}`}>{action}</a>),
        ],
        [names.actor, ({ actor, clientAddress }) => texts.from(actor, clientAddress)],
        [
          names.outcome,
          ({ outcome, code, count, input }) => (
            <span>
              <span class={`tag ${texts.outcomes[outcome][1]}`}>{texts.outcomes[outcome][0]}</span>{' '}
              {[code, input?.includes('"dryRun":true') && texts.dryRunOnly, count > 1 && texts.times(count)]
                .filter(Boolean)
                .join(', ')}
            </span>
          ),
        ],
        [names.when, ({ at }) => <Age at={at} />],
        [
          names.input,
          ({ input }) =>
            input !== null && (
              <details>
                <summary>{texts.show}</summary>
                <Snippet text={input} />
              </details>
            ),
        ],
      ]}
    />
  );
}
