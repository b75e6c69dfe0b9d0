import { useLocation } from 'preact-iso/router';
import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import icon from '../icon.svg';
import { hasGraphiql, isReadOnly, session } from '../live/session.ts';
import { frameTexts as texts } from '../texts/frame.ts';
import { Currency } from './currency.tsx';
import { Keys, overlay } from './keys.tsx';
import { pages } from './pages.ts';
import { QuestionLink } from './question-link.tsx';
import { Running } from './running.tsx';
import { You } from './you.tsx';

/** What stands around every page: where one is, what runs, and how current it is. */
export function Frame({ children }: { children: ComponentChildren }) {
  const { path } = useLocation();
  const isHere = (page: string) => (page === '/' ? path === '/' : path.startsWith(page));
  const content = useRef<HTMLElement>(null);
  const shown = useRef(path);
  useEffect(() => {
    // Who reads by ear or keyboard is led to the new page, too.
    if (shown.current !== path) content.current?.focus({ preventScroll: true });
    shown.current = path;
    document.querySelector('nav [aria-current]')?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  }, [path]);
  // Asked as soon as there is a frame: who looks, and which server it is.
  void session.answer.value;
  return (
    <>
      <a class="skip" href="#content">
        {texts.skip}
      </a>
      <header class="top">
        <a class="brand" href="/">
          <img src={icon} alt="" width="22" height="22" />
          <span>Template Hub</span>
        </a>
        <nav aria-label={texts.pages}>
          {pages.slice(0, -1).map(({ path: page, name }) => (
            <a key={page} href={page} aria-current={isHere(page) ? 'page' : undefined}>
              {name}
            </a>
          ))}
        </nav>
        <div class="status">
          <Running />
          <button type="button" title={texts.findHint} onClick={() => (overlay.value = 'finder')}>
            {texts.find}
          </button>
          {isReadOnly.value && (
            <span class="tag" title={texts.readOnlyHint}>
              {texts.readOnly}
            </span>
          )}
          <Currency />
          <You />
        </div>
      </header>
      <main id="content" ref={content} tabIndex={-1}>
        {children}
      </main>
      <footer class="foot">
        {hasGraphiql.value && <QuestionLink />}
        <button type="button" class="plain" onClick={() => (overlay.value = 'keys')}>
          {texts.keys}
        </button>
      </footer>
      <Keys />
    </>
  );
}
