import { useLocation } from 'preact-iso/router';
import { signal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { Fact } from '../parts/fact.tsx';
import { Sheet } from '../parts/sheet.tsx';
import { keysTexts as texts } from '../texts/frame.ts';
import { Finder } from './finder.tsx';
import { choose, moveInLists, startSearch } from './list-keys.ts';
import { pages } from './pages.ts';

/** What lies over the page because a key or a button asked for it. */
export const overlay = signal<'finder' | 'keys' | undefined>();

/** Where this browser keeps that letters are only letters: who speaks to the page would press them unawares. */
const place = 'template-hub-no-keys';
const areOff = signal(localStorage.getItem(place) !== null);

/** Milliseconds between `g` and the letter of a page. */
const patience = 1500;

/** Listens for keys on every page, and shows what they ask for. */
export function Keys() {
  const { route } = useLocation();
  useEffect(() => listen(route), []);
  const close = () => (overlay.value = undefined);
  if (overlay.value === 'finder') return <Finder onClose={close} />;
  return overlay.value === 'keys' ? <KeysHelp onClose={close} /> : null;
}

type Navigate = (path: string) => void;

/** What each key does, by the name that its help has. */
const acts: Readonly<Record<string, (route: Navigate) => unknown>> = {
  'Ctrl k': () => (overlay.value = 'finder'),
  '/': () => startSearch() || (overlay.value = 'finder'),
  '?': () => (overlay.value = 'keys'),
  j: () => moveInLists(1),
  k: () => moveInLists(-1),
  x: choose,
  ...Object.fromEntries(pages.map(({ letter, path }) => [`g ${letter}`, (route: Navigate) => route(path)])),
};

/** Answers what ends it. */
function listen(route: Navigate): () => void {
  let ledAt = 0;
  const press = (event: KeyboardEvent) => {
    const { key, ctrlKey, metaKey, altKey, target } = event;
    const isControl = ctrlKey || metaKey;
    const isLed = Date.now() - ledAt < patience;
    const act = acts[`${isControl ? 'Ctrl ' : isLed ? 'g ' : ''}${key}`];
    const isText = !isControl && (areOff.value || isTyping(target));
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

function KeysHelp({ onClose }: { onClose: () => void }) {
  const keys = [...texts.keys, ...pages.map(({ letter, name }) => [`g ${letter}`, name] as const)];
  const turn = () => {
    areOff.value = !areOff.value;
    if (areOff.value) localStorage.setItem(place, 'yes');
    else localStorage.removeItem(place);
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
        <input type="checkbox" checked={!areOff.value} onChange={turn} />
        {texts.letters}
      </label>
    </Sheet>
  );
}
