import type { ComponentChildren } from 'preact';
import { useLocation } from 'preact-iso/router';
import { useEffect, useRef } from 'preact/hooks';
import { formatDateTime, formatRate } from '../components/format.ts';
import { Toasts } from '../components/toasts.tsx';
import icon from '../icon.svg';
import { activeRuns } from '../live/active-runs.ts';
import { connectionStatus, dataUpdatedAt } from '../live/connection.ts';
import type { RunRow } from '../live/fragments.ts';
import { printMainQuery } from '../live/queries.ts';
import { hasGraphiql, isReadOnly, session, signOut } from '../live/session.ts';
import { layoutTexts as texts } from '../texts/layout.ts';
import { scheme, type ColorScheme } from './color-scheme.ts';
import { pages } from './pages.ts';
import { KeyboardShortcuts, overlay } from './shortcuts.tsx';

/** Renders the navigation, status indicators and footer around every page. */
export function Layout({ children }: { children: ComponentChildren }) {
  const { path } = useLocation();
  const isCurrent = (page: string) => (page === '/' ? path === '/' : path.startsWith(page));
  const content = useRef<HTMLElement>(null);
  const previousPath = useRef(path);
  useEffect(() => {
    // Move focus to the new page for keyboard and screen reader users.
    if (previousPath.current !== path) content.current?.focus({ preventScroll: true });
    previousPath.current = path;
    document.querySelector('nav [aria-current]')?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  }, [path]);
  // Subscribe to the session so that the layout re-renders when it loads.
  void session.state.value;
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
            <a key={page} href={page} aria-current={isCurrent(page) ? 'page' : undefined}>
              {name}
            </a>
          ))}
        </nav>
        <div class="status">
          <ActiveRunsLink />
          <button type="button" title={texts.findHint} onClick={() => (overlay.value = 'search')}>
            {texts.find}
          </button>
          {isReadOnly.value && (
            <span class="tag" title={texts.readOnlyHint}>
              {texts.readOnly}
            </span>
          )}
          <ConnectionIndicator />
          <UserMenu />
        </div>
      </header>
      <main id="content" ref={content} tabIndex={-1}>
        {children}
      </main>
      <footer class="foot">
        {hasGraphiql.value && <GraphiqlLink />}
        <button type="button" class="plain" onClick={() => (overlay.value = 'keys')}>
          {texts.keys}
        </button>
      </footer>
      <Toasts />
      <KeyboardShortcuts />
    </>
  );
}

function ActiveRunsLink() {
  const runs = activeRuns.state.value.data?.filter(({ status }) => status === 'RUNNING') ?? [];
  if (runs.length === 0) return null;
  const sum = (read: (run: RunRow) => number) => runs.reduce((all, run) => all + read(run), 0);
  const rate = sum(({ bytesPerSecond }) => bytesPerSecond ?? 0);
  const left = sum(({ stepsTotal, stepsDone, stepsFailed }) => stepsTotal - stepsDone - stepsFailed);
  return (
    <a class="running" href="/runs">
      {texts.running(runs.length, left)}
      {rate > 0 && <span>, {formatRate(rate)}</span>}
    </a>
  );
}

/** Shows the connection status and, when offline, the time of the last update. */
function ConnectionIndicator() {
  const state = connectionStatus.value;
  document.documentElement.classList.toggle('stale', state === 'offline');
  return (
    <span class={`connection is-${state}`} title={texts.connectionHints[state]} role="status">
      {texts.connection[state]}
      {state === 'offline' && `, ${formatDateTime(dataUpdatedAt.value)}`}
    </span>
  );
}

const schemes: readonly ColorScheme[] = ['system', 'light', 'dark'];

function UserMenu() {
  const { data } = session.state.value;
  return (
    <>
      <button type="button" class="plain" popovertarget="you" title={texts.userMenu}>
        {data?.viewer.name ?? '…'}
      </button>
      <div id="you" popover="auto" class="menu">
        <fieldset>
          <legend>{texts.schemeLabel}</legend>
          {schemes.map((name) => (
            <label key={name}>
              <input
                type="radio"
                name="scheme"
                checked={scheme.value === name}
                onChange={() => (scheme.value = name)}
              />
              {texts.scheme[name]}
            </label>
          ))}
        </fieldset>
        <a href="/settings">{texts.settings}</a>
        {hasGraphiql.value && <a href="/graphql">{texts.api}</a>}
        <button type="button" class="plain" onClick={() => void signOut()}>
          {texts.signOut}
        </button>
      </div>
    </>
  );
}

/**
 * Renders a link that opens the page's main query in GraphiQL. The URL is built only when the user focuses or
 * presses the link.
 */
function GraphiqlLink() {
  const updateHref = ({ currentTarget }: { readonly currentTarget: HTMLAnchorElement }) => {
    currentTarget.href = `/graphiql?${new URLSearchParams({ query: printMainQuery() })}`;
  };
  return (
    <a href="/graphiql" title={texts.graphiqlHint} onPointerDown={updateHref} onFocus={updateHref}>
      {texts.graphiql}
    </a>
  );
}
