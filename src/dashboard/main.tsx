/** Entry point of the dashboard, a single-page client of the public GraphQL API. */
// The tokens declare the order of the CSS layers, so they must precede every page's styles.
import './styles/tokens.css';
import '@fontsource-variable/inter';
import { render } from 'preact';
import { App } from './app.tsx';
import { applyColorScheme } from './layout/color-scheme.ts';
import { startLiveUpdates } from './live/feed.ts';
import { canOpen } from './live/session.ts';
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
// Render in a separate task, because evaluating the bundle already blocks the page.
if (container) setTimeout(() => render(<App reopen={() => feed.reopen()} />, container));
