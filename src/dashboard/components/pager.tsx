import { useState } from 'preact/hooks';
import { pagerTexts as texts } from '../texts/common.ts';

interface Page {
  readonly totalCount: number;
  readonly pageInfo: { readonly hasNextPage: boolean; readonly endCursor: string | null };
}

/** Where a reader of a long list is: the cursor of this page, and how to turn. */
export interface Pagination {
  readonly after: string | null;
  next(cursor: string | null): void;
  back(): void;
  readonly isFirst: boolean;
}

/** Keeps the way back: connections only lead on. `subject` names what is listed; another list begins at its start. */
export function usePagination(subject: string): Pagination {
  const [{ of, cursors }, setCursors] = useState<{ of: string; cursors: (string | null)[] }>({
    of: subject,
    cursors: [],
  });
  const way = of === subject ? cursors : [];
  return {
    after: way.at(-1) ?? null,
    isFirst: way.length === 0,
    next: (cursor) => setCursors({ of: subject, cursors: [...way, cursor] }),
    back: () => setCursors({ of: subject, cursors: way.slice(0, -1) }),
  };
}

/** Buttons that turn the pages of a list, and how long it is. */
export function Pager({ page, pagination }: { page: Page; pagination: Pagination }) {
  const { totalCount, pageInfo } = page;
  return (
    <nav class="pager" aria-label={texts.label}>
      {texts.total(totalCount)}
      {!pagination.isFirst && (
        <button type="button" onClick={pagination.back}>
          {texts.back}
        </button>
      )}
      {pageInfo.hasNextPage && (
        <button type="button" onClick={() => pagination.next(pageInfo.endCursor)}>
          {texts.next}
        </button>
      )}
    </nav>
  );
}
