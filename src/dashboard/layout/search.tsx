import { Search } from 'lucide-preact';
import { useLocation } from 'preact-iso/router';
import { useEffect, useRef, useState } from 'preact/hooks';
import { QueryResult } from '../components/query-result.tsx';
import { Sheet } from '../components/sheet.tsx';
import { useLiveQuery } from '../live/queries.ts';
import { withBasePath } from '../live/urls.ts';
import { listPages } from './pages.ts';
import { findOnServer, loadIndex, selectResults } from './search-results.ts';

/** Renders the global search dialog, which finds items by partial name, VMID or database ID. */
export function SearchDialog({ onClose }: { onClose: () => void }) {
  const { route } = useLocation();
  const [input, setInput] = useState('');
  /** Whether Enter was pressed for this input, and the first result is still to be opened. */
  const [isSubmitted, setSubmitted] = useState(false);
  const text = input.trim();
  const index = useLiveQuery({ kinds: [], fetch: loadIndex });
  const found = useLiveQuery({ kinds: [], fetch: () => findOnServer(text) }, [text]);
  /** The previous search results, which stay visible while the next query loads. */
  const lastFound = useRef(found.state.value.data);
  lastFound.current = found.state.value.data ?? lastFound.current;
  const items = text ? [...(lastFound.current ?? []), ...(index.state.value.data ?? [])] : [];
  const results = selectResults([...listPages(), ...items], text);
  const isLoading = [index, found].some(({ state }) => state.value.isLoading && !state.value.data);
  const failed = [index, found].find(({ state }) => state.value.error);
  useEffect(() => {
    if (!isSubmitted || isLoading) return;
    setSubmitted(false);
    const [first] = results;
    if (!first) return;
    onClose();
    route(withBasePath(first.path));
  }, [isSubmitted, isLoading]);
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    setSubmitted(true);
  };
  const change = (value: string) => {
    setInput(value);
    setSubmitted(false);
  };
  return (
    <Sheet title="Search" layout="palette" onClose={onClose}>
      <form onSubmit={submit} onKeyDown={moveResultFocus}>
        <label>
          <Search />
          <input
            aria-label="Name, VMID or run ID"
            placeholder="Name, VMID or run ID"
            type="search"
            autocomplete="off"
            value={input}
            onInput={({ currentTarget }) => change(currentTarget.value)}
          />
        </label>
        <ul class="results">
          {results.slice(0, 20).map(({ path, name, detail }) => (
            <li key={`${path} ${name} ${detail}`}>
              <a href={path} onClick={onClose}>
                {name} <small>{detail}</small>
              </a>
            </li>
          ))}
        </ul>
        {failed && (
          <QueryResult result={{ ...failed.state.value, refetch: failed.refetch }}>{() => null}</QueryResult>
        )}
        {results.length === 0 && !failed && <p role="status">{isLoading ? 'Searching…' : 'No results.'}</p>}
      </form>
    </Sheet>
  );
}

const arrows: Readonly<Record<string, number>> = { ArrowDown: 1, ArrowUp: -1 };

/** Handles arrow keys by moving focus between the search field and the results. */
function moveResultFocus(event: KeyboardEvent): void {
  const step = arrows[event.key];
  if (!step || !(event.currentTarget instanceof Element)) return;
  event.preventDefault();
  const elements = [...event.currentTarget.querySelectorAll<HTMLElement>('input, a')];
  elements[elements.findIndex((element) => element === document.activeElement) + step]?.focus();
}
