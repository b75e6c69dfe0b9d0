import { SearchX } from 'lucide-preact';
import type { ComponentChildren } from 'preact';
import type { QueryState } from '../live/queries.ts';
import { isTeacher } from '../live/session.ts';
import { usePageTitle } from './hooks.ts';

interface QueryResultProps<Data> {
  readonly result: QueryState<Data> & { refetch(): Promise<void> };
  children(data: Data): ComponentChildren;
}

/**
 * Renders the data, error or loading state of a query. Existing data stays visible during a refetch, even if
 * the refetch fails. A lost connection is reported by the page layout.
 */
export function QueryResult<Data>({ result, children }: QueryResultProps<Data>) {
  const { data, error, isLoading, refetch } = result;
  const isReportedByLayout =
    error?.code === 'SIGNED_OUT' || (error?.code === 'SERVER_UNAVAILABLE' && data !== undefined);
  return (
    <>
      {error && !isReportedByLayout && (
        <p class="notice bad" role="alert">
          {error.code === 'SERVER_UNAVAILABLE'
            ? 'Cannot reach the server. The page will update when the connection is restored.'
            : error.message}{' '}
          <button type="button" onClick={() => void refetch()}>
            Retry
          </button>
        </p>
      )}
      {data !== undefined && children(data)}
      {data === undefined && isLoading && <p class="loading">Loading…</p>}
    </>
  );
}

/** Says that an address leads nowhere. `children` is the way back, by default a link to the user's first page. */
export function NotFound({ text, children }: { text: string; children?: ComponentChildren }) {
  usePageTitle(text);
  const home = isTeacher.value ? (
    <a href="/classes">Go to your classes</a>
  ) : (
    <a href="/">Go to the overview</a>
  );
  return (
    <div class="empty empty-state">
      <SearchX />
      <h1>{text}</h1>
      {children ?? home}
    </div>
  );
}
