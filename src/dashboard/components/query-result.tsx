import { SearchX } from 'lucide-preact';
import type { ComponentChildren } from 'preact';
import type { QueryState } from '../live/queries.ts';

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

export function NotFound({ text, children }: { text: string; children?: ComponentChildren }) {
  return (
    <div class="empty empty-state">
      <SearchX />
      <h1>{text}</h1>
      {children}
    </div>
  );
}
