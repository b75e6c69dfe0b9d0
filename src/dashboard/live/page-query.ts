/** The query behind the current page, which "Open in GraphiQL" opens. */
import type { DocumentNode } from '@0no-co/graphql.web';
import { signal } from '@preact/signals';
import type { TadaDocumentNode } from 'gql.tada';
import { useLayoutEffect } from 'preact/hooks';
import { useQuery, type RefreshOptions } from './queries.ts';

export const pageQuery = signal<{ readonly document: DocumentNode; readonly variables: object }>();

/** Makes a query the page's while the component is mounted, without running it. */
export function useOfferedQuery(document: DocumentNode, variables: object = {}): void {
  useLayoutEffect(() => {
    const offered = { document, variables };
    pageQuery.value = offered;
    return () => {
      if (pageQuery.peek() === offered) pageQuery.value = undefined;
    };
  }, [document, JSON.stringify(variables)]);
}

/** Like `useQuery`, for the one query that gives a page its main content. */
export function usePageQuery<Data, Variables extends object>(
  document: TadaDocumentNode<Data, Variables>,
  variables: Variables,
  refreshOptions: RefreshOptions<Data>,
): ReturnType<typeof useQuery<Data, Variables>> {
  useOfferedQuery(document, variables);
  return useQuery(document, variables, refreshOptions);
}
