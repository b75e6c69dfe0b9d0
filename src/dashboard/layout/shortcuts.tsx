import { signal } from '@preact/signals';
import { useLocation } from 'preact-iso/router';
import { useEffect } from 'preact/hooks';
import { Fact } from '../components/fact.tsx';
import { Sheet } from '../components/sheet.tsx';
import { shortcutTexts as texts } from '../texts/layout.ts';
import { pages } from './pages.ts';
import { SearchDialog } from './search.tsx';

/** What rows of lists are known by: the first link of each, or its box. */
const rowSelector = 'main :is(tbody th a, .card h3 a, .card li > a, .timeline span > a, .students input)';

/** Leads to the next row of the lists of a page, or to the one before. */
function moveRowFocus(step: 1 | -1): void {
  const here = document.activeElement ?? document.body;
  const side = step === 1 ? Node.DOCUMENT_POSITION_FOLLOWING : Node.DOCUMENT_POSITION_PRECEDING;
  const found = [...document.querySelectorAll<HTMLElement>(rowSelector)].filter(
    (row) => (here.compareDocumentPosition(row) & side) > 0,
  );
  found.at(step === 1 ? 0 : -1)?.focus();
}

/** Selects the row that one is in, or takes it back. */
function toggleFocusedRow(): void {
  document.activeElement?.closest('tr, li')?.querySelector<HTMLElement>('[type=checkbox]')?.click();
}

/** Leads to the page's search, where it has one. */
function focusSearch(): boolean {
  const search = document.querySelector<HTMLElement>('main [type=search]');
  search?.focus();
  return search !== null;
}

/** What lies over the page because a key or a button asked for it. */
export const overlay = signal<'finder' | 'keys' | undefined>();

/** Where this browser keeps that letters are only letters: who speaks to the page would press them unawares. */
const storageKey = 'template-hub-no-keys';
const shortcutsDisabled = signal(localStorage.getItem(storageKey) !== null);

/** Milliseconds between `g` and the letter of a page. */
const sequenceTimeoutMs = 1500;

/** Listens for keys on every page, and shows what they ask for. */
export function KeyboardShortcuts() {
  const { route } = useLocation();
  useEffect(() => listen(route), []);
  const close = () => (overlay.value = undefined);
  if (overlay.value === 'finder') return <SearchDialog onClose={close} />;
  return overlay.value === 'keys' ? <ShortcutHelp onClose={close} /> : null;
}

type Navigate = (path: string) => void;

/** What each key does, by the name that its help has. */
const shortcuts: Readonly<Record<string, (route: Navigate) => unknown>> = {
  'Ctrl k': () => (overlay.value = 'finder'),
  '/': () => focusSearch() || (overlay.value = 'finder'),
  '?': () => (overlay.value = 'keys'),
  j: () => moveRowFocus(1),
  k: () => moveRowFocus(-1),
  x: toggleFocusedRow,
  ...Object.fromEntries(pages.map(({ letter, path }) => [`g ${letter}`, (route: Navigate) => route(path)])),
};

/** Answers what ends it. */
function listen(route: Navigate): () => void {
  let ledAt = 0;
  const press = (event: KeyboardEvent) => {
    const { key, ctrlKey, metaKey, altKey, target } = event;
    const isControl = ctrlKey || metaKey;
    const isLed = Date.now() - ledAt < sequenceTimeoutMs;
    const act = shortcuts[`${isControl ? 'Ctrl ' : isLed ? 'g ' : ''}${key}`];
    const isText = !isControl && (shortcutsDisabled.value || isTyping(target));
    if (altKey || isText || document.querySelector('dialog[open]')) return;
    ledAt = key === 'g' ? Date.now() : 0;
    if (!act) return;
    event.preventDefault();
    act(route);
  };
  addEventListener('keydown', press);
  return () => removeEventListener('keydown', press);
}

function isTyping(target: EventTarget | null): boolean {
  return target instanceof Element && target.matches('textarea, select, input:not([type=checkbox])');
}

function ShortcutHelp({ onClose }: { onClose: () => void }) {
  const keys = [...texts.keys, ...pages.map(({ letter, name }) => [`g ${letter}`, name] as const)];
  const turn = () => {
    shortcutsDisabled.value = !shortcutsDisabled.value;
    if (shortcutsDisabled.value) localStorage.setItem(storageKey, 'yes');
    else localStorage.removeItem(storageKey);
  };
  return (
    <Sheet title={texts.title} onClose={onClose}>
      <dl class="facts">
        {keys.map(([key, does]) => (
          <Fact key={key} name={key}>
            {does}
          </Fact>
        ))}
      </dl>
      <label class="check">
        <input type="checkbox" checked={!shortcutsDisabled.value} onChange={turn} />
        {texts.letters}
      </label>
    </Sheet>
  );
}
