import { Braces } from 'lucide-preact';
import { useEffect, useMemo, useState } from 'preact/hooks';
import { pageQuery } from '../live/page-query.ts';
import type { printStandaloneQuery } from '../live/standalone-query.ts';

/** Renders a link that opens the page's query in GraphiQL, as soon as the printer has been loaded. */
export function GraphiqlLink() {
  const [printer, setPrinter] = useState<{ printStandaloneQuery: typeof printStandaloneQuery }>();
  useEffect(() => {
    // Without a connection, GraphiQL could not be opened either.
    import('../live/standalone-query.ts').then(setPrinter, () => undefined);
  }, []);
  const offered = pageQuery.value;
  const query = useMemo(
    () => offered && printer?.printStandaloneQuery(offered.document, offered.variables),
    [offered, printer],
  );
  if (!printer) return null;
  return (
    <a
      href={query ? `/graphiql?${new URLSearchParams({ query })}` : '/graphiql'}
      title="Edit and run this page’s query"
    >
      <Braces />
      Open in GraphiQL
    </a>
  );
}
