import { CircleUser, LockOpen, Search, ShieldAlert } from 'lucide-preact';
import type { ComponentChildren } from 'preact';
import { useLocation } from 'preact-iso/router';
import { useEffect, useRef } from 'preact/hooks';
import { firstTokenCaution } from '../../domain/first-token.ts';
import { useAction } from '../actions/action.tsx';
import { Toasts } from '../actions/toasts.tsx';
import { activeRuns } from '../live/active-runs.ts';
import { connectionStatus, dataUpdatedAt, type ConnectionStatus } from '../live/connection.ts';
import { isReadOnly, session, signOut } from '../live/session.ts';
import { isLoopbackHost } from '../live/urls.ts';
import { formatDateTime, pluralize } from '../texts/format.ts';
import { scheme, type ColorScheme } from './color-scheme.ts';
import { KeyboardShortcuts, overlay } from './shortcuts.tsx';
import { Drawer, Sidebar } from './sidebar.tsx';
import './layout.css';

/** Renders the navigation and status indicators around every page. */
export function Layout({ children }: { children: ComponentChildren }) {
  const { path } = useLocation();
  const content = useRef<HTMLElement>(null);
  const previousPath = useRef(path);
  useEffect(() => {
    // Move focus to the new page for keyboard and screen reader users.
    if (previousPath.current !== path) content.current?.focus({ preventScroll: true });
    previousPath.current = path;
  }, [path]);
  // The <base> element would resolve the fragment against the home page.
  const skipToContent = (event: MouseEvent) => {
    event.preventDefault();
    content.current?.focus();
  };
  const { viewer, server } = session.state.value.data ?? {};
  const isLocal = isLoopbackHost(location.hostname);
  const anonymousRole = viewer?.isAnonymous ? viewer.role : undefined;
  return (
    <>
      <a class="skip" href="#content" onClick={skipToContent}>
        Skip to content
      </a>
      <Sidebar />
      <header class="top">
        <Drawer />
        <button
          type="button"
          class="search-button"
          title="Search pages, templates, families, clusters, classes, student VMs and runs (Ctrl K)"
          onClick={() => (overlay.value = 'search')}
        >
          <Search />
          <span>Search</span>
          <kbd>Ctrl K</kbd>
        </button>
        <div class="status">
          <ActiveRunsLink />
          {server?.isDemo && (
            <span
              class="tag demo"
              title="The clusters are simulated. Nothing here reaches a real Proxmox server."
            >
              Demo<span> (simulated)</span>
            </span>
          )}
          {isReadOnly.value && (
            <span
              class="tag"
              title="The server is in offline mode. It shows stored data and cannot make changes."
            >
              Read-only
            </span>
          )}
          {anonymousRole === 'ADMIN' && isLocal && <AuthenticationIndicator />}
          <ConnectionIndicator />
          <UserMenu />
        </div>
      </header>
      {anonymousRole === 'ADMIN' && !isLocal && <AuthenticationBanner />}
      {anonymousRole === 'VIEWER' && <ReadAccessBanner />}
      <main id="content" ref={content} tabIndex={-1}>
        {children}
      </main>
      <Toasts />
      <KeyboardShortcuts />
    </>
  );
}

function ActiveRunsLink() {
  const runs = activeRuns.state.value.data?.filter(({ status }) => status === 'RUNNING') ?? [];
  if (runs.length === 0) return null;
  return (
    <a class="running tag busy" href="/runs">
      {pluralize(runs.length, 'active run')}
    </a>
  );
}

const connectionHints = {
  live: 'Changes appear within a second.',
  polling: 'Live updates are unavailable, so the page polls the server.',
  reconnecting: 'The connection was lost. Trying to reconnect.',
  offline: 'Cannot reach the server. The data was last updated at the time shown.',
  'signed-out': 'Sign in to continue.',
} satisfies Record<ConnectionStatus, string>;

const connectionLabels = {
  live: 'Live',
  polling: 'Polling every 5 s',
  reconnecting: 'Reconnecting',
  offline: 'Offline',
  'signed-out': 'Signed out',
} satisfies Record<ConnectionStatus, string>;

/** Shows the connection status and, when offline, the time of the last update. */
function ConnectionIndicator() {
  const state = connectionStatus.value;
  document.documentElement.classList.toggle('stale', state === 'offline');
  return (
    <span class={`connection is-${state}`} title={connectionHints[state]} role="status">
      {connectionLabels[state]}
      {state === 'offline' && `, ${formatDateTime(dataUpdatedAt.value)}`}
    </span>
  );
}

const schemes: readonly ColorScheme[] = ['system', 'light', 'dark'];

const schemeLabels = { system: 'System', light: 'Light', dark: 'Dark' };

function UserMenu() {
  const { run } = useAction();
  const viewer = session.state.value.data?.viewer;
  return (
    <>
      <button type="button" class="plain" popovertarget="you" title="User menu">
        <CircleUser />
        {!viewer?.isAnonymous && <span>{viewer?.name}</span>}
      </button>
      <div id="you" popover="auto" class="menu">
        <fieldset>
          <legend>Theme</legend>
          {schemes.map((name) => (
            <label key={name}>
              <input
                type="radio"
                name="scheme"
                checked={scheme.value === name}
                onChange={() => (scheme.value = name)}
              />
              {schemeLabels[name]}
            </label>
          ))}
        </fieldset>
        {!viewer?.isAnonymous && (
          <button type="button" class="plain" onClick={() => void run(signOut)}>
            Sign out
          </button>
        )}
      </div>
    </>
  );
}

function AuthenticationIndicator() {
  return (
    <a
      class="auth-indicator"
      href="/settings?view=tokens"
      title="Authentication is off. You are an administrator without a token."
    >
      <LockOpen />
      <span>Authentication off</span>
    </a>
  );
}

function AuthenticationBanner() {
  return (
    <aside class="auth-banner" aria-label="Authentication">
      <ShieldAlert /> Authentication is off. Anyone who connects as you do is an administrator.{' '}
      {!isReadOnly.value && <a href="/settings?view=tokens">Turn on authentication</a>}
    </aside>
  );
}

function ReadAccessBanner() {
  return (
    <aside class="auth-banner" aria-label="Authentication">
      <ShieldAlert /> Without a token, you can only read. To make changes, run{' '}
      <code>template-hub token create me --role admin</code> and sign in with that token. {firstTokenCaution}
    </aside>
  );
}
