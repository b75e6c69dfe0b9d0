import type { ConnectionPage } from '../live/client.ts';
import { formatNumber } from '../texts/format.ts';
import { useHistoryState } from './use-history-state.ts';

type Page = Pick<ConnectionPage<unknown>, 'pageInfo'> & { readonly totalCount: number };

/** The current cursor and navigation functions of a paginated list. */
export interface Pagination {
  readonly after: string | null;
  next(cursor: string | null): void;
  back(): void;
  readonly isFirst: boolean;
}

/**
 * Tracks the current page of a list. Remembers earlier cursors, because the API can only page forwards.
 * Returns to the first page when `listKey` changes. `name` must be unique within the page.
 */
export function usePagination(name: string, listKey = ''): Pagination {
  const [{ key, cursors }, setCursors] = useHistoryState<{ key: string; cursors: (string | null)[] }>(
    `${name} pages`,
    {
      key: listKey,
      cursors: [],
    },
  );
  const stack = key === listKey ? cursors : [];
  return {
    after: stack.at(-1) ?? null,
    isFirst: stack.length === 0,
    next: (cursor) => setCursors({ key: listKey, cursors: [...stack, cursor] }),
    back: () => setCursors({ key: listKey, cursors: stack.slice(0, -1) }),
  };
}

interface PagerProps {
  /** Names the list for screen readers. */
  readonly label?: string;
  /** Says what the total counts, such as "including replicas". */
  readonly note?: string;
  readonly page: Page;
  readonly pagination: Pagination;
}

/** Renders the total count and the Previous and Next buttons. */
export function Pager({ label, note, page, pagination }: PagerProps) {
  const { totalCount, pageInfo } = page;
  return (
    <nav class="pager" aria-label={label ? `Pagination of ${label}` : 'Pagination'}>
      {formatNumber(totalCount)} total{note && `, ${note}`}
      {!pagination.isFirst && (
        <button type="button" onClick={pagination.back}>
          Previous
        </button>
      )}
      {pageInfo.hasNextPage && (
        <button type="button" onClick={() => pagination.next(pageInfo.endCursor)}>
          Next
        </button>
      )}
    </nav>
  );
}
