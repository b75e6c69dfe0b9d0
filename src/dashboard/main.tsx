/** Entry point of the dashboard, a single-page client of the public GraphQL API. */
// The tokens declare the order of the CSS layers, so they must precede every page's styles.
import './styles/tokens.css';
import '@fontsource-variable/inter';
import { render } from 'preact';
import { App } from './app.tsx';
import { applyColorScheme } from './layout/color-scheme.ts';
import { isSignedOut } from './live/connection.ts';
import { clearDrafts } from './live/drafts.ts';
import { startLiveUpdates } from './live/feed.ts';
import { refetchAll } from './live/queries.ts';
import { canOpen, needsSignIn } from './live/session.ts';
import { listenToTabs, notifyTabs } from './live/tabs.ts';
import { installLinkResolver } from './live/urls.ts';
import './styles/base.css';
import './styles/parts.css';
import './styles/page.css';
import './styles/table.css';
import './styles/pages.css';
import './styles/forms.css';

installLinkResolver(canOpen);
applyColorScheme();
const feed = startLiveUpdates();
const container = document.querySelector('#app');

function connect(): void {
  refetchAll();
  feed.reopen();
}

async function start(): Promise<void> {
  isSignedOut.value = await needsSignIn();
  if (isSignedOut.value) return;
  connect();
  // Single sign-on ends with a page load.
  notifyTabs('signed-in');
}

/** Removes the page first, because the user can refuse to reload one that has unsaved changes. */
function forget(): void {
  if (container) render(null, container);
  clearDrafts();
  location.reload();
}

listenToTabs({ 'signed-in': () => isSignedOut.value && connect(), 'signed-out': forget });
void start();
// Render in a separate task, because evaluating the bundle already blocks the page.
if (container) setTimeout(() => render(<App reopen={() => feed.reopen()} />, container));
