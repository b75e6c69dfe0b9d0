import { signal } from '@preact/signals';
import { useLocation } from 'preact-iso/router';
import { useEffect } from 'preact/hooks';
import { Fact } from '../components/fact.tsx';
import { Sheet } from '../components/sheet.tsx';
import { withBasePath } from '../live/urls.ts';
import { listPages, pages } from './pages.ts';
import { SearchDialog } from './search.tsx';

/** Matches the focusable link or checkbox of each list row. */
const rowSelector =
  'main :is(tbody th a, .card h3 a, .card li > a, .timeline span > a, tbody tr:not(:has(th a)) .select input)';

/** Moves focus to the next or previous row. */
function moveRowFocus(step: 1 | -1): void {
  const focused = document.activeElement ?? document.body;
  const side = step === 1 ? Node.DOCUMENT_POSITION_FOLLOWING : Node.DOCUMENT_POSITION_PRECEDING;
  const found = [...document.querySelectorAll<HTMLElement>(rowSelector)].filter(
    (row) => (focused.compareDocumentPosition(row) & side) > 0,
  );
  found.at(step === 1 ? 0 : -1)?.focus();
}

function toggleFocusedRow(): void {
  document.activeElement?.closest('tr, li')?.querySelector<HTMLElement>('[type=checkbox]')?.click();
}

/** Focuses the page's search field. Returns false if there is none. */
function focusSearch(): boolean {
  const search = document.querySelector<HTMLElement>('main [type=search]');
  search?.focus();
  return search !== null;
}

/** The global dialog that is currently open. */
export const overlay = signal<'search' | 'keys' | undefined>();

/** Local storage key of the option to disable single-key shortcuts, which speech input can trigger. */
const storageKey = 'template-hub-no-keys';
const shortcutsDisabled = signal(localStorage.getItem(storageKey) !== null);

/** Maximum time between pressing `g` and pressing the letter that selects a page. */
const sequenceTimeoutMs = 1500;

/** Installs the global keyboard shortcuts and renders the search and help dialogs. */
export function KeyboardShortcuts() {
  const { route } = useLocation();
  useEffect(() => listen(route), []);
  const shown = overlay.value;
  // A dialog's `close` event is queued, so a shortcut may have opened the other dialog by then.
  const close = () => {
    if (overlay.value === shown) overlay.value = undefined;
  };
  if (shown === 'search') return <SearchDialog onClose={close} />;
  return shown === 'keys' ? <ShortcutHelp onClose={close} /> : null;
}

type Navigate = (path: string) => void;

/** The handler for each key combination. */
const shortcuts: Readonly<Record<string, (route: Navigate) => unknown>> = {
  'Ctrl k': () => (overlay.value = 'search'),
  '/': () => focusSearch() || (overlay.value = 'search'),
  '?': () => (overlay.value = 'keys'),
  j: () => moveRowFocus(1),
  k: () => moveRowFocus(-1),
  x: toggleFocusedRow,
  ...Object.fromEntries(
    pages.map(({ letter, path }) => [`g ${letter}`, (route: Navigate) => route(withBasePath(path))]),
  ),
};

/** Adds the key listener and returns a function that removes it. */
function listen(route: Navigate): () => void {
  let prefixAt = 0;
  const onKeyDown = (event: KeyboardEvent) => {
    const { key, ctrlKey, metaKey, altKey, target } = event;
    const isControl = ctrlKey || metaKey;
    const hasPrefix = Date.now() - prefixAt < sequenceTimeoutMs;
    const handler = shortcuts[`${isControl ? 'Ctrl ' : hasPrefix ? 'g ' : ''}${key}`];
    const isText = !isControl && (shortcutsDisabled.value || isTyping(target));
    if (altKey || isText || document.querySelector('dialog[open]')) return;
    prefixAt = key === 'g' ? Date.now() : 0;
    if (!handler) return;
    event.preventDefault();
    handler(route);
  };
  addEventListener('keydown', onKeyDown);
  return () => removeEventListener('keydown', onKeyDown);
}

function isTyping(target: EventTarget | null): boolean {
  return target instanceof Element && target.matches('textarea, select, input:not([type=checkbox])');
}

const shortcutDescriptions = [
  [
    'Ctrl K',
    'Search for a page, template, replica, family, cluster, class, student VM, run, token or webhook',
  ],
  ['/', 'Search on this page'],
  ['j', 'Next row'],
  ['k', 'Previous row'],
  ['x', 'Select the row'],
  ['?', 'Show shortcuts'],
  ['Escape', 'Close the dialog'],
] as const;

function ShortcutHelp({ onClose }: { onClose: () => void }) {
  const keys = [
    ...shortcutDescriptions,
    ...listPages().map(({ letter, name }) => [`g ${letter}`, name] as const),
  ];
  const toggle = () => {
    shortcutsDisabled.value = !shortcutsDisabled.value;
    if (shortcutsDisabled.value) localStorage.setItem(storageKey, 'yes');
    else localStorage.removeItem(storageKey);
  };
  return (
    <Sheet title="Shortcuts" onClose={onClose}>
      <dl class="facts">
        {keys.map(([key, description]) => (
          <Fact key={key} name={key}>
            {description}
          </Fact>
        ))}
      </dl>
      <label class="check">
        <input type="checkbox" checked={!shortcutsDisabled.value} onChange={toggle} />
        Enable single-key shortcuts
      </label>
    </Sheet>
  );
}
