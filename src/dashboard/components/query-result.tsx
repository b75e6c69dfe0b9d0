import type { ComponentChildren } from 'preact';
import type { QueryState } from '../live/queries.ts';
import { queryTexts as texts } from '../texts/common.ts';

interface QueryResultProps<Data> {
  readonly result: QueryState<Data> & { refetch(): Promise<void> };
  children(data: Data): ComponentChildren;
}

/**
 * What was answered, or why it was not; while it is asked again, and when that fails, what was known stays. That the
 * server is away, and how old everything is, the frame says for the whole page.
 */
export function QueryResult<Data>({ result, children }: QueryResultProps<Data>) {
  const { data, error, isLoading, refetch } = result;
  const isToldElsewhere =
    error?.code === 'SIGNED_OUT' || (error?.code === 'SERVER_AWAY' && data !== undefined);
  return (
    <>
      {error && !isToldElsewhere && (
        <p class="notice bad" role="alert">
          {error.code === 'SERVER_AWAY' ? texts.serverUnavailable : error.message}{' '}
          <button type="button" onClick={() => void refetch()}>
            {texts.again}
          </button>
        </p>
      )}
      {data !== undefined && children(data)}
      {data === undefined && isLoading && <p class="loading">{texts.loading}</p>}
    </>
  );
}

/** What a page says whose thing is not there. */
export function NotFound({ text, children }: { text: string; children?: ComponentChildren }) {
  return (
    <div class="empty">
      <h1>{text}</h1>
      {children}
    </div>
  );
}
